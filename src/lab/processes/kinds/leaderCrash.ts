import { monotonicMs } from '../../../shared/basics/time';
import { crash, dropLeaderAt, pause } from '../../faults/processActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import { SpoiledTrial, type TrialAttempt } from '../trialAttempt';
import { unlessAborted } from '../waiting';
import { makeLogsUnequal } from '../unequalLogs';

/** A host learns this much earlier than a single node when to send the last heartbeat, as the lab is busier, ms. */
const HOST_NOTICE_MS = 15;

/** The leader is killed, paused or dropped. The trial ends when all others follow another leader. */
export async function leaderCrash(attempt: TrialAttempt): Promise<FinishedTrial> {
  const mendLinks = await makeLogsUnequal(attempt);
  const scheduledMs = await (attempt.cluster.hosting ? drop(attempt) : killOrPause(attempt)).finally(
    mendLinks,
  );
  await attempt.untilRecovered(scheduledMs + attempt.experiment.trialCapMs);
  attempt.requireNoElectionBefore('crash');
  return attempt.finish();
}

/** @returns when the crash was scheduled, monotonic ms */
async function killOrPause(attempt: TrialAttempt): Promise<number> {
  const { cluster, experiment, leadership } = attempt;
  const { leader } = leadership;
  const schedule = experiment.crash === 'kill' ? await attempt.scheduleCrash(leader) : attempt.schedule();
  await attempt.at(schedule.scheduledMs, () => {
    attempt.requireLeader('crash');
    const happenedMs = monotonicMs();
    if (experiment.crash === 'kill') void crash(cluster, leader);
    else pause(cluster, leader);
    attempt.leaderFellSilent(schedule, happenedMs);
  });
  return schedule.scheduledMs;
}

/** @returns as `killOrPause` */
async function drop(attempt: TrialAttempt): Promise<number> {
  const { cluster, leadership, signal } = attempt;
  attempt.requireLeader('crash');
  const schedule = attempt.schedule({ noticeMs: HOST_NOTICE_MS });
  const happenedMs = await unlessAborted(
    dropLeaderAt(cluster, leadership.leader, schedule.scheduledMs),
    signal,
  );
  if (happenedMs === null) throw new SpoiledTrial('the leader died before the crash');
  attempt.requireAlive(attempt.nodes.filter((node) => node !== leadership.leader));
  attempt.leaderFellSilent(schedule, happenedMs);
  attempt.requireNoElectionBefore('crash');
  return schedule.scheduledMs;
}
