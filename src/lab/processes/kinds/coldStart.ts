import { crashTogether, recoverTogether } from '../../faults/processActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';

/** Pause that lets the machine go idle after all processes have read their logs, ms. */
const REST_MS = 20;

/**
 * Runs a cold-start trial: kills the participating nodes and restarts them together from their disks. Downtime is
 * measured from when they are connected, since spawning processes and reading logs is not part of an election.
 */
export async function coldStart(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, nodes, experiment } = attempt;
  await crashTogether(cluster, nodes);
  const recovered = await recoverTogether(cluster, nodes);
  const scheduledMs = cluster.clock.nowMs() + REST_MS;
  attempt.beginAt(scheduledMs);
  try {
    await attempt.at(scheduledMs, () => {
      attempt.requireAlive(nodes);
      const happenedMs = cluster.clock.nowMs();
      recovered.start();
      attempt.disturbed({ scheduledMs, happenedMs, oldLeader: null, oldTerm: recovered.term });
    });
  } finally {
    recovered.release();
  }
  await attempt.untilRecovered(scheduledMs + experiment.trialCapMs);
  return attempt.finish();
}
