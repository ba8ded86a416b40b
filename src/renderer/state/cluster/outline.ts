import type { NodeId } from '../../../shared/basics/ids';
import { bandsOf, condensedLane, type Band, type IsBrief } from './bands';
import type { LaneLog } from './laneLog';
import { condensedOutages, outagesOf, type Outage, type OutageSource, type OutageStart } from './outages';

/**
 * This file turns a cluster's history into the bands and outages of its plot. A busy past is settled: it is condensed
 * once, so that a redraw reads only the changes since.
 */

/** Number of changes in one lane from which they are settled. */
const MOST_CHANGES = 40;
/** Age from which a change can be settled, because the other nodes' reports of that time have arrived, ms. */
const SETTLES_AFTER_MS = 600;
/** A second is about ten pixels of the plot. */
const BRIEF_MS = 1000;

interface History extends OutageSource {
  readonly fromMs: number;
  readonly nodes: ReadonlyMap<NodeId, { readonly lane: LaneLog }>;
  readonly settled: Settled | null;
}

export interface Outline {
  readonly bands: readonly Band[];
  readonly outages: readonly Outage[];
}

/** The outline until `untilMs`, without an outage that lasts beyond it. */
export interface Settled extends Outline {
  readonly untilMs: number;
  readonly next: OutageStart;
}

export function outlineOf(history: History): Outline {
  return withSettled(history, recentOf(history));
}

/** Returns the settled part of a history, extended if many changes have come since. */
export function settledPartOf(history: History): Settled | null {
  const untilMs = history.toMs - SETTLES_AFTER_MS;
  const isDue = [...history.nodes.values()].some(
    ({ lane }) => lane.changesIn(recentFromMs(history), untilMs) >= MOST_CHANGES,
  );
  if (!isDue) return history.settled;
  const { start, ...recent } = recentOf(history);
  const outages = recent.outages.filter(({ toMs }) => toMs <= untilMs);
  const bands = recent.bands
    .filter(({ fromMs }) => fromMs < untilMs)
    .map((band) => ({ ...band, toMs: Math.min(band.toMs, untilMs) }));
  const fromMs = Math.min(untilMs, recent.outages[outages.length]?.fromMs ?? Infinity);
  const ledFromMs = outages.at(-1)?.toMs ?? start.ledFromMs;
  const next: OutageStart = fromMs === start.fromMs ? start : { fromMs, ledFromMs, after: 'leader' };
  return { ...withSettled(history, { bands, outages }), untilMs, next };
}

function recentFromMs({ fromMs, settled }: History): number {
  return Math.max(fromMs, settled?.untilMs ?? fromMs);
}

/** Returns the bands and outages that are not settled, in full detail. */
function recentOf(history: History): Outline & { readonly start: OutageStart } {
  const lanes = [...history.nodes.values()].map(({ lane }) =>
    lane.spans(recentFromMs(history), history.toMs),
  );
  const bands = bandsOf(lanes).flat();
  const start = startOf(history, bands);
  return { bands, outages: outagesOf(history, bands, start), start };
}

function startOf({ settled, fromMs, toMs }: History, bands: readonly Band[]): OutageStart {
  if (settled !== null)
    return settled.next.fromMs >= fromMs ? settled.next : { fromMs, ledFromMs: fromMs, after: 'unknown' };
  const firstMs = bands.reduce((first, band) => Math.min(first, band.fromMs), toMs);
  const isNew = bands.some((band) => band.fromMs === firstMs && band.term === 0);
  return { fromMs: firstMs, ledFromMs: firstMs, after: isNew ? 'start' : 'unknown' };
}

function withSettled(history: History, recent: Outline): Outline {
  const { settled, marks, nodes } = history;
  const isKept = ({ toMs }: Band | Outage): boolean => toMs > history.fromMs;
  const isBrief: IsBrief = (fromMs, toMs) =>
    toMs - fromMs < BRIEF_MS &&
    !marks.some(({ kind, atMs }) => kind === 'fault' && atMs >= fromMs && atMs <= toMs);
  const bands = [...(settled?.bands.filter(isKept) ?? []), ...recent.bands];
  return {
    bands: [...nodes].flatMap(([id, { lane }]) =>
      condensedLane(
        bands.filter(({ node }) => node === id),
        isBrief,
      ).map((band) => {
        if (band.fromMs >= history.fromMs) return band;
        // A band that sums up many terms names only those that are still known.
        return { ...band, fromMs: history.fromMs, term: lane.termAt(history.fromMs) ?? band.term };
      }),
    ),
    outages: condensedOutages([...(settled?.outages.filter(isKept) ?? []), ...recent.outages], isBrief),
  };
}
