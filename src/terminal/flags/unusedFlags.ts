import { LabError } from '../../shared/basics/errors';
import { hasLatencyLink } from '../../shared/delays/places';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import { note } from '../io/output';
import type { SettingTexts } from './settings';

/**
 * Reports flags that change nothing in any of these experiments.
 *
 * @throws LabError `bad-argument` for `--timer-phase` without ticks
 */
export function reportUnusedFlags(
  flags: SettingTexts,
  experiments: readonly Pick<Experiment, 'cluster' | 'environment'>[],
): void {
  if (
    (flags.timerPhase ?? IDEAL.timerPhase) !== IDEAL.timerPhase &&
    experiments.every(({ environment }) => environment.timerQuantumMs === 0)
  )
    throw new LabError(
      'bad-argument',
      '--timer-phase applies only to timers that tick: add --timer-quantum MS.',
    );
  if (flags.latency !== undefined && !experiments.some(({ cluster }) => hasLatencyLink(cluster)))
    note(
      '--latency has no effect: it applies within a site, and no link here takes it. Links between sites use the round trips of --places.',
    );
}
