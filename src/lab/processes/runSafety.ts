import { plural } from '../../shared/basics/format';
import { asTrace } from '../../shared/safety/traceFormat';
import type { RunSafety, SafetyReport } from '../../shared/safety/safetyReport';
import {
  PROPERTIES,
  SAFETY_PROPERTIES,
  type StandardProperty,
  type Violation,
} from '../../shared/safety/violation';

interface Checked {
  readonly report: SafetyReport;
}

/** What is checked of the clusters of a run while they take part in it. */
export class SafetyOfRun {
  readonly #clusters: { readonly safety: Checked; readonly before: SafetyReport }[] = [];

  /** Counts from now on. */
  add({ safety }: { readonly safety: Checked }): void {
    this.#clusters.push({ safety, before: safety.report });
  }

  get result(): RunSafety {
    const parts = this.#clusters.map(({ safety, before }) => ({ before, now: safety.report }));
    const sum = (of: (report: SafetyReport) => number): number =>
      parts.reduce((total, { before, now }) => total + of(now) - of(before), 0);
    const checked = Object.fromEntries(
      SAFETY_PROPERTIES.map((property) => [property, sum((report) => report.checked[property])]),
    ) as Record<StandardProperty, number>;
    return {
      checked,
      undecided: sum(({ undecided }) => undecided),
      violations: parts.flatMap(({ before, now }) => violationsBetween(before, now)),
    };
  }
}

/** A property whose new violations are all repetitions, or beyond the list's cap, is shown by its last listed one. */
function violationsBetween(before: SafetyReport, now: SafetyReport): RunSafety['violations'] {
  const listed = now.violations.slice(before.violations.length);
  return SAFETY_PROPERTIES.flatMap((property) => {
    const isOfIt = (violation: Violation): boolean => violation.property === property;
    const own = listed.filter(isOfIt);
    if (own.length > 0) return own.map(({ text, events }) => ({ property, text, trace: asTrace(events) }));
    const times = (now.occurrences[property] ?? 0) - (before.occurrences[property] ?? 0);
    const earlier = before.violations.findLast(isOfIt);
    if (times === 0 || earlier === undefined) return [];
    const text = `${PROPERTIES[property].name} was violated ${plural(times, 'more time')} (before this run: ${earlier.text})`;
    return [{ property, text, trace: asTrace(earlier.events) }];
  });
}
