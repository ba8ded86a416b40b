import { LabError } from '../../shared/basics/errors';
import { lossOf } from '../../shared/delays/linkFiles';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import { SETTING_IDS, type SettingId } from '../../shared/settings/settings';
import { LOAD_DETAILS, unusedInWords } from '../../shared/settings/unused';
import { typedName } from '../commandLine/words';
import { note } from '../io/output';
import type { SettingTexts } from './settings';

/** This file says when a flag that is accepted changes no figure. */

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
  // The loss of a ping file applies even if no link has its delays.
  const nameOf = (id: string): string =>
    id === 'latency' && lossOf(flags.latency?.files ?? []) > 0 ? 'The delay of --latency' : typedName(id);
  for (const id of SETTING_IDS) {
    const sentence = flags[id] === undefined ? null : unusedInWords(id, experiments, nameOf);
    if (sentence !== null) note(sentence);
  }
}

/** Like `reportUnusedFlags`, for the experiment behind a prediction. */
export function reportUnpredictedFlags(flags: SettingTexts, experiment: Experiment): void {
  const { latency, electionTimeout, timerPhase, stall, writeRate } = flags;
  reportUnusedFlags({ latency, electionTimeout, timerPhase, stall, writeRate }, [experiment]);
  noteUnused(flags, LOAD_DETAILS, 'a prediction takes only the rate of commands, and counts each as a write');
  if (flags.persist !== undefined) noteUnused(flags, ['durability'], 'a write takes the time of --persist');
}

function noteUnused(flags: SettingTexts, ids: readonly SettingId[], why: string): void {
  for (const id of ids) if (flags[id] !== undefined) note(`${typedName(id)} has no effect: ${why}.`);
}
