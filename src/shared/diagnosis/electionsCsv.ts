import { versionedCsv, type CsvTable, type CsvValue } from '../basics/csv';
import { plainLine } from '../basics/plainLine';
import type { Diagnosis } from './diagnosis';
import type { Election } from './findings';

const COLUMNS: Readonly<Record<string, (election: Election, isPrevented: boolean | null) => CsvValue>> = {
  term: ({ term }) => term,
  time: ({ atMs }) => (atMs === null ? null : new Date(atMs).toISOString()),
  leader: ({ leader }) => leader,
  previous_leader: ({ previousLeader }) => previousLeader,
  cause: ({ cause }) => cause,
  member: ({ member }) => member,
  leaderless_ms: ({ leaderless }) => leaderless?.ms ?? null,
  leaderless_is_lower_bound: ({ leaderless }) => leaderless?.isLowerBound ?? null,
  failed_terms: ({ failedTermCount }) => failedTermCount,
  split_votes: ({ splitVotes }) => splitVotes,
  stall_ms: ({ stall }) => stall?.ms ?? null,
  stall_kind: ({ stall }) => stall?.kind ?? null,
  prevented_by_advice: (_, isPrevented) => isPrevented,
  explanation: ({ explanation }) => explanation,
  candidates: ({ candidates }) => candidates.join(' '),
  would_decide: ({ wouldDecide }) => wouldDecide,
  evidence: ({ evidence }) => evidence.map(({ file, line, text }) => `${file}:${line}: ${text}`).join(' | '),
};

export function electionsTable({ elections, remedy: { change } }: Diagnosis): CsvTable {
  const prevented = new Set(change?.prevented);
  const rows = elections.map((election, place) =>
    Object.values(COLUMNS).map((read) => {
      const value = read(election, change && prevented.has(place));
      return typeof value === 'string' ? plainLine(value) : value;
    }),
  );
  return { columns: Object.keys(COLUMNS), rows };
}

export function electionsCsv(diagnosis: Diagnosis, version: string): string {
  const { columns, rows } = electionsTable(diagnosis);
  return versionedCsv([columns, ...rows], version);
}
