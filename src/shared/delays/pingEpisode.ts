import { z } from 'zod';
import { duration, plural } from '../basics/format';

/** Consecutive pings that were slow or lost. */
export const episodeSchema = z.object({
  pings: z.int().min(2),
  lost: z.int().min(0),
  /** The longest round trip among the slow pings, or 0 if all were lost. */
  slowestMs: z.number().min(0),
  /** The time from one ping to the next. */
  intervalMs: z.number().positive(),
  isIntervalAssumed: z.boolean(),
  /** Set if the program waits this long for a lost ping before it sends the next. */
  timeoutMs: z.number().positive().optional(),
  /** The gap that the episode can leave between heartbeats. */
  pauseMs: z.number().min(0),
});
export type Episode = z.infer<typeof episodeSchema>;

export interface Reply {
  /** The ping's position in its series. A gap between two replies is lost pings. */
  readonly number: number;
  readonly ms: number;
}

/** The replies of one host in one run, in the order in which the pings were sent. */
export interface PingSeries extends Pick<Episode, 'intervalMs' | 'isIntervalAssumed' | 'timeoutMs'> {
  readonly replies: readonly Reply[];
  /** Set if the interval is assumed although the summary has a total time. */
  readonly isTotalIgnored?: boolean;
}

/** The least excess over the usual round trip that counts as slow. Its doubles are tried too, to see past jitter. */
const SLOW_FROM_MS = 20;
/** A slow reply next to one with this many times its excess is noise beside an isolated spike. */
const SPIKE_RATIO = 10;
/** Pings in a row are an episode if independent delays and losses would give so many in fewer files than this. */
const BY_CHANCE = 0.002;

interface Row {
  readonly excessesMs: number[];
  lost: number;
  pauseMs: number;
}

/**
 * Returns the episode with the longest pause, or undefined if slow and lost pings come no closer together than by chance.
 *
 * The pause is not the episode's duration, because heartbeats that are all equally late still arrive at their usual
 * interval. It is the largest excess over the usual round trip, as if all of it arose at once in one direction. Replies
 * that drain a queue therefore count once. Pings lost in a row add one interval each.
 */
export function longestEpisode(all: readonly PingSeries[]): Episode | undefined {
  return longestOf(all.flatMap(episodesIn));
}

export function longestOf(episodes: readonly Episode[]): Episode | undefined {
  return episodes.reduce<Episode | undefined>(
    (longest, one) => (one.pauseMs > (longest?.pauseMs ?? 0) ? one : longest),
    undefined,
  );
}

/** Whether a row of so many bad pings is beyond chance, in a run with this many such rows and good pings. */
export function isEpisode(pings: number, rows: number, good: number): boolean {
  // How often a good ping is followed by a bad one, apart from the row in question.
  const chance = Math.min(1, (rows - 1) / good);
  return pings > 1 && rows * chance ** (pings - 1) <= BY_CHANCE;
}

/** Returns the episode of pings that were all lost, at the pace of a series. */
export function outageOf(pings: number, series: PingSeries): Episode {
  const pauseMs = Math.round(pings * (series.timeoutMs ?? series.intervalMs));
  return { pings, lost: pings, slowestMs: 0, ...paceOf(series), pauseMs };
}

function paceOf({ intervalMs, isIntervalAssumed, timeoutMs }: PingSeries) {
  return { intervalMs, isIntervalAssumed, ...(timeoutMs !== undefined && { timeoutMs }) };
}

function episodesIn(series: PingSeries): Episode[] {
  const { replies } = series;
  if (replies.length < 2) return [];
  const sortedMs = Float64Array.from(replies, ({ ms }) => ms).sort();
  // The lower quartile, since an excerpt may consist mostly of the episode.
  const usualMs = sortedMs[Math.floor((sortedMs.length - 1) / 4)] ?? 0;
  const episodes: Episode[] = [];
  for (let slowMs = SLOW_FROM_MS; ; slowMs *= 2) {
    const rows = rowsIn(series, usualMs, slowMs);
    const good = sortedMs.findLastIndex((ms) => ms <= usualMs + slowMs) + 1;
    for (const { excessesMs, lost, pauseMs } of rows) {
      const peakMs = excessesMs.reduce((a, b) => Math.max(a, b), 0);
      const pings = lost + excessesMs.filter((ms) => SPIKE_RATIO * ms >= peakMs).length;
      if (!isEpisode(pings, rows.length, good)) continue;
      const slowestMs = peakMs === 0 ? 0 : usualMs + peakMs;
      episodes.push({ pings, lost, slowestMs, ...paceOf(series), pauseMs: Math.round(pauseMs) });
    }
    if (good === sortedMs.length) return episodes;
  }
}

/** Groups the pings that were lost, or more than `slowMs` slower than usual, into unbroken rows. */
function rowsIn(
  { replies, intervalMs, timeoutMs = intervalMs }: PingSeries,
  usualMs: number,
  slowMs: number,
): Row[] {
  const rows: Row[] = [];
  let open: Row | undefined;
  for (const [at, { number, ms }] of replies.entries()) {
    const lost = number - (replies[at - 1]?.number ?? number - 1) - 1;
    const excessMs = ms > usualMs + slowMs ? ms - usualMs : 0;
    if (lost > 0 || excessMs > 0) {
      if (open === undefined) rows.push((open = { excessesMs: [], lost: 0, pauseMs: 0 }));
      // One lost ping is no sign of an outage, unless the next one was held up for longer than the interval.
      const outageMs = lost > 1 || excessMs > intervalMs ? lost * timeoutMs : 0;
      open.lost += lost;
      open.pauseMs = Math.max(open.pauseMs, outageMs + excessMs);
      if (excessMs > 0) open.excessesMs.push(excessMs);
    }
    if (excessMs === 0) open = undefined;
  }
  return rows;
}

/** Describes an episode, and what its pause assumes, in two sentences. */
export function episodeInWords({
  pings,
  lost,
  slowestMs,
  intervalMs,
  isIntervalAssumed,
  timeoutMs,
  pauseMs,
}: Episode): string {
  const slow = `slow (up to ${duration(slowestMs)})`;
  const what = lost === pings ? 'lost' : lost === 0 ? slow : `${slow} or lost`;
  const interval = `${isIntervalAssumed ? 'assuming' : 'with'} one ping every ${duration(intervalMs, 'rough')}`;
  const wait =
    lost > 0 && timeoutMs !== undefined
      ? ` and a wait of ${duration(timeoutMs, 'rough')} for each lost one`
      : '';
  const lastsMs = Math.max(pauseMs, (pings - lost) * intervalMs + lost * (timeoutMs ?? intervalMs));
  const assumptions = [
    ...(lost < pings ? ['the extra delay arises at once and in one direction'] : []),
    ...(lost > 0 ? ['nothing gets through while pings are lost'] : []),
  ];
  return `${plural(pings, 'ping')} in a row were ${what}: one episode of about ${duration(lastsMs, 'rough')}, ${interval}${wait}. It holds up heartbeats for about ${duration(pauseMs)}, if ${assumptions.join(', and ')}.`;
}
