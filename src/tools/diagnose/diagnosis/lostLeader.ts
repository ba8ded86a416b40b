import { duration, inSeries } from '../../../shared/basics/format';
import { majorityOf } from '../../../shared/basics/ids';
import { CAUSES, type Cause } from '../../../shared/diagnosis/findings';
import { MANUALS } from '../logs/recovery';
import { byRejections, hasAnswered, isAloneSinceRestart, isRefusalForLeader, REJECTED } from './answers';
import { awayRemedy, crashRemedy, downRemedy, NO_MAJORITY, preVoteCheck, stallAdvice } from './checks';
import { NEARBY_MS, SLACK_MS, type Cluster } from './episode';
import { HANDOVER_LEAD_MS, handingOverAt, handoverAmong, hasTimedOut } from './handover';
import { hasLeader, is, isTimeout, namesLostLeader, reportsIn, type EventOf } from './events';
import { leaveBefore, leftInWords } from './leave';
import { eventsBetween, isCompleteSince, mayHaveLog, timeOf, type LogEvent, type Member } from './member';
import { lacksMetaLeader, neverLed } from './noMetaLeader';
import { outageOf, unbrokenMs } from './outage';
import { isUnloggedUntil, startsAfter } from './presence';
import { churnIn, isJump } from './termChurn';
import { byJump } from './termJump';
import { byPeer, failuresInWords, isRefused, isSilent, type PeerReports } from './unreachable';
import { ANY_FAULT, ENDED, PLANNED, type Loss, type Trouble } from './verdict';

/** Shortest stall that is blamed for a leader loss: slightly less than the shortest default election timeout. */
const LEAST_STALL_MS = 800;
/** Assumed ratio of a real loss of contact to the logged one: a leader stops reporting it when it steps down. */
const ASSUMED_GAP_FACTOR = 2;
const HANDOVER = {
  what: 'a handover',
  candidates: PLANNED,
  wouldDecide: 'No change is needed: a handover is planned.',
};
const ABSENT = 'failed requests to a peer';
const NETWORK_OR_STALL: readonly Cause[] = ['partition', 'leader-stall', 'follower-stall'];

/**
 * Returns the most specific explanation of a leader loss that the logs support.
 *
 * @param troubles each affected member's events since the loss; must not be empty
 * @param untilMs time when the next leader won, or Infinity if the logs show none
 */
export function lossIn(cluster: Cluster, troubles: readonly Trouble[], untilMs: number): Loss {
  const leader = troubles.find(({ exit }) => exit !== undefined);
  const found =
    neverLed(cluster, troubles) ??
    lostQuorum(cluster, troubles, untilMs) ??
    (leader?.exit && byExit(cluster, leader, leader.exit, untilMs)) ??
    troubles.flatMap((trouble) => byRejections(cluster, trouble, untilMs) ?? [])[0] ??
    byTimeouts(cluster, troubles, untilMs);
  if (untilMs < Infinity) return found;
  const loss =
    found.outageMs === undefined
      ? withOutage(cluster, troubles, withAbsent(cluster, troubles, found))
      : found;
  const moved = troubles.some(isAloneSinceRestart)
    ? ` If the others are running, their addresses may have changed in a restart: restore them, or ${MANUALS[cluster.system].recover}.`
    : '';
  const churn = churnIn(troubles.flatMap(({ events }) => events));
  const isVague = churn !== null && loss.what === null && leader === undefined;
  const summary = [isVague ? null : loss.summary, churn].filter(Boolean).join('; ');
  return { ...loss, summary, wouldDecide: loss.wouldDecide + moved };
}

/** Replaces a vague explanation by the peers that failed the requests of a member's repeated elections, if any did. */
function withAbsent(cluster: Cluster, troubles: readonly Trouble[], loss: Loss): Loss {
  const reports = absentPeers(cluster, troubles, Infinity)?.reports.filter(([, own]) => own.length > 1) ?? [];
  if (loss.what !== null || reports.length === 0) return loss;
  const summary = `the ${reports.length > 1 ? 'members' : 'member'} ${failuresInWords(reports)}`;
  return { ...loss, summary, what: ABSENT, wouldDecide: absentStep(reports, false) };
}

/** Puts the longest lasting time without a leader before the explanation, or in the place of a vague one. */
function withOutage({ system }: Cluster, troubles: readonly Trouble[], loss: Loss): Loss {
  // A running peer is not absent, but members that cannot connect to each other still have an outage, however brief.
  const refused = troubles.filter(({ events }) => [...byPeer(events).values()].some(isRefused));
  const [outage] = troubles
    .flatMap(({ events }) => outageOf(system, events, refused.length > 1 ? { shortestMs: 0 } : {}) ?? [])
    .sort((a, b) => b.ms - a.ms);
  if (outage === undefined) return loss;
  const { since, ms: outageMs, summary } = outage;
  const { candidates, evidence = [] } = loss;
  const lost = troubles.find(({ member }) => member === since.member)?.events.findLast(is('leaderLost'));
  const check = `Check that a majority of the members is running, and that ${since.member.name} can reach them over the network. ${NO_MAJORITY}`;
  return {
    ...(loss.reportedBy && { reportedBy: loss.reportedBy }),
    summary: loss.what === null ? summary : `${summary}; ${loss.summary}`,
    what: loss.what ?? 'a long time without a majority',
    candidates: CAUSES.filter((cause) => ANY_FAULT.includes(cause) || candidates.includes(cause)),
    wouldDecide:
      loss.what === REJECTED
        ? loss.wouldDecide
        : `${loss.what === ABSENT ? `${loss.wouldDecide} ` : ''}${check}`,
    outageMs,
    evidence: [...evidence, since, lost],
  };
}

/** Finds the member with the most timeouts, and its reports on the peers that it could not reach meanwhile. */
function absentPeers({ members }: Cluster, troubles: readonly Trouble[], untilMs: number) {
  const [witness] = troubles.toSorted((a, b) => b.timeouts.length - a.timeouts.length);
  const first = witness?.exit ?? witness?.timeouts[0];
  const lastMs = witness?.timeouts.at(-1)?.atMs;
  if (witness === undefined || first === undefined || lastMs === undefined) return null;
  const wasAway = (report: EventOf<'peerLost'> | undefined): boolean => {
    const peer = report?.peer;
    return (
      !peer ||
      members.every((other) => !other.mayBe(peer) || (other.log?.span?.toMs ?? -Infinity) < lastMs) ||
      isUnloggedUntil(report, first.atMs, members) ||
      startsAfter(peer, first.atMs, untilMs)
    );
  };
  const events = eventsBetween(witness.member, first.atMs - NEARBY_MS, untilMs);
  const reports = [...byPeer(events)].filter(([, own]) => wasAway(own.at(-1)) && !hasAnswered(witness, own));
  return { witness, first, lastMs, reports };
}

function absentStep(reports: readonly PeerReports[], isOver: boolean): string {
  const names = inSeries(reports.map(([name]) => name).sort());
  if (reports.every(([, own]) => isRefused(own))) return downRemedy(names, isOver);
  const verb = (reports.length > 1 ? ['are', 'were'] : ['is', 'was'])[Number(isOver)];
  return `Check that ${names} ${verb} running, and check the network from ${reports[0]?.[1][0]?.member.name}.`;
}

/** Returns a loss of quorum if so many peers stayed unreachable that no majority remained, otherwise null. */
export function lostQuorum(cluster: Cluster, troubles: readonly Trouble[], untilMs: number): Loss | null {
  const absent = absentPeers(cluster, troubles, untilMs);
  if (absent === null) return null;
  const [{ witness, first, lastMs, reports }, { size }] = [absent, cluster];
  const voters = size.statedAt(first.atMs) ?? size.including(reports.length + 1, lastMs);
  const areDown = reports.every(([, own]) => isRefused(own));
  // One timeout does not show a lasting loss of quorum: the first election after a brief outage may succeed.
  const isLasting =
    witness.timeouts.filter((one) => one === first || one.atMs > first.atMs).length > 1 ||
    (areDown && untilMs === Infinity);
  if (!isLasting || voters - reports.length >= majorityOf(voters)) return null;
  const signs = [first, ...witness.timeouts, ...reports.flatMap(([, own]) => own)];
  const ms = unbrokenMs(signs.filter(({ atMs }) => atMs >= first.atMs));
  const length = ms < 1000 ? '' : ` for at least ${duration(ms, 'rough')}`;
  const condition = size.conditionAt(first.atMs, voters);
  return {
    summary: `the ${areDown ? 'cluster' : `member ${witness.member.name}`} had no quorum${length}${condition}: ${failuresInWords(reports)}`,
    what: `a loss of quorum in which members ${areDown ? 'refused connections' : 'could not be reached'}${condition}`,
    candidates: areDown ? ['crash', 'shutdown', 'partition'] : ANY_FAULT,
    wouldDecide: `${absentStep(reports, untilMs < Infinity)} ${NO_MAJORITY}`,
    outageMs: ms,
    evidence: reports.map(([, own]) => own[0]),
  };
}

function stopStep({ name }: Member): string {
  return `No change is needed if you meant to stop ${name}. Otherwise its service manager's log shows what did.`;
}

function byExit(cluster: Cluster, trouble: Trouble, exit: LogEvent, untilMs: number): Loss {
  const { member, sign, atMs } = exit;
  const before = eventsBetween(member, atMs - 4 * NEARBY_MS, atMs);
  const ending = (deed: string, what: string, candidates: readonly Cause[], wouldDecide: string): Loss => ({
    summary: `the leader ${member.name} ${deed}`,
    what,
    candidates,
    wouldDecide,
    reportedBy: member,
  });
  if (sign.type === 'stopping')
    return ending('was told to stop', 'a stop signal to the leader', ['shutdown'], stopStep(member));
  const isHandingOver =
    timeOf(exit) === null
      ? is('handingOver')(exit) || handingOverAt(trouble.events, exit) !== undefined
      : before.some((event) => is('handingOver')(event) && event.atMs > atMs - NEARBY_MS);
  if (isHandingOver) return ending('handed over', HANDOVER.what, PLANNED, HANDOVER.wouldDecide);
  const step = crashRemedy(member.name);
  if (sign.type === 'died') return ending('died', 'the death of the leader', ['crash', 'leader-stall'], step);
  if (sign.type === 'started')
    return ending('was restarted', 'a restart of the leader', [...ENDED, 'leader-stall'], step);
  return (
    afterStall(cluster, exit, true) ??
    (is('higherTerm')(exit) ? deposed(cluster, exit, before) : cutOff(trouble, exit, untilMs))
  );
}

/** Attributes the loss to a stall if the member logged one as it stepped down or timed out, otherwise returns null. */
function afterStall({ stalls }: Cluster, loss: LogEvent, isLeader: boolean): Loss | null {
  const { member, atMs } = loss;
  // etcd checks for a majority once per timeout, so it can step down two timeouts after a stall.
  const stall = stalls
    .get(member)
    ?.filter((one) => timeOf(loss) !== null || isInSameTerm(one.event, loss))
    .find((one) => one.ms >= LEAST_STALL_MS && one.atMs - one.ms <= atMs && one.atMs >= atMs - 2 * SLACK_MS);
  if (stall === undefined) return null;
  const kind = stall.kind === 'disk' ? 'an fsync' : 'a stall';
  const [role, deed] = isLeader ? ['leader', 'was lost'] : ['follower', 'timed out'];
  return {
    summary: `the ${role} ${member.name} ${deed} after ${kind} of ${duration(stall.ms, 'rough')}`,
    what: `${kind} on ${isLeader ? 'the leader' : 'a follower'}`,
    candidates: isLeader ? ['leader-stall'] : ['follower-stall', 'leader-stall', 'partition'],
    wouldDecide: stallAdvice(member.name, [stall]),
    reportedBy: member,
    ...(isLeader && { pauseMs: stall.ms }),
    evidence: [stall.event],
  };
}

/** Whether a member names no leader between two of its lines, by their order alone. */
function isInSameTerm(a: LogEvent, b: LogEvent): boolean {
  const events = a.member.log?.events ?? [];
  const places = [events.indexOf(a), events.indexOf(b)];
  return !events.slice(Math.min(...places) + 1, Math.max(...places)).some(hasLeader);
}

function deposed(cluster: Cluster, exit: LogEvent, before: readonly LogEvent[]): Loss {
  const { member, peer, atMs } = exit;
  const name = peer?.name ?? 'a follower';
  const missed = reportsIn(before, peer);
  const refusal = before.find(isRefusalForLeader);
  const what = `a newer term from ${name}, which deposed the leader`;
  const isFromLeader = is('higherTerm')(exit) && exit.sign.isLeader === true;
  if (!isFromLeader && (missed.length > 0 || refusal !== undefined || isJump(exit))) {
    return {
      summary: `a follower that had ${missed.length > 0 ? 'been unreachable' : 'lost contact'}, ${name}, returned with a newer term and deposed the leader ${member.name}`,
      what,
      candidates: ['partition', 'follower-stall', ...(isSilent(missed) ? [] : ENDED)],
      wouldDecide: awayRemedy(cluster, name, atMs),
      evidence: [missed[0] ?? refusal],
    };
  }
  return {
    summary: `the leader ${member.name} learned of a newer term from ${name} and stepped down`,
    what,
    candidates: [...NETWORK_OR_STALL, ...(isCompleteSince(exit, atMs - HANDOVER_LEAD_MS) ? [] : PLANNED)],
    wouldDecide: `Look for a stall of ${member.name} (CPU, memory, disk latency) and for packet loss. If only ${name} timed out, it is the one at fault.${preVoteCheck(cluster, atMs)}`,
  };
}

function cutOff({ timeouts }: Trouble, exit: LogEvent, untilMs: number): Loss {
  const { member, atMs, sign } = exit;
  const reports = [...byPeer(eventsBetween(member, atMs - NEARBY_MS, atMs))];
  const evidence = reports.map(([, own]) => own.at(-1));
  const check = `Check the network of ${member.name} for packet loss, and its host for a stall (CPU, memory, disk latency).`;
  const stepped = `the leader ${member.name} stepped down`;
  if (sign.type !== 'quorumLost' && !isTimeout(exit)) {
    const candidates = [...NETWORK_OR_STALL, ...PLANNED];
    return { summary: stepped, what: null, candidates, wouldDecide: check, evidence };
  }
  const down = inSeries(reports.flatMap(([name, own]) => (isRefused(own) ? name : [])));
  const names = inSeries(reports.map(([name]) => name));
  const silencesMs = reports.flatMap(
    ([, own]) => own.findLast((one) => one.sign.forMs !== undefined)?.sign.forMs ?? [],
  );
  const silenceMs = Math.min(...silencesMs);
  const mayBeDown = !isSilent(reports.flatMap(([, own]) => own));
  const candidates = [...NETWORK_OR_STALL, ...(mayBeDown ? ENDED : [])];
  const start = down === '' ? '' : downRemedy(down, untilMs < Infinity);
  if (down !== '' && down === names) {
    const summary = `${stepped} because ${down} refused connections`;
    const wouldDecide = untilMs < Infinity ? start : `${start} ${NO_MAJORITY}`;
    return { summary, what: 'refused connections to followers', candidates, wouldDecide, evidence };
  }
  const isBrief = silencesMs.length > 0 && !mayBeDown && timeouts.length <= 1;
  const length = silencesMs.length === 0 ? '' : ` for ${duration(silenceMs, 'rough')}`;
  return {
    summary: `${stepped} because ${names === '' ? 'no majority responded' : `${failuresInWords(reports)}${length}`}`,
    what: 'a gap in which no majority responded to the leader',
    candidates,
    wouldDecide:
      `${check} ${start || (mayBeDown ? 'Check too that the other members were running.' : '')}`.trim(),
    ...(isBrief && { pauseMs: Math.round(ASSUMED_GAP_FACTOR * silenceMs) }),
    evidence,
  };
}

function byTimeouts(cluster: Cluster, troubles: readonly Trouble[], untilMs: number): Loss {
  const events = troubles.flatMap((trouble) => trouble.events);
  const leader = events.find(namesLostLeader)?.peer ?? null;
  const leave = troubles
    .flatMap(({ timeouts: [first] }) => (first && leader && leaveBefore(cluster, first, leader)) ?? [])
    .at(0);
  if (leader !== null && leave !== undefined) {
    return {
      summary: `the ${leftInWords(leader)}`,
      what: 'a planned stop of the leader',
      candidates: ['shutdown'],
      wouldDecide: stopStep(leader),
      evidence: [leave],
    };
  }
  const reports = reportsIn(events, leader);
  if (leader !== null && isRefused(reports)) {
    return {
      summary: `the leader ${leader.name} refused connections`,
      what: 'refused connections to the leader',
      candidates: ['crash', 'shutdown', 'partition'],
      wouldDecide: downRemedy(leader.name, untilMs < Infinity),
      evidence: [reports[0]],
    };
  }
  const handover = troubles.flatMap((trouble) => handoverAmong(trouble.events) ?? []).at(-1);
  if (handover !== undefined && troubles.every(({ timeouts }) => timeouts.length <= 1)) {
    const summary = `the leader handed over to ${handover.member.name}`;
    return { ...HANDOVER, summary, evidence: [handover] };
  }
  const [stalled] = troubles.flatMap(
    ({ timeouts }) => (timeouts[0] && afterStall(cluster, timeouts[0], false)) ?? [],
  );
  if (stalled !== undefined) return stalled;
  const jumped = byJump(cluster, troubles);
  if (jumped !== null) return jumped;
  const isUnplanned = troubles.some(({ timeouts }) => hasTimedOut(cluster, timeouts));
  const followers = troubles.filter(({ member }) => member !== leader);
  const names = inSeries(followers.map(({ member }) => member.name));
  const candidates = [...ANY_FAULT, ...(isUnplanned ? [] : (['transfer'] as const))];
  const subject = `the ${followers.length === 1 ? 'member' : 'members'} ${names}`;
  if (lacksMetaLeader(cluster)) {
    const wouldDecide = `Check that a majority of the servers is running. Their logs, and earlier lines of ${names}, would show whether there was a leader before.`;
    return { summary: `${subject} had no metadata leader`, what: null, candidates, wouldDecide };
  }
  const alone = followers.length === 1 ? ` If the leader kept running, check the network of ${names}.` : '';
  const isThere = leader !== null && mayHaveLog(leader, cluster.members);
  return {
    summary:
      followers.length === 0
        ? `the leader ${leader?.name ?? ''} stepped down`
        : `${subject} stopped hearing from the leader`,
    what: null,
    candidates,
    wouldDecide: `Add ${isThere ? 'more of ' : ''}the log of ${leader === null ? 'the leader' : `the leader ${leader.name}`}, from a minute before that time: it shows whether the leader stalled, restarted or lost its peers.${alone}`,
  };
}
