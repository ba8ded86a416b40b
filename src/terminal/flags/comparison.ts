import { basename } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import { comparisonRequestSchema, type ComparisonRequest } from '../../shared/results/runs/comparison';
import { onOff, text, describeDefault, type Flags, type Values } from '../commandLine/flag';
import { checked } from './checked';

export const COMPARISON_FLAGS = {
  baseline: describeDefault('the first run', text('<run>', 'Run to compare the others with')),
  clean: onOff('Exclude contaminated trials'),
} satisfies Flags;

/**
 * Builds a comparison request from the flags. `--baseline` names one of `runIds` by id or folder.
 *
 * @throws LabError `bad-argument`
 */
export function comparisonOf(
  runIds: readonly string[],
  { baseline, clean }: Values<typeof COMPARISON_FLAGS>,
): ComparisonRequest {
  requireSeveral(runIds);
  return checked(comparisonRequestSchema, {
    runIds,
    baseline: baseline === undefined ? runIds[0] : basename(baseline),
    trials: clean ? 'clean' : 'all',
  });
}

/** @throws LabError `bad-argument` if there are fewer than two runs */
export function requireSeveral(runs: readonly string[]): void {
  if (runs.length >= 2) return;
  throw new LabError('bad-argument', 'A comparison needs at least two runs, by folder or id.');
}
