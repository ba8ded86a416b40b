import type { Findings } from '../../../shared/diagnosis/findings';
import { LEASE_MS, TIMEOUT_MS } from '../../../shared/systems/multiplier';
import { TRAITS } from '../systemTraits';
import type { Cluster } from './episode';
import { is, isCompleteSince, isTimeout, leaderIn, type LogEvent, type Member } from './member';

/** Timeouts that are further apart belong to different incidents. */
const LONGEST_WAIT_MS = 60_000;
/** Timeouts that are closer together are buffered lines, or lines of several members. */
const LEAST_WAIT_MS = 100;
/** A line can be this much later than its event. */
const LINE_DELAY_MS = 50;
/** hashicorp/raft warns of a silent follower for this many leases, and then logs at debug level. */
const WARNED_LEASES = 3;

type Bounds = Pick<Findings['settings'], 'shortestWaitMs' | 'timeoutAtLeastMs' | 'timeoutAtMostMs'>;

/** The bounds on the timeout that each member's last process shows, where the logs do not state it. */
export function timeoutBoundsIn({ system, members, timing }: Cluster): Bounds {
  if (timing.waitsAt(Infinity) !== null) return {};
  const processes = members.map(
    ({ log }) => log?.events.slice(log.events.findLastIndex(is('started')) + 1) ?? [],
  );
  const silences = processes
    .flat()
    .flatMap(({ sign, line }) =>
      sign.type === 'peerLost' && sign.forMs !== undefined
        ? { ms: (sign.forMs * TIMEOUT_MS) / LEASE_MS, isWarning: /\bwarn/i.test(line.text) }
        : [],
    );
  const waits = processes.flatMap(waitsOf);
  // A stall can only lengthen a wait, so the shortest one says the most.
  const shortestWaitMs = least(waits.flatMap(({ ms, isWhole }) => (isWhole ? ms : [])));
  const floorMs = TRAITS[system].hasLease ? TIMEOUT_MS : LEAST_WAIT_MS;
  const timeoutAtMostMs = least(
    [...silences.map(({ ms }) => ms), ...waits.map(({ atMostMs }) => atMostMs)].filter((ms) => ms >= floorMs),
  );
  const timeoutAtLeastMs = silences.reduce(
    (most, { ms, isWarning }) => (isWarning ? Math.max(most, ms / WARNED_LEASES) : most),
    0,
  );
  return {
    ...(shortestWaitMs <= LONGEST_WAIT_MS && { shortestWaitMs }),
    ...(timeoutAtLeastMs > 0 && { timeoutAtLeastMs: Math.ceil(timeoutAtLeastMs) }),
    ...(timeoutAtMostMs <= LONGEST_WAIT_MS && { timeoutAtMostMs: Math.floor(timeoutAtMostMs) }),
  };
}

const least = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);

interface Wait {
  readonly ms: number;
  /** No missing line can have restarted the timer. */
  readonly isWhole: boolean;
  /** The longest timeout that can have expired in this time. */
  readonly atMostMs: number;
}

/** The waits that a process states, or else those from a closed connection or a timeout to the next timeout. */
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
    } else if (
      event.sign.type === 'handedOver' ||
      (event.sign.type === 'fact' && event.sign.fact.type === 'voteAnswered')
    )
      since = undefined;
  }
  return waits;
}

function waitBetween(since: LogEvent, timeout: LogEvent): Wait {
  const ms = timeout.atMs - since.atMs;
  const isRounded = [since, timeout].some(({ line }) => line.time?.isWholeSecond !== false);
  return {
    ms,
    // A candidate of hashicorp/raft logs another message than a follower, so it has not heard from a leader since.
    isWhole:
      isCompleteSince(timeout, since.atMs) ||
      (ms < LONGEST_WAIT_MS / 3 && /election timeout reached/i.test(timeout.line.text)),
    atMostMs: isTimeout(since) && ms >= LEAST_WAIT_MS ? ms + (isRounded ? 1000 : LINE_DELAY_MS) : Infinity,
  };
}
