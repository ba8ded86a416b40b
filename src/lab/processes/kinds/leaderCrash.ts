import { crash, dropLeader, pause } from '../../faults/processActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import { SpoiledTrial } from '../spoiledTrial';
import type { TrialAttempt } from '../trialAttempt';
import { unlessAborted } from '../waiting';
import { makeLogsUnequal } from '../unequalLogs';
import { disturbanceOffsetMs } from '../crashSchedule';

/** Runs a leader-crash trial: kills, pauses or drops the leader, and waits until the others follow a new leader. */
export async function leaderCrash(attempt: TrialAttempt): Promise<FinishedTrial> {
  const mendLinks = await makeLogsUnequal(attempt);
  const scheduledMs = await (attempt.cluster.hosting ? drop(attempt) : killOrPause(attempt)).finally(
    mendLinks,
  );
  await attempt.untilRecovered(scheduledMs + attempt.experiment.trialCapMs);
  attempt.requireNoElectionBefore('crash');
  return attempt.finish();
}

/** Kills or pauses the leader, and returns the scheduled time of the crash, cluster ms. */
async function killOrPause(attempt: TrialAttempt): Promise<number> {
  const { cluster, experiment, leadership } = attempt;
  const { leader } = leadership;
  const schedule = experiment.crash === 'kill' ? await attempt.scheduleCrash(leader) : attempt.schedule();
  await attempt.at(schedule.scheduledMs, () => {
    attempt.requireLeader('crash');
    const happenedMs = cluster.clock.nowMs();
    if (experiment.crash === 'kill') void crash(cluster, leader);
    else pause(cluster, leader);
    attempt.leaderFellSilent(schedule, happenedMs);
  });
  return schedule.scheduledMs;
}

/** Drops the leader's instance from its host process, and returns the scheduled time of the crash, cluster ms. */
async function drop(attempt: TrialAttempt): Promise<number> {
  const { cluster, experiment, trial, leadership, signal } = attempt;
  attempt.requireLeader('crash');
  const afterMs = disturbanceOffsetMs(experiment, trial);
  const plan = { heartbeat: experiment.conditions.synchronisedHeartbeat, afterMs };
  const dropped = await unlessAborted(dropLeader(cluster, leadership.leader, plan), signal);
  if (dropped === null) throw new SpoiledTrial('the leader died before the crash');
  const { scheduledMs, happenedMs } = dropped;
  attempt.requireAlive(attempt.nodes.filter((node) => node !== leadership.leader));
  attempt.leaderFellSilent({ heartbeatMs: scheduledMs - afterMs, scheduledMs }, happenedMs);
  attempt.requireNoElectionBefore('crash');
  return scheduledMs;
}
