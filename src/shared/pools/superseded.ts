import { KIND_TRAITS } from '../experiment/experimentKinds';
import { absorbableMs } from '../experiment/stretching';
import type { Result } from './result';
import { once } from '../basics/cache';

/** The sum of 5 ms of latency and the usual write, below which fast mode needs slowed clocks. */
const LOW_DELAY_MS = 6;

/** The results that an earlier version may have measured wrongly, by the last version that had the fault. */
const TO_REPEAT: Readonly<Record<string, (result: Result) => boolean>> = {
  '0.10.0': ({ experiment: { kind, conditions } }) =>
    KIND_TRAITS[kind].observes && conditions.timeline.length > 0,
  '0.5.0': ({ experiment, summary }) => experiment.fast === true && summary.clean < 0.9 * summary.trials,
  '0.4.0': ({ experiment }) => experiment.fast === true && absorbableMs(experiment) < LOW_DELAY_MS,
  '0.3.0': ({ experiment: { engine, cluster, conditions } }) =>
    engine === 'simulation' && (Boolean(cluster.places) || conditions.nodeTimeouts.length > 0),
  '0.2.0': ({ experiment, summary }) =>
    summary.trials < experiment.trials ||
    (KIND_TRAITS[experiment.kind].observes && summary.clients !== undefined) ||
    (experiment.fast === true && (summary.safety?.violations.length ?? 0) > 0),
  '0.1.0': () => true,
};

const versionOrder = once(() => new Intl.Collator('en', { numeric: true }));

/** Whether a result comes from a version that may have measured its settings wrongly, so that a repeat replaces it. */
export function needsRepeat(result: Result): boolean {
  const { labVersion } = result;
  if (labVersion === undefined) return false;
  return Object.entries(TO_REPEAT).some(
    ([last, isAffected]) => versionOrder().compare(labVersion, last) <= 0 && isAffected(result),
  );
}
