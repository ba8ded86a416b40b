import { FAILURE_NAMES, type FailureName } from '../cluster/failures';
import { whyNotFailureIn } from '../experiment/failureTrials';
import { cellExperiments } from './grid';
import type { Sweep } from './sweep';

/** This file decides which named failures a sweep has. */

/** Returns the failures on a sweep's axis, or null if no axis has only failures. */
export function variedFailures({ axes }: Pick<Sweep, 'axes'>): FailureName[] | null {
  const values = axes.find(({ parameter }) => parameter === 'failure')?.values ?? [];
  const names = values.flatMap((value) => FAILURE_NAMES.filter((name) => name === value));
  return names.length > 0 && names.length === values.length ? names : null;
}

/** Returns a sentence on why no cell of a sweep can have a failure, or null if one can. */
export function whyInNoCell(name: FailureName, sweep: Sweep): string | null {
  const reasons = cellExperiments(sweep).flatMap((cell) =>
    cell === null ? [] : [whyNotFailureIn(name, cell)],
  );
  return reasons.includes(null) ? null : (reasons.at(-1) ?? null);
}

function possibleFailures(sweep: Sweep): FailureName[] {
  return FAILURE_NAMES.filter((name) => whyInNoCell(name, sweep) === null);
}

/** Takes those failures out of a sweep over all of them that none of its cells can have. */
export function withPossibleFailures(sweep: Sweep): Sweep {
  const varied = variedFailures(sweep);
  if (varied?.length !== FAILURE_NAMES.length) return sweep;
  const values = varied.filter((name) => whyInNoCell(name, sweep) === null);
  if (values.length === 0) return sweep;
  return {
    ...sweep,
    axes: sweep.axes.map((axis) => (axis.parameter === 'failure' ? { ...axis, values } : axis)),
  };
}

/** Returns a sentence for each failure that a sweep over all possible ones lacks. */
export function leftOutFailures(sweep: Sweep): string[] {
  const varied = variedFailures(sweep);
  if (varied === null || possibleFailures(sweep).some((name) => !varied.includes(name))) return [];
  return FAILURE_NAMES.filter((name) => !varied.includes(name)).map(
    (name) => `Left out: ${whyInNoCell(name, sweep) ?? ''}`,
  );
}
