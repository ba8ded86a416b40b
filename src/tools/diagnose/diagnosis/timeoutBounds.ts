import type { Findings } from '../../../shared/diagnosis/findings';
import { LEASE_MS, TIMEOUT_MS } from '../../../shared/systems/multiplier';
import { greatest, least } from '../lists';
import type { Cluster } from './episode';
import { factIn, is, isTimeout, leaderIn, sinceLastStart } from './events';
import { isCompleteSince, type LogEvent, type Member } from './member';
import { leaseIn } from './timing';

/** Longest plausible election wait. Timeouts further apart belong to different incidents. */
const LONGEST_WAIT_MS = 60_000;
/** Shortest plausible election wait. Timeouts logged closer together come from buffering or from several members. */
const LEAST_WAIT_MS = 100;
/** Maximum assumed delay between an event and its log timestamp. */
const LINE_DELAY_MS = 50;
/** Number of lease periods for which hashicorp/raft warns of a silent follower before it switches to debug level. */
const WARNED_LEASES = 3;

type Bounds = Pick<
  Findings['settings'],
  'leaseMs' | 'shortestWaitMs' | 'timeoutAtLeastMs' | 'timeoutAtMostMs'
>;

/** Infers bounds on the election timeout from each member's latest process. Empty if the logs state the timeout. */
export function timeoutBoundsIn({ traits, members, timing }: Cluster): Bounds {
  if (timing.waitsAt(Infinity) !== null) return {};
  const processes = members.map(({ log }) => sinceLastStart(log?.events ?? []));
  // Without a multiplier, the timeout may be any length from that of the lease.
  const timeoutPerLease = traits.hasMultiplier ? TIMEOUT_MS / LEASE_MS : 1;
  const leaseMs = traits.hasMultiplier ? undefined : leaseIn(members);
  const silences = processes
    .flat()
    .flatMap(({ sign, line }) =>
      sign.type === 'peerLost' && sign.forMs !== undefined
        ? { ms: sign.forMs * timeoutPerLease, isWarning: /\bwarn/i.test(line.text) }
        : [],
    );
  const waits = processes.flatMap(waitsOf);
  // A stall can only lengthen a wait, so the shortest wait is the best estimate.
  const shortestWaitMs = least(waits.flatMap(({ ms, isWhole }) => (isWhole ? ms : [])));
  const floorMs = traits.hasMultiplier ? TIMEOUT_MS : LEAST_WAIT_MS;
  const ceilingsMs = traits.hasMultiplier ? silences.map(({ ms }) => ms) : [];
  const timeoutAtMostMs = least(
    [...ceilingsMs, ...waits.map(({ atMostMs }) => atMostMs)].filter((ms) => ms >= floorMs),
  );
  const warnedMs = silences.flatMap(({ ms, isWarning }) => (isWarning ? ms : []));
  const timeoutAtLeastMs = Math.max(leaseMs ?? 0, greatest(warnedMs) / WARNED_LEASES);
  return {
    ...(leaseMs !== undefined && { leaseMs }),
    ...(shortestWaitMs <= LONGEST_WAIT_MS && { shortestWaitMs }),
    ...(timeoutAtLeastMs > 0 && { timeoutAtLeastMs: Math.ceil(timeoutAtLeastMs) }),
    ...(timeoutAtMostMs <= LONGEST_WAIT_MS && { timeoutAtMostMs: Math.floor(timeoutAtMostMs) }),
  };
}

interface Wait {
  readonly ms: number;
  /** True if no missing log line can have reset the election timer during the wait. */
  readonly isWhole: boolean;
  /** Upper bound on the election timeout that this wait implies, or Infinity if it implies none. */
  readonly atMostMs: number;
}

/**
 * Returns the election waits that a process logged, or else the times from a leader disconnect or timeout to the next
 * timeout.
 */
function waitsOf(events: readonly LogEvent[]): Wait[] {
  const waits = events.filter(is('waited')).map(({ sign: { ms } }) => ({ ms, isWhole: true, atMostMs: ms }));
  if (waits.length > 0 || events[0]?.member.log?.span === null) return waits;
  let leader: Member | null = null;
  let since: LogEvent | undefined;
  for (const event of events) {
    if (leaderIn(event) !== null) [leader, since] = [leaderIn(event), undefined];
    else if (is('peerLost')(event) && event.sign.how === 'closed' && event.peer === leader) since ??= event;
    else if (isTimeout(event)) {
      if (since !== undefined) waits.push(waitBetween(since, event));
      since = event;
    } else if (is('handedOver')(event) || factIn(event, 'voteAnswered')) since = undefined;
  }
  return waits;
}

function waitBetween(since: LogEvent, timeout: LogEvent): Wait {
  const ms = timeout.atMs - since.atMs;
  const isRounded = [since, timeout].some(({ line }) => line.time?.isWholeSecond !== false);
  return {
    ms,
    // hashicorp/raft logs "election timeout reached" only as a candidate, so no heartbeat has reset the timer.
    isWhole:
      isCompleteSince(timeout, since.atMs) ||
      (ms < LONGEST_WAIT_MS / 3 && /election timeout reached/i.test(timeout.line.text)),
    atMostMs: isTimeout(since) && ms >= LEAST_WAIT_MS ? ms + (isRounded ? 1000 : LINE_DELAY_MS) : Infinity,
  };
}
