import { duration } from '../basics/format';
import { firstIndex } from './histogram';

/** This file compares pinged hosts, or runs, in three respects: the median round trip, the share of slow replies, and loss. */

export interface Frequency {
  readonly count: number;
  readonly of: number;
}

export interface HostFigures {
  readonly sortedMs: Float64Array;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly lost: Frequency;
}

/** The least differences that count: between medians, of a slow reply, and between shares in standard errors. */
interface Margins {
  readonly medianMs: number;
  readonly slowMs: number;
  readonly errors: number;
}

/** Hosts that differ by this much are not pooled, which would turn distance into jitter and dilute loss. */
const UNLIKE: Margins = { medianMs: 1, slowMs: 20, errors: 2 };
/**
 * A host that is worse by this much cannot be left out. The delays are those that matter beside an election timeout.
 * Less certainty is needed than for `UNLIKE`, because leaving a host out discards its lost pings altogether.
 */
const INDISPENSABLE: Margins = { medianMs: 5, slowMs: 50, errors: 1.7 };
/** A time or a share counts as greater only from this multiple of the other, whatever the margins are. */
const LEAST_RATIO = 1.25;
/** The least difference between two shares of pings. In a long file, any difference would be beyond chance. */
const LEAST_SHARE_APART = 0.005;
/** Each host is compared with this many of the worst in each respect, so that a scan of a subnet takes linear time. */
const MOST_RIVALS = 25;

export function figuresOf(valuesMs: readonly number[], lost: Frequency): HostFigures {
  const sortedMs = Float64Array.from(valuesMs).sort();
  const at = (p: number): number => sortedMs[Math.ceil(p * sortedMs.length) - 1] ?? 0;
  return { sortedMs, medianMs: at(0.5), p99Ms: at(0.99), lost };
}

export function shareOf({ count, of }: Frequency): number {
  return count / of;
}

/** Returns the first host that is worst in every respect, `alike` if the hosts can be pooled, or else null. */
export function worstHost<Host extends HostFigures>(hosts: readonly Host[]): Host | 'alike' | null {
  const worstBy = (figure: (host: Host) => number): Host[] =>
    hosts.toSorted((a, b) => figure(b) - figure(a)).slice(0, MOST_RIVALS);
  const rivals = [
    ...new Set([
      ...worstBy(({ medianMs }) => medianMs),
      ...worstBy(({ p99Ms }) => p99Ms),
      ...worstBy(({ lost }) => shareOf(lost)),
    ]),
  ];
  const unsurpassed = (margins: Margins) => (host: Host) =>
    !rivals.some((rival) => isWorseInAny(rival, host, margins));
  if (hosts.every(unsurpassed(UNLIKE))) return 'alike';
  const candidates = hosts.filter(unsurpassed(INDISPENSABLE));
  return candidates.find(unsurpassed(UNLIKE)) ?? candidates[0] ?? null;
}

/** Whether one median round trip is so much longer than another that its host cannot be left out. */
export function isFarther(medianMs: number, otherMs: number): boolean {
  return medianMs >= beyond(otherMs, INDISPENSABLE.medianMs);
}

/** Whether `a` is worse than `b` in some respect, by too much for the two to be pooled. */
export function isWorse(a: HostFigures, b: HostFigures): boolean {
  return isWorseInAny(a, b, UNLIKE);
}

/** Returns the round trips beyond which another host's median, or a reply of that host, counts as slower. */
export function slowThresholdsMs({ medianMs, p99Ms }: HostFigures): number[] {
  return [beyond(medianMs, UNLIKE.medianMs), beyond(medianMs, UNLIKE.slowMs), beyond(p99Ms, UNLIKE.slowMs)];
}

export function timesInWords({ medianMs, p99Ms }: HostFigures): string {
  return `median ${duration(medianMs)}, p99 ${duration(p99Ms)}`;
}

function beyond(ms: number, marginMs: number): number {
  return Math.max(LEAST_RATIO * ms, ms + marginMs);
}

/**
 * Whether `a` has a longer median than `b`, more lost pings, or more slow replies. Slow replies are counted beyond the
 * median of `b`, and again beyond its p99, which finds rare spikes.
 */
function isWorseInAny(a: HostFigures, b: HostFigures, { medianMs, slowMs, errors }: Margins): boolean {
  return (
    a.medianMs >= beyond(b.medianMs, medianMs) ||
    isMoreFrequent(a.lost, b.lost, errors) ||
    [b.medianMs, b.p99Ms]
      .map((ms) => beyond(ms, slowMs))
      .some((ms) => isMoreFrequent(slowerThan(ms, a), slowerThan(ms, b), errors))
  );
}

export function slowerThan(ms: number, { sortedMs }: HostFigures): Frequency {
  const first = firstIndex(sortedMs.length, (at) => (sortedMs[at] ?? 0) > ms);
  return { count: sortedMs.length - first, of: sortedMs.length };
}

/** A two-proportion z-test, which also requires a difference of some size. */
export function isMoreFrequent(a: Frequency, b: Frequency, errors: number): boolean {
  const pooled = (a.count + b.count) / (a.of + b.of);
  const noise = errors * Math.sqrt(pooled * (1 - pooled) * (1 / a.of + 1 / b.of));
  return shareOf(a) >= Math.max(LEAST_RATIO * shareOf(b), shareOf(b) + Math.max(noise, LEAST_SHARE_APART));
}
