import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { LabEvent } from '../../../shared/cluster/labEvent';
import type { Band, IsBrief } from './bands';
import type { Series } from './series';
import type { SplitVotes } from '../../../shared/cluster/splitVotes';

export interface Failover extends LabEvent {
  /** When every reachable follower had heard from the new leader, which ends the downtime. Undefined until then. */
  readonly recoveredMs?: number;
}

/** The parts of a cluster's history that explain its outages. */
export interface OutageSource {
  readonly toMs: number;
  readonly cluster: ClusterSnapshot;
  readonly marks: readonly LabEvent[];
  readonly failovers: readonly Failover[];
  readonly splitVotes: SplitVotes;
  readonly series: { readonly slowdown: Series };
}

/** The point from which outages are looked for. */
export interface OutageStart {
  readonly fromMs: number;
  /** See `Outage.ledFromMs`. */
  readonly ledFromMs: number;
  /** What precedes `fromMs`: a leader, the cluster's start, or history that is not known. */
  readonly after: 'leader' | 'start' | 'unknown';
}

/** A period in which no leader could reach a majority, or a series of such periods between brief leaders. */
export interface Outage {
  readonly fromMs: number;
  readonly toMs: number;
  /** The end of the previous outage, or else the start of the known history. */
  readonly ledFromMs: number;
  /** Number of periods, and their total length. */
  readonly periods: number;
  readonly leaderlessMs: number;
  /** The start of the last period. */
  readonly lastFromMs: number;
  /** The fault that preceded the outage, `start` for a cluster's first election, or null if there was neither. */
  readonly cause: LabEvent | 'start' | null;
  readonly splitVotes: number;
  /** Whether the window missed some facts, so that the counts may be too low. */
  readonly isIncomplete: boolean;
  /** The leader that ended the outage, or null if it lasted until the end of its section. */
  readonly winner: Pick<Band, 'node' | 'term'> | null;
  /** The downtime, as the Downtime chart counts it. Null if the lab did not time the outage, or until recovery. */
  readonly downtime: { readonly fromMs: number; readonly toMs: number } | null;
  /** Whether the outage began before the known history. */
  readonly isLowerBound: boolean;
  readonly isSlowed: boolean;
}

/** Longest time from a fault to the outage that it is taken to cause, at full speed, ms. */
const CAUSE_WITHIN_MS = 1000;
/** Time by which a snapshot may show the effect of a fault before the fault's own timestamp, ms. */
const EARLY_MS = 50;

/** Number of outages between brief leaders from which they become one. */
const MANY_OUTAGES = 3;
/** Longest series of outages that becomes one, ms. A series leaves the plot as a whole. */
const LONGEST_SERIES_MS = 20_000;

/** Returns the outages from `start` on, oldest first. @param bands the bands of all nodes, not condensed */
export function outagesOf(section: OutageSource, bands: readonly Band[], start: OutageStart): Outage[] {
  const reigns = bands
    .flatMap((band) => (band.role === 'leader' ? untilFault(band, section) : []))
    .sort((a, b) => a.fromMs - b.fromMs);
  const outages: Outage[] = [];
  let { fromMs } = start;
  for (const winner of [...reigns, null]) {
    const toMs = winner?.fromMs ?? section.toMs;
    if (toMs > fromMs) {
      const slowdown = section.series.slowdown.at(fromMs) ?? 1;
      const after = fromMs === start.fromMs ? start.after : 'leader';
      const ledFromMs = outages.at(-1)?.toMs ?? start.ledFromMs;
      const sinceMs = Math.max(
        fromMs - CAUSE_WITHIN_MS * slowdown,
        after === 'leader' ? ledFromMs : -Infinity,
      );
      const faults = section.marks.filter(({ kind, atMs }) => kind === 'fault' && atMs >= sinceMs);
      const fault =
        faults.findLast(({ atMs }) => atMs <= fromMs) ?? faults.find(({ atMs }) => atMs <= fromMs + EARLY_MS);
      outages.push({
        fromMs,
        toMs,
        ledFromMs,
        periods: 1,
        lastFromMs: fromMs,
        leaderlessMs: toMs - fromMs,
        cause: after === 'start' ? after : (fault ?? null),
        splitVotes: section.splitVotes.count(
          { fromMs: ledFromMs, toMs },
          winner?.term ?? highestTerm(section),
        ),
        isIncomplete: section.splitVotes.hasMissed({ fromMs, toMs }),
        winner,
        downtime: winner && downtimeOf(winner, fromMs, section),
        isLowerBound: after === 'unknown',
        isSlowed: slowdown > 1,
      });
    }
    fromMs = Math.max(fromMs, winner?.toMs ?? toMs);
  }
  return outages;
}

/** Ends a reign at the fault from which the event log times the next election, so that both give one duration. */
function untilFault(reign: Band, { failovers }: OutageSource): Band[] {
  const next = failovers.find(
    ({ atMs, failover }) => atMs > reign.fromMs && (failover?.term ?? 0) > reign.term,
  );
  const toMs = Math.min(reign.toMs, next?.failover?.faultMs ?? Infinity);
  return toMs < reign.fromMs ? [] : [{ ...reign, toMs }];
}

function downtimeOf({ node, term }: Band, fromMs: number, { failovers }: OutageSource): Outage['downtime'] {
  const { failover, recoveredMs } =
    failovers.find(
      (one) => one.atMs >= fromMs && one.failover?.leader === node && one.failover.term === term,
    ) ?? {};
  if (failover === undefined || recoveredMs === undefined) return null;
  // A downtime that is timed from a later fault covers only part of the outage.
  return Math.abs(failover.faultMs - fromMs) > EARLY_MS
    ? null
    : { fromMs: failover.faultMs, toMs: recoveredMs };
}

function highestTerm({ cluster }: OutageSource): number {
  return Math.max(...cluster.nodes.map(({ currentTerm }) => currentTerm));
}

/** Replaces each series of brief outages between brief leaders by one outage. Some may be condensed already. */
export function condensedOutages(outages: readonly Outage[], isBrief: IsBrief): Outage[] {
  const isFleeting = ({ fromMs, toMs, periods, cause }: Outage): boolean =>
    periods > 1 || (cause === null && isBrief(fromMs, toMs));
  const series: Outage[][] = [];
  for (const outage of outages) {
    const open = series.at(-1) ?? [];
    const [first, last] = [open[0], open.at(-1)];
    const continues =
      first !== undefined &&
      last !== undefined &&
      isFleeting(last) &&
      isFleeting(outage) &&
      isBrief(last.toMs, outage.fromMs) &&
      outage.toMs - first.fromMs <= LONGEST_SERIES_MS;
    if (continues) open.push(outage);
    else series.push([outage]);
  }
  return series.flatMap((all) => {
    const sum = all.reduce(added);
    return sum.periods < MANY_OUTAGES ? all : sum;
  });
}

function added(sum: Outage, next: Outage): Outage {
  return {
    ...sum,
    toMs: next.toMs,
    winner: next.winner,
    lastFromMs: next.lastFromMs,
    downtime: null,
    periods: sum.periods + next.periods,
    leaderlessMs: sum.leaderlessMs + next.leaderlessMs,
    splitVotes: sum.splitVotes + next.splitVotes,
    isIncomplete: sum.isIncomplete || next.isIncomplete,
  };
}
