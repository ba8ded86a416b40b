import { inSeries, plural } from '../basics/format';
import {
  PROPERTIES,
  QUORUM_PROPERTIES,
  SAFETY_PROPERTIES,
  type QuorumProperty,
  type SafetyProperty,
  type StandardProperty,
  type Violation,
} from './violation';

/** What was checked, and what was found. */
export interface SafetyReport {
  /** How many events of its kind were checked for each property (`PROPERTIES` says which). Quorums: only with members. */
  readonly checked: Readonly<Record<StandardProperty, number> & Partial<Record<QuorumProperty, number>>>;
  /** Clients' operations that overlap too much: whether they are linearizable takes too long to tell. */
  readonly undecided: number;
  /** Properties that some events could neither confirm nor violate, because the trace lacks what would decide them. */
  readonly incomplete: readonly SafetyProperty[];
  /** Capped and append-only, in order of discovery. The first violation of each property is always listed. */
  readonly violations: readonly Violation[];
  /** Distinct violations, listed or not. */
  readonly violationCount: number;
  /** How often each violated property was found violated, including repetitions of one violation. */
  readonly occurrences: Readonly<Partial<Record<SafetyProperty, number>>>;
}

/** The same for a status line. */
export interface SafetyCounts extends Pick<SafetyReport, 'checked' | 'undecided'> {
  /** Distinct violations, listed or not. */
  readonly violations: number;
  /** The length of the report's list. */
  readonly listed: number;
}

export function countsOf({ checked, undecided, violations, violationCount }: SafetyReport): SafetyCounts {
  return { checked, undecided, violations: violationCount, listed: violations.length };
}

/** The same as a run keeps it. */
export interface RunSafety extends Pick<SafetyReport, 'checked' | 'undecided'> {
  /** `trace`: the events that show it, as `raft-lab check` reads them. */
  readonly violations: readonly {
    readonly property: StandardProperty;
    readonly text: string;
    readonly trace: string;
  }[];
}

/** What verdicts follow from. */
interface Findings extends Pick<SafetyReport, 'checked' | 'undecided'> {
  readonly incomplete?: SafetyReport['incomplete'];
  readonly violations: readonly Pick<Violation, 'property'>[];
}

/** `unchecked`: nothing has happened that could have violated it, or the trace lacks the events that would decide it. */
export type SafetyVerdict = 'holds' | 'violated' | 'tooLong' | 'unchecked';

export function verdictOf(
  { checked, undecided, incomplete = [], violations }: Findings,
  of: SafetyProperty,
): SafetyVerdict {
  if (violations.some(({ property }) => property === of)) return 'violated';
  if (of === 'linearizability' && undecided > 0) return 'tooLong';
  return (checked[of] ?? 0) > 0 && !incomplete.includes(of) ? 'holds' : 'unchecked';
}

export const VERDICT_WORDS: Readonly<Record<SafetyVerdict, string>> = {
  holds: 'holds',
  violated: 'violated',
  tooLong: 'undecided',
  unchecked: 'not checked',
};

export interface PropertyResult {
  readonly property: SafetyProperty;
  readonly verdict: SafetyVerdict;
  readonly checked: number;
}

/** Each property's result, in the order in which they are told. */
export function resultsOf(report: Findings): readonly PropertyResult[] {
  return [...SAFETY_PROPERTIES, ...QUORUM_PROPERTIES].flatMap((property) => {
    const checked = report.checked[property];
    return checked === undefined ? [] : [{ property, verdict: verdictOf(report, property), checked }];
  });
}

/** Those that people count: the others follow from them. */
const TOLD = [
  'electionSafety',
  'stateMachineSafety',
  'linearizability',
] as const satisfies readonly SafetyProperty[];

/** What was checked, in words: "12 elections, 3,040 entries that two applied and 80 answered commands". Null for nothing. */
export function checkedInWords(checked: SafetyReport['checked']): string | null {
  const parts = TOLD.filter((property) => checked[property] > 0).map((property) =>
    plural(checked[property], ...PROPERTIES[property].checked),
  );
  return parts.length === 0 ? null : inSeries(parts);
}

/** What came of a run's checks, as a sentence without its end. */
export function runSafetyInWords({ checked, undecided, violations }: RunSafety): string {
  const held = checkedInWords(checked);
  if (held === null && violations.length === 0) return 'nothing to check';
  const among = held === null ? '' : ` in ${held}`;
  const unknown =
    undecided === 0 ? '' : `; ${plural(undecided, 'more command')} would take too long to check`;
  if (violations.length === 0) return `no violations${among}${unknown}`;
  return `${plural(violations.length, 'violation')}${among}${unknown}: ${violations.map(({ text }) => text).join('; ')}`;
}
