import { multiplesOf, niceStep } from '../../../shared/basics/histogram';
import { MEASURED_SHOWN_MS } from '../../state/cluster/section';
import type { Episode } from './scene';

/** An episode with its place on the time axis, px. */
export interface Piece extends Episode {
  readonly left: number;
  readonly right: number;
  /** Returns the position of a lab time, limited to the piece. */
  readonly x: (atMs: number) => number;
}

const SHORTEST_MS = 10_000;
/** Least share of the axis for measured clusters, whose elections follow each other too closely for the live scale. */
const MEASURED_SHARE = 0.27;
const GAP_PX = { measurement: 9, cluster: 3 };
const TICK_EVERY_PX = 110;

/** Lays the episodes out between `left` and `right`. Time between episodes takes no room. */
export function piecesOf(episodes: readonly Episode[], left: number, right: number): readonly Piece[] {
  const lengthOf = (some: readonly Episode[]) =>
    some.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  const missingMs = Math.max(0, SHORTEST_MS - lengthOf(episodes));
  const padded = episodes.map((episode, i) =>
    i === 0 && !isMeasured(episode) ? { ...episode, fromMs: episode.fromMs - missingMs } : episode,
  );
  const liveMs = lengthOf(padded.filter((episode) => !isMeasured(episode)));
  const measured = padded.filter(isMeasured);
  // The zoom is that of a complete measured stretch, so that a measurement widens gradually as it begins.
  const zoom = Math.max(
    1,
    (liveMs * MEASURED_SHARE) / (1 - MEASURED_SHARE) / Math.max(MEASURED_SHOWN_MS, lengthOf(measured)),
  );
  const gaps = padded.map((episode, i) => gapBetween(padded[i - 1], episode));
  const roomPx = right - left - gaps.reduce((sum, gap) => sum + gap, 0);
  const pxPerMs = roomPx / Math.max(1, liveMs + zoom * lengthOf(measured));
  let next = left;
  return padded.map((episode, i) => {
    const { fromMs, toMs } = episode;
    const scale = pxPerMs * (isMeasured(episode) ? zoom : 1);
    const start = next + (gaps[i] ?? 0);
    const x = (atMs: number) => start + (Math.min(toMs, Math.max(fromMs, atMs)) - fromMs) * scale;
    next = x(toMs);
    return { ...episode, left: start, right: next, x };
  });
}

export function isMeasured({ section }: Episode): boolean {
  return section.measured !== null;
}

function gapBetween(before: Episode | undefined, episode: Episode): number {
  if (before === undefined) return 0;
  return isMeasured(before) && isMeasured(episode) ? GAP_PX.cluster : GAP_PX.measurement;
}

/** Returns the round times before `nowMs` that fall into a piece, newest first. */
export function timeTicks({ fromMs, toMs, left, right }: Piece, nowMs: number): readonly number[] {
  if (right <= left) return [];
  const stepMs = niceStep(((toMs - fromMs) / (right - left)) * TICK_EVERY_PX);
  return multiplesOf(stepMs, nowMs - toMs, nowMs - fromMs).map((agoMs) => nowMs - agoMs);
}

/** Returns the piece and the lab time at a position, or null between and outside the pieces. */
export function momentAt(
  pieces: readonly Piece[],
  px: number,
): { readonly piece: Piece; readonly atMs: number } | null {
  const piece = pieces.find(({ left, right }) => px >= left && px <= right && right > left);
  if (piece === undefined) return null;
  const { fromMs, toMs, left, right } = piece;
  return { piece, atMs: fromMs + ((px - left) / (right - left)) * (toMs - fromMs) };
}

/** Formats a relative time in seconds as "−23.4 s", "−30 s" or "now". */
export function secondsAgo(seconds: number): string {
  return seconds === 0 ? 'now' : `−${Number(Math.abs(seconds).toFixed(1))} s`;
}
