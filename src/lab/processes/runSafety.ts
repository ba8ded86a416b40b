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

/** Aggregates the safety check results of all clusters in a run, counting only checks made during the run. */
export class SafetyOfRun {
  readonly #running = new Set<() => RunSafety>();
  #ended: RunSafety = sumOf([]);

  /** Starts counting a cluster's safety checks. Call the returned function once it stops, to release its checker. */
  add({ safety }: { readonly safety: Checked }): () => void {
    const before = safety.report;
    const sinceThen = (): RunSafety => between(before, safety.report);
    this.#running.add(sinceThen);
    return () => {
      if (this.#running.delete(sinceThen)) this.#ended = sumOf([this.#ended, sinceThen()]);
    };
  }

  get result(): RunSafety {
    return sumOf([this.#ended, ...[...this.#running].map((sinceThen) => sinceThen())]);
  }
}

function between(before: SafetyReport, now: SafetyReport): RunSafety {
  return {
    checked: perProperty((property) => now.checked[property] - before.checked[property]),
    undecided: now.undecided - before.undecided,
    violations: violationsBetween(before, now),
  };
}

function sumOf(parts: readonly RunSafety[]): RunSafety {
  const sum = (of: (part: RunSafety) => number): number => parts.reduce((total, part) => total + of(part), 0);
  return {
    checked: perProperty((property) => sum(({ checked }) => checked[property])),
    undecided: sum(({ undecided }) => undecided),
    violations: parts.flatMap(({ violations }) => violations),
  };
}

function perProperty(count: (property: StandardProperty) => number): Record<StandardProperty, number> {
  const counts = SAFETY_PROPERTIES.map((property) => [property, count(property)]);
  return Object.fromEntries(counts) as Record<StandardProperty, number>;
}

/**
 * Returns the safety violations that occurred between two reports. If a property's new violations were not listed,
 * being duplicates or over the list's limit, its last listed violation represents them.
 */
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
