import { plainLine } from '../../../shared/basics/plainLine';
import type { WatchEntry } from '../../../shared/contract/watching';
import type { Findings } from '../../../shared/diagnosis/findings';
import { CAUSE_LABELS, incidentsOf } from '../../../shared/diagnosis/words';

/** What the charts show of logs or of a watch. Times are ms since 1970. */
export interface ElectionHistory {
  readonly fromMs: number;
  readonly toMs: number;
  readonly members: readonly string[];
  /** Those with a term and a time, in order of terms. */
  readonly won: readonly { readonly atMs: number; readonly term: number; readonly leader: string }[];
  /** Why `won` is empty, if it is. */
  readonly withoutTerms: string;
  /** In order of time. */
  readonly marks: readonly { readonly atMs: number; readonly label: string }[];
  /** The known times without a leader, ascending. */
  readonly gapsMs: readonly number[];
  /** How many of them are lower bounds. */
  readonly lowerBounds: number;
  /** Elections that are not among them, apart from startup. */
  readonly unknownGaps: number;
}

export function historyOfLogs({ span, members, elections }: Findings): ElectionHistory {
  const incidents = incidentsOf({ elections });
  const gaps = incidents.flatMap(({ leaderless }) => leaderless ?? []);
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
    unknownGaps: incidents.length - gaps.length,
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
