import type { Cause } from '../../shared/diagnosis/findings';
import type { Episode } from './episode';
import { disruptionVerdict, isolationVerdict, quorumVerdict } from './followerVerdicts';
import { handoverIn } from './handover';
import { exitOf, type Exit } from './leaderExit';
import { timeOf } from './member';
import { reportedStallVerdict, silentStallVerdict } from './stallVerdicts';
import { startupVerdict } from './startup';
import { goneVerdict, handedOverUnseen, stopVerdict } from './stopVerdicts';
import { ANY_FAULT, hostMetricsOf, logOf, unknown, type Verdict } from './verdict';

/** Each rule needs lines that rule out the other causes. Where none applies, the cause is `unknown`. */
export function verdictOn(episode: Episode): Verdict {
  if (timeOf(episode.won.first.event) === null) {
    const explanation = 'These lines have no timestamps, so their causes cannot be told.';
    return unknown(
      [...ANY_FAULT, 'transfer', 'startup'],
      explanation,
      'The logs with timestamps would decide.',
      [],
    );
  }
  const exit = exitOf(episode);
  return startupVerdict(episode) ?? (exit === null ? byFollowers(episode) : byOldLeader(episode, exit));
}

function byOldLeader(episode: Episode, exit: Exit): Verdict {
  const verdict =
    stopVerdict(episode, exit) ??
    reportedStallVerdict(episode, exit) ??
    quorumVerdict(episode, exit) ??
    disruptionVerdict(episode, exit) ??
    silentStallVerdict(episode, exit);
  if (verdict !== null) return verdict;
  const { leader, event } = exit;
  if (event === undefined) return byFollowers(episode);
  const isolation = isolationVerdict(episode);
  if (isolation !== null) return isolation;
  const hasWinnersLog = episode.hasLogOf(episode.won.leader) && episode.won.leader.log?.isPartial === false;
  const mayBePlanned = !hasWinnersLog || episode.cluster.system === 'nats';
  return unknown(
    ['leader-stall', 'partition', 'follower-stall', ...(mayBePlanned ? ['transfer' as const] : [])],
    `The leader ${leader.name} was replaced without a restart, and logged no stall and no loss of its majority.`,
    hasWinnersLog
      ? hostMetricsOf(leader)
      : `The whole logs of the other members would show whether they timed out. ${hostMetricsOf(leader)}`,
    [episode.firstTimeout, event],
  );
}

/** Without the old leader's log, or with one that ends too early. */
function byFollowers(episode: Episode): Verdict {
  const { oldLeader, firstTimeout, won } = episode;
  const wanted = oldLeader === null ? 'The log of the previous leader' : logOf(oldLeader);
  const handover = handoverIn(episode);
  if (handover !== undefined)
    return handedOverUnseen(episode, oldLeader, [handover], `${wanted} would show a signal.`);
  const verdict = oldLeader === null ? null : (goneVerdict(episode, oldLeader) ?? isolationVerdict(episode));
  if (verdict !== null) return verdict;
  const hasTimedOut = episode.timeouts(won.leader).length > 0;
  const candidates: Cause[] = [...ANY_FAULT, ...(hasTimedOut ? [] : ['transfer' as const])];
  if (oldLeader === null) {
    const explanation = 'The logs do not show who led before, or what happened to that leader.';
    return unknown([...candidates, 'startup'], explanation, `${wanted} would decide.`, [firstTimeout]);
  }
  const state = oldLeader.log === null ? 'is missing' : 'does not cover that time';
  return unknown(
    candidates,
    `${firstTimeout === undefined ? `The leader ${oldLeader.name} was replaced` : `${firstTimeout.member.name} stopped hearing the leader ${oldLeader.name}`}. The log of ${oldLeader.name} ${state}.`,
    `${wanted} would decide.`,
    [firstTimeout, episode.reportsOf(oldLeader)[0]],
  );
}
