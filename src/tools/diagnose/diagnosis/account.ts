import type { Account } from '../../../shared/diagnosis/findings';
import { isHandover, logsReport } from '../../../shared/diagnosis/words';
import { crashRemedy } from './checks';
import type { Complaints, Period, Stated } from './complaints';
import type { Episode } from './episode';
import { exitOf } from './leaderExit';
import { lossIn, lostQuorum } from './lostLeader';
import { isTimeout, namesLostLeader } from './events';
import { timeOf, type LogEvent, type Member } from './member';
import { isWithoutLeaderSince } from './outage';
import { RESTART_INTO_CAMPAIGN } from './termJump';
import { untimedExit } from './untimed';
import type { Loss, Trouble, Verdict } from './verdict';

export const AFTER_START = 'the start of a member';
/** IDs in `STATED_CAUSES` of the faults that a starting member logs harmlessly until its peers are running. */
const ABSENT_PEER = ['name-resolution', 'no-route'];
const INFERRED = { statedCause: null, pauseMs: null };

/** Explains a leader loss, preferring a cause stated in the logs, for which `pauseMs` is null. */
export function accountOf(loss: Loss | null, stated: Stated | null): Account | null {
  if (stated !== null) {
    const { cause, members, remedy } = stated;
    const clauses = [`${logsReport(members)} ${cause.what}`, ...(loss?.what ? [loss.summary] : [])];
    // An absent peer is more often the reason for these faults than their result.
    const summary = (
      loss?.outageMs !== undefined && ABSENT_PEER.includes(cause.id) ? clauses.reverse() : clauses
    ).join('; ');
    return { summary, what: cause.what, nextStep: remedy, statedCause: cause.id, pauseMs: null };
  }
  if (loss === null || loss.what === null) return null;
  const { summary, what, wouldDecide, pauseMs = null } = loss;
  return { summary, what, nextStep: wouldDecide, statedCause: null, pauseMs };
}

export function openPeriodOf(troubles: readonly Trouble[]): Period {
  const signs = troubles.flatMap(({ exit, timeouts, other }) => [exit, timeouts[0], other]);
  const fromMs = Math.min(...signs.flatMap((event) => event?.atMs ?? []));
  return { fromMs, toMs: Infinity, isLasting: isLasting(troubles) };
}

const isLasting = (troubles: readonly Trouble[]): boolean =>
  troubles.some(({ timeouts }) => timeouts.length > 2);

/** Returns the leaderless period that ends with the episode's election. */
export function periodBefore(episode: Episode, lostAtMs = Infinity): Period {
  return { fromMs: Math.min(lostAtMs, episode.troubleMs), toMs: episode.atMs };
}

/**
 * Returns a further explanation for a crash, partition, inferred stall or unknown cause, or null. The lines before the
 * win are analyzed like an unresolved leader loss, so that a logged win does not hide what they show.
 */
export function accountBefore(episode: Episode, verdict: Verdict, complaints: Complaints): Account | null {
  const { cause, member, stall, lostAtMs, candidates = [] } = verdict;
  const period = periodBefore(episode, lostAtMs);
  if (cause === 'crash' && member !== null)
    return accountOf(null, complaints.statedFor(period, period.fromMs, member.name));
  if (stall?.kind === 'inferred') return accountOf(null, complaints.statedFor(period, period.fromMs));
  if ((cause !== 'unknown' && cause !== 'partition') || isHandover({ candidates })) return null;
  const troubles = troublesIn(episode, (one) => episode.campaign(one));
  const loss = lossBefore(episode, troubles);
  const fits = loss?.candidates.some((one) => one === cause || candidates.includes(one)) === true;
  const witness = fits ? loss.reportedBy?.name : undefined;
  const stated = complaints.statedFor({ ...period, isLasting: isLasting(troubles) }, period.toMs, witness);
  const start =
    episode.oldLeader === null ? verdict.evidence.find((event) => event?.sign.type === 'started') : undefined;
  const showsOutage = loss?.what === RESTART_INTO_CAMPAIGN;
  if (start !== undefined && !showsOutage && (stated === null || ABSENT_PEER.includes(stated.cause.id))) {
    const { name } = start.member;
    const nextStep = `No change is needed if you were starting the cluster. Otherwise add the logs of the other members, and that of ${name} from before its restart.`;
    return { summary: `the member ${name} had just started`, what: AFTER_START, nextStep, ...INFERRED };
  }
  const addsToCause = fits && (cause === 'unknown' || loss.pauseMs !== undefined);
  const account = accountOf(addsToCause ? loss : null, stated);
  const refusals = account === null && candidates.includes('crash') ? complaints.refusalsIn(period) : null;
  if (refusals === null) return account;
  const summary = `connections to ${refusals.peers} were refused`;
  return { summary, what: refusals.cause.what, nextStep: crashRemedy(refusals.peers), ...INFERRED };
}

/** Explains the loss from the last campaigns, unless an earlier excerpt shows that a majority was missing. */
function lossBefore(episode: Episode, troubles: readonly Trouble[]): Loss | null {
  const { cluster, atMs } = episode;
  const loss = troubles.length === 0 ? null : lossIn(cluster, troubles, atMs);
  if (loss?.outageMs !== undefined) return loss;
  const earlier = troublesIn(episode, (member) => episode.sinceLeader(member)).filter(
    ({ member, timeouts }) => timeouts.length > episode.campaign(member).filter(isTimeout).length,
  );
  // A member that lost a leader later shows that the earlier outage had ended.
  const sinceMs = openPeriodOf(earlier).fromMs + episode.patienceMs;
  const wasLed = troubles.some(({ events }) =>
    events.some((event) => namesLostLeader(event) && event.atMs > sinceMs),
  );
  return (wasLed ? null : lostQuorum(cluster, earlier, atMs)) ?? loss;
}

/** Returns the event that ended the old leader's term, if it belongs to this election. */
function endOfTerm(episode: Episode): LogEvent | undefined {
  if (timeOf(episode.won.first.event) === null) {
    // Any other end is explained by the lines around it, which only timestamps tell from older ones.
    const exit = untimedExit(episode);
    return exit?.sign.type === 'stopping' || exit?.sign.type === 'died' ? exit : undefined;
  }
  const exit = exitOf(episode);
  const lostMs = Math.min(episode.atMs, exit?.event?.atMs ?? Infinity);
  // Ignore an earlier exit of the leader: it ended a different term, whose successor is missing from the logs.
  return exit?.isOfThisTerm === true && isWithoutLeaderSince(episode, lostMs) ? exit.event : undefined;
}

function troublesIn(episode: Episode, eventsOf: (member: Member) => readonly LogEvent[]): Trouble[] {
  const ended = endOfTerm(episode);
  return episode.cluster.members
    .map((member) => ({
      member,
      exit: ended?.member === member ? ended : undefined,
      timeouts: eventsOf(member).filter(isTimeout),
      events: eventsOf(member),
    }))
    .filter(({ events, exit: own }) => own !== undefined || events.length > 0);
}
