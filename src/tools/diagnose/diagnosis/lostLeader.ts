import { inSeries } from '../../../shared/basics/format';
import { majorityOf } from '../../../shared/basics/ids';
import type { Cause } from '../../../shared/diagnosis/findings';
import { lengthInWords, periodInWords } from '../../../shared/diagnosis/words';
import { diskRemedy, pauseRemedy, preVoteCheck, unreachableRemedy } from './checks';
import { NEARBY_MS, SLACK_MS, type Cluster } from './episode';
import { eventsBetween, is, isTimeout, termOf, type LogEvent, type Member } from './member';
import { unbrokenMs } from './outage';
import { byPeer, isRefused } from './unreachable';
import { ANY_FAULT } from './verdict';

/** What a member logged after it last knew a leader. */
export interface Trouble {
  readonly member: Member;
  /** The end of its own term. */
  readonly exit: LogEvent | undefined;
  readonly timeouts: readonly LogEvent[];
  /** Any other sign of an election. */
  readonly other: LogEvent | undefined;
  /** Everything since. */
  readonly events: readonly LogEvent[];
}

/** Why a leader was lost, where the logs name no successor. */
export interface Loss {
  /** A clause that does not begin with a name. */
  readonly summary: string;
  readonly candidates: readonly Cause[];
  readonly wouldDecide: string;
  readonly evidence?: readonly (LogEvent | undefined)[];
}

/** Terms that rise by this many are repeated elections. */
const CHURN_TERMS = 3;
/** Shorter stalls depose no leader with any default timeout. */
const LEAST_STALL_MS = 800;
const NETWORK_OR_STALL: readonly Cause[] = ['partition', 'leader-stall', 'follower-stall'];

/** The most specific account that the lines support. @param troubles at least one */
export function lossIn(cluster: Cluster, troubles: readonly Trouble[]): Loss {
  const exit = troubles.find((trouble) => trouble.exit !== undefined)?.exit;
  const loss = lostQuorum(cluster, troubles, exit) ?? (exit && byExit(cluster, exit)) ?? byTimeouts(troubles);
  const churn = churnIn(troubles);
  if (churn === null) return loss;
  return { ...loss, summary: loss.summary === SILENT_LEADER ? churn : `${loss.summary}; ${churn}` };
}

/** For peers that stay unreachable, so that no majority is left; null otherwise. */
function lostQuorum(
  { members, sizes }: Cluster,
  troubles: readonly Trouble[],
  exit: LogEvent | undefined,
): Loss | null {
  const [witness] = troubles.toSorted((a, b) => b.timeouts.length - a.timeouts.length);
  const first = exit?.member === witness?.member ? exit : witness?.timeouts[0];
  const lastMs = witness?.timeouts.at(-1)?.atMs;
  if (witness === undefined || first === undefined || lastMs === undefined) return null;
  const reports = [...byPeer(eventsBetween(witness.member, first.atMs - NEARBY_MS, Infinity))].filter(
    ([, own]) => (own[0]?.peer?.log?.span?.toMs ?? -Infinity) < lastMs,
  );
  const voters = sizes.at(-1)?.sign.count ?? Math.max(3, members.length, reports.length + 1);
  if (voters - reports.length >= majorityOf(voters)) return null;
  const names = inSeries(reports.map(([name]) => name).sort());
  const areDown = reports.every(([, own]) => isRefused(own));
  const signs = [first, ...witness.timeouts, ...reports.flatMap(([, own]) => own)];
  const ms = unbrokenMs(signs.filter(({ atMs }) => atMs >= first.atMs));
  const length = ms < 1000 ? '' : ` for at least ${lengthInWords(ms)}`;
  const them = `${names} ${areDown ? 'refused connections' : 'did not respond'}`;
  return {
    summary: `the ${areDown ? 'cluster' : `member ${witness.member.name}`} had no quorum${length}: ${them}`,
    candidates: areDown ? ['crash', 'shutdown', 'partition'] : ANY_FAULT,
    wouldDecide: areDown
      ? `Start ${names}: no timeout helps while a majority is missing. The ends of their logs show why they stopped.`
      : `Check that ${names} are running, and check the network between them and ${witness.member.name}. No timeout helps while a majority is missing.`,
    evidence: reports.map(([, own]) => own[0]),
  };
}

function byExit(cluster: Cluster, exit: LogEvent): Loss {
  const { member, sign, atMs } = exit;
  const leader = `the leader ${member.name}`;
  const before = eventsBetween(member, atMs - 4 * NEARBY_MS, atMs);
  if (sign.type === 'stopping') {
    const wouldDecide = `No change is needed if you meant to stop ${member.name}. Otherwise its service manager's log shows what did.`;
    return { summary: `${leader} was told to stop`, candidates: ['shutdown'], wouldDecide };
  }
  if (before.some((event) => is('handingOver')(event) && event.atMs > atMs - NEARBY_MS)) {
    const wouldDecide = 'No change is needed: a handover is planned.';
    return { summary: `${leader} handed over`, candidates: ['shutdown', 'transfer'], wouldDecide };
  }
  if (sign.type === 'died' || sign.type === 'started') {
    return {
      summary: `${leader} ${sign.type === 'died' ? 'died' : 'was restarted'}`,
      candidates: sign.type === 'died' ? ['crash', 'leader-stall'] : ['crash', 'shutdown', 'leader-stall'],
      wouldDecide: `Find out why ${member.name} ended: check its service manager's log, the kernel log for the OOM killer (journalctl -k), and failed liveness probes.`,
    };
  }
  return (
    afterStall(cluster, exit) ??
    (is('higherTerm')(exit) ? deposed(cluster, exit, before) : cutOff(exit, before))
  );
}

function afterStall({ stalls }: Cluster, { member, atMs }: LogEvent): Loss | null {
  const stall = stalls
    .get(member)
    ?.find((one) => one.ms >= LEAST_STALL_MS && one.atMs - one.ms <= atMs && one.atMs >= atMs - SLACK_MS);
  if (stall === undefined) return null;
  const isDisk = stall.kind === 'disk';
  return {
    summary: `the leader ${member.name} was lost during ${isDisk ? 'an fsync' : 'a stall'} of ${lengthInWords(stall.ms)}`,
    candidates: ['leader-stall'],
    wouldDecide: isDisk ? diskRemedy(member.name, [stall.ms]) : pauseRemedy(member.name),
    evidence: [stall.event],
  };
}

function deposed(cluster: Cluster, exit: LogEvent, before: readonly LogEvent[]): Loss {
  const { member, peer, atMs } = exit;
  const name = peer?.name ?? 'a follower';
  const missed = byPeer(before).get(name) ?? [];
  const preVote = preVoteCheck(cluster, atMs);
  if (missed.length > 0) {
    return {
      summary: `a follower that had been unreachable, ${name}, returned with a newer term and deposed the leader ${member.name}`,
      candidates: [
        'partition',
        'follower-stall',
        ...(missed.some(({ sign }) => sign.how !== 'silent') ? (['crash', 'shutdown'] as const) : []),
      ],
      wouldDecide: `The log of ${name} shows why it was away.${preVote}`,
      evidence: [missed[0]],
    };
  }
  return {
    summary: `the leader ${member.name} learned of a newer term from ${name} and stepped down`,
    candidates: [...NETWORK_OR_STALL, ...(member.log?.isPartial === false ? [] : (['transfer'] as const))],
    wouldDecide: `Look for a stall of ${member.name} (CPU, memory, disk latency) and for packet loss. If only ${name} timed out, it is the one at fault.${preVote}`,
  };
}

function cutOff(exit: LogEvent, before: readonly LogEvent[]): Loss {
  const { member, atMs, sign } = exit;
  const reports = [...byPeer(before.filter((event) => event.atMs > atMs - NEARBY_MS))];
  const names = inSeries(reports.map(([name]) => name));
  const silencesMs = reports.flatMap(([, own]) => own.at(-1)?.sign.forMs ?? []);
  const length = silencesMs.length === 0 ? '' : ` for ${lengthInWords(Math.min(...silencesMs))}`;
  const lostMajority = sign.type === 'quorumLost' || isTimeout(exit);
  const mayBeDown =
    lostMajority &&
    (reports.length === 0 || reports.some(([, own]) => own.some((one) => one.sign.how !== 'silent')));
  const what = !lostMajority
    ? ''
    : reports.length === 0
      ? ' because no majority responded'
      : ` because ${names} did not respond${length}`;
  return {
    summary: `the leader ${member.name} stepped down${what}`,
    candidates: [
      ...NETWORK_OR_STALL,
      ...(mayBeDown ? (['crash', 'shutdown'] as const) : []),
      ...(lostMajority ? [] : (['transfer'] as const)),
    ],
    wouldDecide: `Check the network of ${member.name} for packet loss, and its host for a stall (CPU, memory, disk latency).${mayBeDown ? ' Check too that the other members were running.' : ''}${silencesMs.length > 0 ? ' If such gaps are brief and frequent, longer timeouts ride them out.' : ''}`,
    evidence: reports.map(([, own]) => own.at(-1)),
  };
}

const SILENT_LEADER = 'followers stopped hearing from their leader';

function byTimeouts(troubles: readonly Trouble[]): Loss {
  const events = troubles.flatMap((trouble) => trouble.events);
  const leader = events.find((event) => is('leaderLost')(event) && event.peer !== null)?.peer ?? null;
  const reports = leader === null ? [] : (byPeer(events).get(leader.name) ?? []);
  if (leader !== null && isRefused(reports)) {
    return {
      summary: `the leader ${leader.name} refused connections`,
      candidates: ['crash', 'shutdown', 'partition'],
      wouldDecide: unreachableRemedy(leader.name, true),
      evidence: [reports[0]],
    };
  }
  const hasTimedOut = troubles.some(({ timeouts }) => timeouts.length > 0);
  return {
    summary: SILENT_LEADER,
    candidates: [...ANY_FAULT, ...(hasTimedOut ? [] : (['transfer'] as const))],
    wouldDecide: `Read the log of ${leader === null ? 'the leader' : leader.name} at that time: a slow fsync or a gap means a stall, a restart means a crash, and errors about its peers mean the network. Recurring stalls call for a faster disk or longer timeouts.`,
  };
}

/** "terms rose by 13 in 2 min, from 410 to 423" */
function churnIn(troubles: readonly Trouble[]): string | null {
  const termed = troubles
    .flatMap(({ events }) => events)
    .flatMap((event) => ((termOf(event) ?? 0) > 0 ? [{ term: termOf(event) ?? 0, atMs: event.atMs }] : []))
    .sort((a, b) => a.term - b.term || a.atMs - b.atMs);
  const [first, last] = [termed[0], termed.at(-1)];
  if (first === undefined || last === undefined || last.term - first.term < CHURN_TERMS) return null;
  const period = last.atMs > first.atMs ? ` in ${periodInWords(last.atMs - first.atMs)}` : '';
  return `terms rose by ${last.term - first.term}${period}, from ${first.term} to ${last.term}, so there were repeated elections`;
}
