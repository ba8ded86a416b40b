import { LabError } from '../../shared/basics/errors';
import { threeDigits } from '../../shared/basics/format';
import type { Distribution } from '../../shared/delays/distribution';
import {
  leaderChangesIn,
  PEER_ROUND_TRIP,
  peerCountIn,
  startTimeMsIn,
  WAL_FSYNC,
} from '../../shared/delays/etcdMetrics';
import { histogramCount, histogramQuantile, type Bucket } from '../../shared/delays/histogram';
import { overflowNotes, seriesToUse, type UsedSeries } from '../../shared/delays/metricSeries';
import { durationHistogram, mergeMetrics } from '../../shared/delays/prometheus';
import type { Scrape } from './etcdEndpoint';
import type { MemberPauses } from './etcdPauses';

/** A member's metrics at the start and at the end of the watch; null where it did not serve them. */
export interface MemberScrapes {
  readonly name: string;
  readonly first: Scrape | null;
  readonly last: Scrape | null;
}

/** Latencies and counters that etcd members have measured since startup. A field is null if no member reports it. */
export interface EtcdEnvironment {
  readonly members: number;
  /** Median peer round trip. etcd samples a smoothed average, not individual round trips. */
  readonly roundTripMs: number | null;
  readonly roundTripP99Ms: number | null;
  readonly fsyncMs: number | null;
  readonly fsyncP99Ms: number | null;
  /** Histogram of the WAL sync latency of all members, or of the slowest if they clearly differ. */
  readonly persist: Distribution | null;
  /** Average WAL syncs per second on each member. */
  readonly syncsPerSecond: number | null;
  /** Leader changes as counted by the member with the longest uptime, preferring members that are still up. */
  readonly leaderChanges: {
    readonly sinceStartup: number;
    readonly uptimeMs: number;
    readonly whileWatching: number | null;
  } | null;
  /** Messages for the user about data that was assumed or skipped. */
  readonly notes: readonly string[];
}

/** @param voters number of voters in the member list, or null to count the peers in the metrics */
export function environmentIn(members: readonly MemberScrapes[], voters: number | null): EtcdEnvironment {
  const latest = members.flatMap(({ first, last }) => last ?? first ?? []);
  const merged = mergeMetrics(
    members.map(({ name, first, last }) => [name, (last ?? first)?.metrics ?? new Map()]),
  );
  const notes: string[] = [];
  const read = (name: string): UsedSeries | null =>
    unlessMalformed(
      () => seriesToUse(merged, name),
      () => notes.push(`The histogram ${name} is malformed and was skipped.`),
    );
  const [fsync, roundTrip] = [read(WAL_FSYNC), read(PEER_ROUND_TRIP)];
  for (const [title, series] of [
    ['WAL syncs', fsync],
    ['Round trips', roundTrip],
  ] as const) {
    const clauses = series === null ? [] : [...series.notes, ...overflowNotes(series)];
    if (clauses.length > 0) notes.push(`${title}: ${clauses.join('; ')}.`);
  }
  return {
    members: voters ?? Math.max(members.length, ...latest.map(({ metrics }) => peerCountIn(metrics) + 1)),
    roundTripMs: quantileOf(roundTrip, 0.5),
    roundTripP99Ms: quantileOf(roundTrip, 0.99),
    fsyncMs: quantileOf(fsync, 0.5),
    fsyncP99Ms: quantileOf(fsync, 0.99),
    persist: fsync && { kind: 'histogram', buckets: fsync.buckets },
    syncsPerSecond: syncRateIn(latest),
    leaderChanges: leaderChangesOf(members),
    notes,
  };
}

export function syncsOf(member: MemberScrapes): MemberPauses['syncs'] {
  const bucketsIn = (scrape: Scrape | null): MemberPauses['syncs']['after'] =>
    (scrape && syncsIn(scrape)) ?? [];
  const { first, last } = member;
  return { before: isOneProcess(member) ? bucketsIn(first) : [], after: bucketsIn(last) };
}

/** Returns null for a malformed histogram instead of throwing, so that a long watch keeps its other results. */
function unlessMalformed<Histogram>(
  read: () => Histogram | null,
  onMalformed?: () => void,
): Histogram | null {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    onMalformed?.();
    return null;
  }
}

function syncsIn({ metrics }: Scrape): Bucket[] | undefined {
  return unlessMalformed(() => durationHistogram(metrics, WAL_FSYNC))?.buckets;
}

function quantileOf(histogram: UsedSeries | null, p: number): number | null {
  return histogram && Number(threeDigits(histogramQuantile(p, histogram.buckets)));
}

/** WAL syncs per second per member since startup, the same period that the latency histogram covers. */
function syncRateIn(scrapes: readonly Scrape[]): number | null {
  let [syncs, totalMs] = [0, 0];
  for (const scrape of scrapes) {
    const buckets = syncsIn(scrape);
    if (buckets === undefined || scrape.uptimeMs === null) continue;
    syncs += histogramCount(buckets);
    totalMs += scrape.uptimeMs;
  }
  return totalMs === 0 ? null : Number(threeDigits((1000 * syncs) / totalMs));
}

function leaderChangesOf(members: readonly MemberScrapes[]): EtcdEnvironment['leaderChanges'] {
  const counts = members.flatMap((member) => {
    const { first, last } = member;
    const latest = last ?? first;
    const sinceStartup = latest && leaderChangesIn(latest.metrics);
    if (sinceStartup === null || latest?.uptimeMs == null) return [];
    const before = first !== null && isOneProcess(member) ? leaderChangesIn(first.metrics) : null;
    const whileWatching = before === null ? null : sinceStartup - before;
    return [{ sinceStartup, uptimeMs: Math.round(latest.uptimeMs), whileWatching, isUp: last !== null }];
  });
  const [longest] = counts.sort((a, b) => Number(b.isUp) - Number(a.isUp) || b.uptimeMs - a.uptimeMs);
  if (longest === undefined) return null;
  const { sinceStartup, uptimeMs, whileWatching } = longest;
  return { sinceStartup, uptimeMs, whileWatching };
}

function isOneProcess({ first, last }: MemberScrapes): boolean {
  return first !== null && last !== null && startTimeMsIn(first.metrics) === startTimeMsIn(last.metrics);
}
