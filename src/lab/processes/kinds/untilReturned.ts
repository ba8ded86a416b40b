import { longestTimeoutMs } from '../../../shared/cluster/nodeTimeouts';
import { settingsOf } from '../../../shared/experiment/liveSettings';
import type { FinishedTrial, KindColumns } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';

/** Time allowed for a control message to reach a node, ms. */
const DELIVERY_MS = 3;

/** The return of a node that was paused or cut off. Times are cluster ms. */
interface Return {
  /** Scheduled time of the disturbance, from which the trial's time cap is measured. */
  readonly scheduledMs: number;
  readonly returnedMs: number;
  /** Name of the disturbance for messages, such as "pause". */
  readonly what: string;
}

/**
 * Finishes a trial in which a node was temporarily paused or isolated. Waits, up to the trial's time cap, long enough
 * for the node's return to trigger an election, and then until all live nodes follow one leader.
 * @param columns called at the end to compute the result columns specific to the trial's kind
 */
export async function untilReturned(
  attempt: TrialAttempt,
  { scheduledMs, returnedMs, what }: Return,
  columns: () => KindColumns = () => ({}),
): Promise<FinishedTrial> {
  const { observer, experiment, leadership } = attempt;
  const capMs = scheduledMs + experiment.trialCapMs;
  const timeoutMs = longestTimeoutMs(settingsOf(experiment), experiment.conditions.candidateTimeout);
  const everybodyStoodMs = returnedMs + timeoutMs + experiment.cluster.heartbeatMs;
  await attempt.waitUntil(Math.min(capMs, everybodyStoodMs));
  await attempt.untilCap(() => {
    const recoveredMs = observer.recovery?.sinceMs ?? returnedMs;
    return attempt.hasServedClients(recoveredMs) ? observer.stability : null;
  }, capMs);
  attempt.requireNoElectionBefore(what);
  observer.recoverWithOldLeader(leadership, returnedMs);
  return attempt.finish(columns());
}

/** Returns when a link change sent now can take effect: at `wantedMs`, or on delivery if later. Cluster ms. */
export function linksChangeAtMs({ cluster }: TrialAttempt, wantedMs: number): number {
  return Math.max(wantedMs, cluster.clock.nowMs() + DELIVERY_MS);
}
