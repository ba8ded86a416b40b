import { LabError } from '../../shared/basics/errors';
import { hasClients } from '../../shared/cluster/load';
import { hasLatencyLink } from '../../shared/delays/places';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import type { SettingId } from '../../shared/settings/settings';
import { typedName } from '../commandLine/words';
import { note } from '../io/output';
import type { SettingTexts } from './settings';

/** This file says when a flag that is accepted changes no figure. */

const LOAD_DETAILS = ['arrivals', 'valueSize', 'reads', 'keySkew'] as const;

type Unused = readonly [
  flags: readonly SettingId[],
  isUnused: (experiment: Experiment) => boolean,
  why: string,
];

const UNUSED: readonly Unused[] = [
  [
    ['latency'],
    ({ cluster }) => !hasLatencyLink(cluster),
    'it applies within a site, and every link here has a round trip from --places',
  ],
  [LOAD_DETAILS, ({ cluster }) => !hasClients(cluster), 'there are no clients. Add --load'],
  [
    ['durability'],
    ({ engine, conditions }) => engine === 'simulation' && conditions.timeline.length === 0,
    'a simulated write takes the time of --persist',
  ],
  [
    ['crash'],
    ({ engine, conditions }) => engine === 'simulation' && conditions.timeline.length === 0,
    'a simulated leader falls silent in the same way, whether it is killed or paused',
  ],
];

/**
 * Notes the flags that change nothing in any of these experiments.
 *
 * @throws LabError `bad-argument` for `--timer-phase` without ticks
 */
export function reportUnusedFlags(flags: SettingTexts, experiments: readonly Experiment[]): void {
  const hasTicks = experiments.some(({ environment }) => environment.timerQuantumMs > 0);
  if ((flags.timerPhase ?? IDEAL.timerPhase) !== IDEAL.timerPhase && !hasTicks)
    throw new LabError(
      'bad-argument',
      '--timer-phase applies only to timers that tick: add --timer-quantum MS.',
    );
  for (const [ids, isUnused, why] of UNUSED) if (experiments.every(isUnused)) noteUnused(flags, ids, why);
}

/** Like `reportUnusedFlags`, for the experiment behind a prediction. */
export function reportUnpredictedFlags(flags: SettingTexts, experiment: Experiment): void {
  reportUnusedFlags({ latency: flags.latency, timerPhase: flags.timerPhase }, [experiment]);
  noteUnused(flags, LOAD_DETAILS, 'a prediction takes only the rate of commands, as evenly spaced writes');
  if (flags.persist !== undefined) noteUnused(flags, ['durability'], 'a write takes the time of --persist');
}

function noteUnused(flags: SettingTexts, ids: readonly SettingId[], why: string): void {
  for (const id of ids) if (flags[id] !== undefined) note(`${typedName(id)} has no effect: ${why}.`);
}
