import { capitalised, duration } from '../../../shared/basics/format';
import { LEASE_MS } from '../../../shared/systems/multiplier';
import { NEARBY_MS, SLACK_MS, type Episode } from './episode';
import type { Exit } from './leaderExit';
import { is, isTimeout } from './events';
import { isCompleteSince, placeAfter, type LogEvent, type Member } from './member';
import { asLogged, type ReportedStall } from './stalls';
import type { Verdict } from './verdict';

/** Election timeout to assume if the logs do not show it. Shorter stalls are common and rarely cause an election. */
const LIKELY_TIMEOUT_MS = 800;
/** Maximum number of consecutive stall reports searched for one that began before the leader was lost. */
const REPORTS_AHEAD = 20;

/**
 * Finds a stall long enough to cause an election that was ongoing or just over at `atMs`. Prefers disk, then longest.
 */
export function stallAt(episode: Episode, member: Member, atMs: number): ReportedStall | undefined {
  const stalls = episode.cluster.stalls.get(member) ?? [];
  const shortestMs =
    episode.waits === null || episode.waits.shortestMs === 0 ? LIKELY_TIMEOUT_MS : episode.waits.shortestMs;
  const from = placeAfter(stalls, atMs - Math.max(SLACK_MS, shortestMs));
  return stalls
    .slice(from, from + REPORTS_AHEAD)
    .filter(({ atMs: endMs, ms, event }) => {
      // Allow for rounding: timestamps in non-JSON logs may be in whole seconds.
      const roundingMs = event.line.text.startsWith('{') ? 0 : 1000;
      return ms >= 0.8 * shortestMs && endMs - ms <= atMs + roundingMs - shortestMs / 2;
    })
    .sort((a, b) => Number(b.kind === 'disk') - Number(a.kind === 'disk') || b.ms - a.ms)[0];
}

/** Returns a `leader-stall` verdict if the old leader's log shows a stall as it lost its term, otherwise null. */
export function reportedStallVerdict(episode: Episode, { leader, event, before }: Exit): Verdict | null {
  const atMs = event?.atMs ?? episode.firstTimeout?.atMs ?? episode.atMs;
  const stall = stallAt(episode, leader, atMs);
  if (stall === undefined)
    return event?.sign.type === 'quorumLost' ? lateLeaseCheck(episode, event, before) : null;
  const explanation =
    stall.kind === 'disk'
      ? `${capitalised(stall.what)} on the leader ${leader.name} delayed its heartbeats.`
      : `The leader ${leader.name} logged ${stall.what}. It does not say whether the disk, the CPU or memory caused it.`;
  return { ...blameStall(stall, true, explanation), evidence: [stall.event, episode.firstTimeout, event] };
}

export function blameStall(stall: ReportedStall, wasLeader: boolean, explanation: string): Verdict {
  const { event, atMs, ms } = stall;
  return {
    cause: wasLeader ? 'leader-stall' : 'follower-stall',
    member: event.member,
    explanation,
    evidence: [event],
    stall: asLogged(stall, wasLeader),
    lostAtMs: atMs - ms,
  };
}

/** Infers a leader stall from a late report of silent followers, which hashicorp/raft checks for once per lease. */
function lateLeaseCheck(episode: Episode, exit: LogEvent, before: readonly LogEvent[]): Verdict | null {
  const { member } = exit;
  const { multiplier = 10 } = episode.cluster.timing.at(exit.atMs);
  const reports = before.filter(is('peerLost')).filter(({ sign }) => sign.forMs !== undefined);
  const ms = Math.min(...reports.map(({ sign }) => sign.forMs ?? Infinity));
  // Require a complete log, because a running leader's earlier reports could otherwise be missing.
  if (ms < multiplier * LEASE_MS + LEASE_MS || !isCompleteSince(exit, exit.atMs - ms)) return null;
  return {
    cause: 'leader-stall',
    member,
    explanation: `The leader ${member.name} noticed only after ${duration(ms)} that it had not heard from its followers, so it was not running.`,
    evidence: [reports.at(-1), exit, episode.firstTimeout],
    stall: { member: member.name, atMs: exit.atMs, ms, kind: 'process', wasLeader: true },
    lostAtMs: exit.atMs - ms,
  };
}

/**
 * Returns a `leader-stall` verdict if a hashicorp/raft leader neither warned of silent followers nor stepped down
 * before its successor won, as a running leader would have. Otherwise returns null.
 */
export function lateStepDown(episode: Episode, { leader, event, before, coversLoss }: Exit): Verdict | null {
  const { won, cluster } = episode;
  if (event?.sign.type !== 'quorumLost' || !cluster.traits.hasLease) return null;
  const hasWarned = before.some(({ sign }) => sign.type === 'peerLost' && sign.forMs !== undefined);
  const lateMs = event.atMs - episode.atMs;
  if (hasWarned || !coversLoss || leader.log?.isPartial !== false || !won.first.isPrompt || lateMs <= 0)
    return null;
  const explanation = `The leader ${leader.name} noticed only ${duration(lateMs)} after the election that it had not heard from its followers, so it was not running.`;
  return inferredStall(episode, event, explanation);
}

/** The stall ended with the leader's `exit`, and began no sooner than the longest wait before the first timeout. */
function inferredStall(
  { waits, firstTimeout }: Episode,
  exit: LogEvent,
  explanation: string,
  missed?: LogEvent,
): Verdict {
  const { member, atMs } = exit;
  const evidence = [firstTimeout, exit, missed];
  const verdict: Verdict = { cause: 'leader-stall', member, explanation, evidence };
  if (waits === null || firstTimeout === undefined) return verdict;
  const ms = atMs - firstTimeout.atMs + waits.longestMs;
  return { ...verdict, stall: { member: member.name, atMs, ms, kind: 'inferred', wasLeader: true } };
}

/**
 * Returns a `leader-stall` verdict if the old leader was replaced without noticing, otherwise null. A running leader
 * would have stepped down when no majority responded.
 */
export function silentStallVerdict(episode: Episode, exit: Exit): Verdict | null {
  const { leader, event, before, after, coversLoss, wasLeading } = exit;
  const { won, waits, firstTimeout } = episode;
  if (event === undefined || won.leader === leader || leader.log?.isPartial !== false) return null;
  const { hasLease, runsEtcd } = episode.cluster.traits;
  // etcd and hashicorp/raft log the end of their leadership. Without that line, the silence may be a gap in the log.
  if (!wasLeading && (runsEtcd || hasLease || !coversLoss || event.atMs - episode.atMs > 4 * NEARBY_MS))
    return null;
  if (event.sign.type === 'quorumLost' || isTimeout(event)) return null;
  const overlapMs = hasLease ? 0 : (waits?.overlapMs ?? Infinity);
  const lateMs = event.atMs - episode.atMs;
  const missed = [...before, ...after].find(is('missed'));
  // Compare times only if the win was logged promptly; a later sighting does not show when it happened.
  const isLate = won.first.isPrompt && lateMs > overlapMs + (hasLease ? 0 : episode.clockErrorMs);
  // Without a leader lease, a peer error before the election does not show that the leader was running afterwards.
  const sinceMs = hasLease ? -Infinity : episode.atMs;
  const hasRunMeanwhile = before.some(
    ({ sign, atMs }) => sign.type === 'peerLost' && atMs > sinceMs && atMs < event.atMs - LEASE_MS,
  );
  const isCertain = hasLease ? (firstTimeout !== undefined && isLate) || missed !== undefined : isLate;
  if (!isCertain || hasRunMeanwhile) return null;
  const when = isLate ? `until ${duration(lateMs)} after the election` : 'of the election until it was over';
  const explanation = `The leader ${leader.name} logged nothing ${when}, then continued without a restart. A running leader would have stepped down sooner. The logs do not say what stopped it.`;
  return inferredStall(episode, event, explanation, missed);
}
