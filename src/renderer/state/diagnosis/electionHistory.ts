import { plainLine } from '../../../shared/basics/plainLine';
import type { WatchEntry } from '../../../shared/contract/watching';
import type { Findings } from '../../../shared/diagnosis/findings';
import { CAUSE_LABELS, incidentsOf } from '../../../shared/diagnosis/words';

/** Chart data on the elections found in log files or in a watch of a cluster. Times are Unix times in ms. */
export interface ElectionHistory {
  readonly fromMs: number;
  readonly toMs: number;
  readonly members: readonly string[];
  /** Won elections whose term and time are known, in term order. */
  readonly won: readonly { readonly atMs: number; readonly term: number; readonly leader: string }[];
  /** Message to show in place of the chart if `won` is empty. */
  readonly withoutTerms: string;
  /** Labelled markers for incidents or pauses, in chronological order. */
  readonly marks: readonly { readonly atMs: number; readonly label: string }[];
  /** Known durations of leaderless periods, ms, in ascending order. */
  readonly gapsMs: readonly number[];
  /** Number of the durations in `gapsMs` that are only lower bounds. */
  readonly lowerBounds: number;
  /** Number of incidents, excluding startup, whose leaderless duration is unknown. */
  readonly unknownGaps: number;
}

export function historyOfLogs({ span, members, elections }: Findings): ElectionHistory {
  const incidents = incidentsOf({ elections });
  // An election at startup has a duration only if it ended an outage.
  const gaps = elections.flatMap(({ leaderless }) => leaderless ?? []);
  const names = [...members.map(({ name }) => name), ...elections.map(({ leader }) => leader)];
  const lacks = elections.some(({ term }) => term !== null) ? 'timestamps' : 'terms';
  return {
    fromMs: span?.fromMs ?? 0,
    toMs: span?.toMs ?? 0,
    members: [...new Set(names.map(plainLine))],
    won: elections.flatMap(({ atMs, term, leader }) =>
      atMs === null || term === null || span === null ? [] : { atMs, term, leader: plainLine(leader) },
    ),
    withoutTerms:
      elections.length === 0 ? 'No leader was elected in these logs.' : `These logs have no ${lacks}.`,
    marks: incidents
      .flatMap(({ atMs, cause }) => (atMs === null ? [] : { atMs, label: CAUSE_LABELS[cause] }))
      .sort((a, b) => a.atMs - b.atMs),
    gapsMs: gaps.map(({ ms }) => ms).sort((a, b) => a - b),
    lowerBounds: gaps.filter(({ isLowerBound }) => isLowerBound).length,
    unknownGaps: incidents.filter(({ leaderless }) => leaderless === null).length,
  };
}

export function historyOfWatch(
  entries: readonly WatchEntry[],
  fromMs: number,
  toMs: number,
): ElectionHistory {
  const won = entries.flatMap(({ atMs, term, member }) =>
    term === null ? [] : { atMs, term, leader: member },
  );
  const hasLeader = entries.some(({ type }) => type === 'leads');
  return {
    fromMs,
    toMs,
    members: [...new Set(won.map(({ leader }) => leader))],
    won,
    withoutTerms: hasLeader ? 'The members’ metrics have no terms.' : 'No leader has been seen.',
    marks: entries
      .flatMap(({ type, atMs }) => (type === 'pause' ? { atMs, label: 'pause' } : []))
      .sort((a, b) => a.atMs - b.atMs),
    gapsMs: entries.flatMap(({ type, ms }) => (type === 'elected' ? (ms ?? []) : [])).sort((a, b) => a - b),
    lowerBounds: 0,
    unknownGaps: 0,
  };
}
