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

export interface SafetyReport {
  /** Events checked per property; `PROPERTIES` names the unit. Quorum properties appear only with known members. */
  readonly checked: Readonly<Record<StandardProperty, number> & Partial<Record<QuorumProperty, number>>>;
  /** Number of client operations whose linearizability is undecided, because too many overlap to search in time. */
  readonly undecided: number;
  /** Properties that could not be fully checked, because the trace lacks events needed to decide them. */
  readonly incomplete: readonly SafetyProperty[];
  /** The violations in order of discovery. The list is append-only and capped, but always has each property's first. */
  readonly violations: readonly Violation[];
  /** Number of distinct violations, including those beyond the cap of the `violations` list. */
  readonly violationCount: number;
  /** Number of times each property was found violated, including repeats of the same violation. */
  readonly occurrences: Readonly<Partial<Record<SafetyProperty, number>>>;
}

export interface SafetyCounts extends Pick<SafetyReport, 'checked' | 'undecided'> {
  /** Number of distinct violations, including those beyond the cap of the report's list. */
  readonly violations: number;
  /** Number of violations listed in the full `SafetyReport`. */
  readonly listed: number;
}

export function countsOf({ checked, undecided, violations, violationCount }: SafetyReport): SafetyCounts {
  return { checked, undecided, violations: violationCount, listed: violations.length };
}

export interface RunSafety extends Pick<SafetyReport, 'checked' | 'undecided'> {
  /** The violations found. Each `trace` holds the events that demonstrate one, in the format of `raft-lab check`. */
  readonly violations: readonly {
    readonly property: StandardProperty;
    readonly text: string;
    readonly trace: string;
  }[];
}

interface Findings extends Pick<SafetyReport, 'checked' | 'undecided'> {
  readonly incomplete?: SafetyReport['incomplete'];
  readonly violations: readonly Pick<Violation, 'property'>[];
}

/**
 * The verdict on one safety property. `tooLong`: linearizability is undecided. `unchecked`: no event could have
 * violated the property, or the trace lacks the events needed to decide it.
 */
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

/** Returns each safety property's verdict and count, in display order. */
export function resultsOf(report: Findings): readonly PropertyResult[] {
  return [...SAFETY_PROPERTIES, ...QUORUM_PROPERTIES].flatMap((property) => {
    const checked = report.checked[property];
    return checked === undefined ? [] : [{ property, verdict: verdictOf(report, property), checked }];
  });
}

/** The properties whose counts appear in summaries. The counts of the other properties would be redundant. */
const TOLD = [
  'electionSafety',
  'stateMachineSafety',
  'linearizability',
] as const satisfies readonly SafetyProperty[];

/** Summarizes the main counts of checks, such as "12 elections and 80 completed commands". Null if those are all 0. */
export function checkedInWords(checked: SafetyReport['checked']): string | null {
  const parts = TOLD.filter((property) => checked[property] > 0).map((property) =>
    plural(checked[property], ...PROPERTIES[property].checked),
  );
  return parts.length === 0 ? null : inSeries(parts);
}

/** Summarizes the outcome of a run's safety checks, as a phrase without a final period. */
export function runSafetyInWords({ checked, undecided, violations }: RunSafety): string {
  const held = checkedInWords(checked);
  if (held === null && violations.length === 0) return 'nothing to check';
  const among = held === null ? '' : ` in ${held}`;
  const unknown =
    undecided === 0 ? '' : `; ${plural(undecided, 'more command')} would take too long to check`;
  if (violations.length === 0) return `no violations${among}${unknown}`;
  return `${plural(violations.length, 'violation')}${among}${unknown}: ${violations.map(({ text }) => text).join('; ')}`;
}

/** States a run's first safety violation, as the sentence that must open its result. Null if there was none. */
export function violationInWords(safety: Pick<RunSafety, 'violations'> | undefined): string | null {
  const [first, ...others] = safety?.violations ?? [];
  if (first === undefined) return null;
  const more = others.length === 0 ? '' : ` (and ${plural(others.length, 'more violation')})`;
  return `Safety violated: ${first.text}${more}.`;
}
