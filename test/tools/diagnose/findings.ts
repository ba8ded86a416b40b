import { remedyFor } from '../../../src/tools/diagnose/remedy/remedy';
import type { DiagnoseSettings, Diagnosis } from '../../../src/shared/diagnosis/diagnosis';
import type {
  Cause,
  Election,
  Findings,
  LoggedStall,
  OtherFile,
} from '../../../src/shared/diagnosis/findings';

export const START_MS = Date.UTC(2026, 0, 5, 8);
export const HOUR_MS = 3_600_000;

export function election(cause: Cause, changed: Partial<Election> = {}): Election {
  return {
    term: 3,
    leader: 'm2',
    atMs: START_MS + 20_000,
    previousLeader: 'm1',
    leaderless: cause === 'startup' ? null : { ms: 1400, isLowerBound: false },
    failedTermCount: 0,
    failedTerms: [],
    splitVotes: 0,
    cause,
    member: cause === 'startup' || cause === 'unknown' ? null : 'm1',
    stall: null,
    explanation: 'Explained.',
    candidates: [],
    wouldDecide: null,
    account: null,
    evidence: [],
    timeline: null,
    ...changed,
  };
}

export function stalled(
  ms: number,
  kind: LoggedStall['kind'] = 'disk',
  changed: Partial<Election> = {},
): Election {
  return election('leader-stall', {
    stall: { member: 'm1', atMs: null, ms, kind, wasLeader: true },
    ...changed,
  });
}

/** 40 seconds of three etcd members at their defaults, with the election at startup and these. */
export function findingsOf(incidents: readonly Election[], changed: Partial<Findings> = {}): Findings {
  const elections = [election('startup', { atMs: START_MS + 1000 }), ...incidents];
  return {
    system: 'etcd',
    version: '3.5.21',
    clusterSize: 3,
    members: ['m1', 'm2', 'm3'].map((name) => ({ name, hasLog: true })),
    files: [{ name: 'all.log', lines: 100, understood: 98 }],
    span: { fromMs: START_MS, toMs: START_MS + 40_000 },
    settings: { electionTimeoutMs: 1000, heartbeatMs: 100, preVote: true, evidence: [] },
    elections: elections.map((one, place) => ({ ...one, term: place + 2 })),
    unresolved: null,
    complaints: [],
    cutOff: [],
    unreachable: [],
    otherGroups: [],
    stalls: incidents.flatMap(({ stall }) => stall ?? []),
    notes: [],
    ...changed,
  };
}

export const lasting = (ms: number): Pick<Findings, 'span'> => ({
  span: { fromMs: START_MS, toMs: START_MS + ms },
});

export function diagnosisOf(
  findings: Findings,
  files: readonly OtherFile[] = [],
  given?: DiagnoseSettings,
): Diagnosis {
  return { ...findings, remedy: remedyFor(findings, files, given) };
}
