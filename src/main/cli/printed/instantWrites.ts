import { count, plural } from '../../../shared/basics/format';
import { medianOf } from '../../../shared/delays/delayTail';
import { isNone } from '../../../shared/delays/distribution';
import { typicalLink } from '../../../shared/delays/places';
import { rateWithDelay } from '../../../shared/predict/addedDelay';
import { ASSUMED_WRITE, assumedWrite } from '../../../shared/experiment/chargedWrites';
import type { Experiment } from '../../../shared/experiment/experiment';

/**
 * This file decides whether it matters that a simulation's writes take no time by default, while predictions and fast
 * mode assume `ASSUMED_WRITE`. It uses formulas, so that the answer does not depend on the seed.
 */

/** The factor by which the assumed write must raise a result to be worth a remark: a fifth. */
const NOTABLE = 1.2;

/**
 * Returns a remark if the default write time changes the result notably, otherwise null.
 * @param experiments a run, or the cells of a sweep, whose write time the user did not set
 */
export function instantWritesRemark(experiments: readonly Experiment[]): string | null {
  const changed = experiments.flatMap((experiment) => resultChangedIn(experiment) ?? []);
  if (changed.length === 0) return null;
  const what = new Set(changed).size === 1 ? (changed[0] ?? '') : 'the result';
  const where =
    experiments.length === 1 ? '' : ` in ${count(changed.length)} of ${plural(experiments.length, 'cell')}`;
  return `Simulated writes take no time by default. --persist ${ASSUMED_WRITE.ms}, as predict assumes, raises ${what} by more than a fifth${where}.`;
}

/** Returns the name of the result that the assumed write would raise notably, or null if there is none. */
function resultChangedIn(experiment: Experiment): string | null {
  const { engine, kind, cluster, environment, conditions, outageMs } = experiment;
  if (engine !== 'simulation' || !isNone(environment.persist) || !assumedWrite(cluster)) return null;
  // A failure is judged by its outages, beside which a write is short.
  if (experiment.failure !== undefined) return null;
  const linkMs = medianOf(typicalLink(cluster));
  const oneWayMs = linkMs + medianOf(environment.ownLatency) + medianOf(environment.reaction);
  switch (kind) {
    case 'steady':
    case 'rejoin-after-partition':
      return null;
    case 'workload':
    case 'leader-removal':
      // A commit and a transfer of leadership wait for one write per round trip.
      if (2 * oneWayMs + ASSUMED_WRITE.ms <= NOTABLE * 2 * oneWayMs) return null;
      return kind === 'workload' ? 'the commit latency' : 'the downtime';
    case 'leader-pause':
    case 'leader-partition':
    case 'leader-crash':
    case 'cold-start': {
      // The formula needs one range for all nodes.
      if (conditions.nodeTimeouts.length > 0) return null;
      if ((outageMs ?? Infinity) + cluster.heartbeatMs < cluster.electionTimeoutMinMs) return null;
      const rate = (ms: number) => rateWithDelay(experiment, collisionWindowMs(experiment, ms) - linkMs);
      return rate(oneWayMs + ASSUMED_WRITE.ms) > NOTABLE * rate(oneWayMs) ? 'the split-vote rate' : null;
    }
  }
}

/** Returns how close two timeouts must be to collide. With shared ticks, timers collide by whole ticks. */
function collisionWindowMs({ environment }: Experiment, requestMs: number): number {
  const { timerQuantumMs: tickMs, timerPhase } = environment;
  if (tickMs === 0 || timerPhase === 'own') return requestMs;
  return (Math.max(1, Math.ceil(requestMs / tickMs)) - 0.5) * tickMs;
}
