import { monotonicMs } from '../../../shared/basics/time';
import type { FinishedTrial, KindColumns } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';

/** A message of the lab reaches a node within this time, ms. */
const DELIVERY_MS = 3;

/** The return of a node that was paused or cut off. Times are monotonic ms. */
export interface Return {
  /** When the disturbance was scheduled. The trial's time cap counts from here. */
  readonly scheduledMs: number;
  readonly returnedMs: number;
  /** The disturbance in words: "pause". */
  readonly what: string;
}

/**
 * Ends a trial in which a node was away for a while. Waits until all follow one leader, and until any election
 * that the return causes has begun.
 *
 * @param columns called at the end
 */
export async function untilReturned(
  attempt: TrialAttempt,
  { scheduledMs, returnedMs, what }: Return,
  columns: () => KindColumns = () => ({}),
): Promise<FinishedTrial> {
  const { observer, experiment, leadership } = attempt;
  const capMs = scheduledMs + experiment.trialCapMs;
  const everybodyStoodMs = returnedMs + longestTimeoutMs(attempt) + experiment.cluster.heartbeatMs;
  await attempt.waitUntil(Math.min(capMs, everybodyStoodMs));
  await attempt.untilCap(() => {
    const recoveredMs = observer.recovery?.sinceMs ?? returnedMs;
    return attempt.hasServedClients(recoveredMs) ? observer.stability : null;
  }, capMs);
  attempt.requireNoElectionBefore(what);
  observer.recoverWithOldLeader(leadership, returnedMs);
  return attempt.finish(columns());
}

function longestTimeoutMs({ experiment }: TrialAttempt): number {
  const { candidateTimeout, nodeTimeouts } = experiment.conditions;
  return Math.max(
    experiment.cluster.electionTimeoutMaxMs,
    candidateTimeout?.maxMs ?? 0,
    ...nodeTimeouts.map(({ range }) => range.maxMs),
  );
}

/** When a change of links takes effect that is wanted at `wantedMs` but sent to the nodes only now; monotonic ms. */
export function linksChangeAtMs(wantedMs: number): number {
  return Math.max(wantedMs, monotonicMs() + DELIVERY_MS);
}
