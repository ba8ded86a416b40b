import { duration, inSeries, plural } from '../../../shared/basics/format';
import type { Cause } from '../../../shared/diagnosis/findings';
import { NEARBY_MS, SLACK_MS, type Episode } from './episode';
import { isRefusalForLeader } from './answers';
import { preVoteCheck } from './checks';
import { mayHideHandover } from './handover';
import type { Exit } from './leaderExit';
import { is, isTimeout, reportsIn, termOf } from './events';
import { eventsBetween, isCompleteSince, stretchAt, type LogEvent, type Member } from './member';
import { outageBefore } from './outage';
import { blameStall, stallAt } from './stallVerdicts';
import { isSilent } from './unreachable';
import { ANY_FAULT, ENDED, FOLLOWERS_ONLY, hostMetricsOf, logOf, unknown, type Verdict } from './verdict';

/** A majority that elects a leader sooner than this after a step-down is assumed not to have restarted. */
const RESTART_MS = 5000;
const NO_RESTART =
  ' A leader was elected within seconds, so the followers are assumed not to have restarted.';

/** Returns the verdict if the old leader stepped down because no majority responded, otherwise null. */
export function quorumVerdict(episode: Episode, { leader, event, before, after }: Exit): Verdict | null {
  const { campaignsWithoutQuorum } = episode.cluster.traits;
  if (!event || !(is('quorumLost')(event) || (isTimeout(event) && campaignsWithoutQuorum))) return null;
  const lostAtMs = Math.min(event.atMs, episode.firstTimeout?.atMs ?? Infinity);
  const stood = after.slice(1).filter(isTimeout);
  const faults = episode.followers.flatMap((member) => faultOf(episode, member, event.atMs) ?? []);
  const running = episode.followers.filter(
    (member) => !faults.some((fault) => fault.member === member) && wasRunning(episode, member, stood),
  );
  const [latest] = faults.sort((a, b) => (b.lostAtMs ?? 0) - (a.lostAtMs ?? 0));
  if (latest !== undefined && episode.voters - faults.length < episode.majority) {
    const names = inSeries(faults.map(({ member }) => member?.name ?? ''));
    const explanation = `The leader ${leader.name} lost its majority, because ${names} did not respond. ${latest.explanation}`;
    const evidence = [...faults.flatMap((fault) => fault.evidence), event];
    return { ...latest, explanation, evidence, lostAtMs };
  }
  const lost = [...before, ...after].filter(is('peerLost'));
  const evidence = [lost[0], event, stood[0], episode.firstTimeout];
  // Require a sign of a partition: a slow disk also delays responses, but the leader would still hear its successor.
  const wasCutOff = stood.length > 0 || lost.some(({ atMs }) => atMs <= event.atMs + SLACK_MS);
  if (wasCutOff && running.length >= episode.majority - 1) {
    const again =
      stood.length === 0 ? '' : ` It started an election ${plural(stood.length, 'time')} without success.`;
    const explanation = `The leader ${leader.name} kept running, but could not reach a majority and stepped down.${again}`;
    return { cause: 'partition', member: leader, explanation, evidence };
  }
  const stepDown = `The leader ${leader.name} stepped down because no majority responded.`;
  const down = outageBefore(episode)?.down;
  if (down !== undefined) {
    // A firewall can refuse connections too.
    return unknown(
      [...new Set<Cause>([...ENDED, 'partition', ...faults.map(({ cause }) => cause)])],
      stepDown + FOLLOWERS_ONLY,
      `The service manager's logs on ${inSeries(down)} would show a crash or a stop signal.`,
      evidence,
    );
  }
  const isMissing =
    episode.followers.length === 0 || episode.followers.some((member) => !episode.hasLogOf(member));
  // A follower that ends closes its connections, which the leader's log shows only if it begins in time.
  const mayHideEnd = wasCutOff || !isCompleteSince(event, event.atMs - episode.patienceMs);
  const isBrief = episode.atMs - event.atMs < RESTART_MS && lost.every(({ sign }) => sign.how === 'silent');
  const ends = mayHideEnd && !isBrief ? ENDED : [];
  const stalls: Cause[] = wasCutOff ? ['follower-stall'] : ['leader-stall', 'follower-stall'];
  return unknown(
    [...new Set<Cause>(['partition', ...stalls, ...faults.map(({ cause }) => cause), ...ends])],
    `${stepDown}${!mayHideEnd ? '' : isBrief ? NO_RESTART : FOLLOWERS_ONLY}`,
    !wasCutOff
      ? hostMetricsOf(leader)
      : isMissing
        ? 'The logs of the other members would show whether they were running.'
        : 'Packet loss between the members, and the followers’ CPU and disk latency, would settle this.',
    evidence,
  );
}

/**
 * Whether the follower was active while the leader was cut off. A single timeout is no proof: a follower that resumes
 * from a stall also times out once.
 */
function wasRunning(episode: Episode, member: Member, leadersTimeouts: readonly LogEvent[]): boolean {
  const first = episode.timeouts(member)[0] ?? episode.won.sightings.get(member)?.event;
  if (first === undefined) return false;
  const isReplaced = episode.won.leader !== episode.oldLeader && episode.won.first.isPrompt;
  const knewMs =
    episode.oldLeader === null ? undefined : episode.won.sightings.get(episode.oldLeader)?.event.atMs;
  const isWithoutLeader = isReplaced && knewMs !== undefined && knewMs > episode.atMs + SLACK_MS;
  return (
    isWithoutLeader ||
    episode.timeouts(member).length > 1 ||
    leadersTimeouts.some(({ atMs }) => atMs > first.atMs + episode.clockErrorMs)
  );
}

/** Returns a verdict if the follower's own log shows it down or stalled at about `atMs`, otherwise null. */
function faultOf(episode: Episode, member: Member, atMs: number): Verdict | null {
  const { name } = member;
  const events = eventsBetween(member, episode.sinceMs, episode.atMs);
  const start = events.findLast((event) => event.sign.type === 'started');
  const signal = events.findLast((event) => event.sign.type === 'stopping' && event.atMs <= atMs + SLACK_MS);
  const isBack = start !== undefined && start.atMs < atMs - NEARBY_MS;
  if (signal !== undefined && !(isBack && start.atMs > signal.atMs)) {
    const explanation = `The follower ${name} was told to stop.`;
    return { cause: 'shutdown', member, explanation, evidence: [signal, start], lostAtMs: signal.atMs };
  }
  const hasEarlierLife = start !== undefined && isCompleteSince(start, start.atMs - NEARBY_MS / 5);
  if (hasEarlierLife && !isBack && episode.cluster.traits.logsSignals) {
    const explanation = `The follower ${name} restarted without logging a signal.`;
    return { cause: 'crash', member, explanation, evidence: [start], lostAtMs: atMs };
  }
  const stall = stallAt(episode, member, atMs);
  return stall === undefined ? null : blameStall(stall, false, `The follower ${name} logged ${stall.what}.`);
}

/** Returns the verdict if a single follower deposed the old leader with a higher term, otherwise null. */
export function disruptionVerdict(episode: Episode, exit: Exit): Verdict | null {
  const { leader, event } = exit;
  if (event === undefined || !is('higherTerm')(event) || event.peer === null) return null;
  const { peer, sign } = event;
  if (sign.isLeader === true || event.atMs > episode.atMs + SLACK_MS || mayHideHandover(episode, exit))
    return null;
  // If another follower timed out before the leader stepped down, the fault was not limited to one follower.
  const others = episode.followers.filter((member) => member !== peer);
  if (others.some((member) => (episode.timeouts(member)[0]?.atMs ?? Infinity) < event.atMs - 100))
    return null;
  const verdict = disruptorVerdict(episode, exit, event, peer);
  const explanation = `${verdict.explanation} Its higher term then deposed the leader ${leader.name}.`;
  return { ...verdict, explanation, evidence: [...verdict.evidence, event], lostAtMs: event.atMs };
}

function disruptorVerdict(episode: Episode, exit: Exit, event: LogEvent, member: Member): Verdict {
  const { name } = member;
  const { previous, waits } = episode;
  const timeouts = episode.timeouts(member).filter(({ atMs }) => atMs <= event.atMs + 100);
  const [first] = timeouts;
  const campaign = episode.campaign(member);
  const start = campaign.findLast(is('started'));
  const isNew = start !== undefined && campaign.some(is('bootstrapping'));
  if (isNew && (stretchAt(member, start.atMs)?.toMs ?? 0) >= event.atMs - SLACK_MS) {
    const explanation = `${name} started for the first time, and started an election before it heard from the leader.`;
    return { cause: 'startup', member: null, explanation, evidence: [start, first] };
  }
  const fault = timeouts.length > 2 ? null : faultOf(episode, member, first?.atMs ?? event.atMs);
  if (fault !== null) return { ...fault, evidence: [...fault.evidence, first] };

  const reports = reportsIn(exit.before, member);
  const [missed] = reports;
  const oldTerm = previous?.leader === exit.leader ? previous.term : null;
  const terms = oldTerm === null ? 0 : (termOf(event) ?? oldTerm) - oldTerm;
  const stood = Math.max(timeouts.length, terms);
  const leaderRan =
    (missed !== undefined && missed.atMs < event.atMs - 500) ||
    stayedWithLeader(episode, member) !== undefined;
  if (stood > 1 && leaderRan) {
    const explanation = `${name} kept running, but could not reach the leader, and started an election ${plural(stood, 'time')}.`;
    return { cause: 'partition', member, explanation, evidence: [missed, first, timeouts.at(-1)] };
  }
  if (terms > 1 && event.atMs - episode.sinceMs < NEARBY_MS) {
    const explanation = `The term of ${name} had risen while it had no leader, before and after the previous election.`;
    const wouldDecide = 'The cause is probably the same as for the previous election.';
    return unknown(ANY_FAULT, explanation, wouldDecide, [first]);
  }
  const missedMs = missed === undefined ? 0 : event.atMs - missed.atMs + (missed.sign.forMs ?? 0);
  const isComplete = member.log?.isPartial === false && episode.hasLogOf(member);
  const isLate =
    first !== undefined &&
    waits !== null &&
    missedMs - (event.atMs - first.atMs) > waits.longestMs + SLACK_MS;
  const hasWholeTime = first !== undefined && isCompleteSince(first, event.atMs - missedMs);
  if (isComplete && hasWholeTime && isLate && start === undefined) {
    const explanation = `The leader could not reach ${name} for ${duration(missedMs)}. ${name} timed out only at the end of that time, so it was not running.`;
    const [{ atMs }, ms] = [first, missedMs];
    const stall = { member: name, atMs, ms, kind: 'inferred', wasLeader: false } as const;
    return { cause: 'follower-stall', member, explanation, evidence: [missed, first], stall };
  }
  // A process that exits closes its connections, so reports of silence alone rule out a crash or shutdown.
  const hasRun = start === undefined && (isComplete || isSilent(reports));
  return unknown(
    [
      ...(leaderRan ? [] : ['leader-stall' as const]),
      'follower-stall',
      'partition',
      ...(hasRun ? [] : ENDED),
    ],
    `${name} stopped hearing from the leader and started an election.`,
    `${isComplete ? hostMetricsOf(member) : `${logOf(member)} would show whether it was running.`}${preVoteCheck(episode.cluster, event.atMs)}`,
    [missed, first],
  );
}

/** Finds a follower's second refusal to vote for `candidate` because the leader was still alive. */
function stayedWithLeader(episode: Episode, candidate: Member): LogEvent | undefined {
  return episode.followers
    .map((member) =>
      episode.before(member).filter((one) => isRefusalForLeader(one) && one.peer === candidate),
    )
    .find((refusals) => refusals.length > 1)?.[1];
}

/** Returns the verdict if a cut-off follower forced an election that the old leader won again, otherwise null. */
export function isolationVerdict(episode: Episode): Verdict | null {
  const { oldLeader, followers } = episode;
  // With PreVote, a returning follower cannot depose the leader.
  if (oldLeader !== episode.won.leader || episode.cluster.timing.at(episode.atMs).preVote) return null;
  if (episode.reportsOf(oldLeader).some(({ member }) => episode.timeouts(member).length < 3)) return null;
  for (const member of followers) {
    const timeouts = episode.timeouts(member);
    const [first, , third] = timeouts;
    const witnesses = followers.filter((other) => other !== member && episode.hasLogOf(other));
    const hasStayed = (other: Member): boolean =>
      (episode.timeouts(other)[0]?.atMs ?? Infinity) > (third?.atMs ?? 0);
    const report = episode.reportsOf(member)[0] ?? stayedWithLeader(episode, member);
    if (third === undefined || report === undefined || witnesses.length === 0 || !witnesses.every(hasStayed))
      continue;
    const explanation = `${member.name} kept running, but could not reach the leader, and started an election ${plural(timeouts.length, 'time')}, while the others stayed with the leader. Its higher term then forced an election.`;
    return { cause: 'partition', member, explanation, evidence: [first, report, timeouts.at(-1)] };
  }
  return null;
}
