import { createHash } from 'node:crypto';
import { LabError, messageOf } from '../../shared/basics/errors';
import { splitVoteOf } from '../../shared/results/trialColumns';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { COMPACT_VALUES } from './compactColumns';
import { readTrials } from './readTrials';

/** The trials of one source that other sources have too. */
interface Repeats<Source> {
  /** Numbers of the trials that count for another source instead. */
  readonly repeated: ReadonlySet<number>;
  /** Whether all trials of the source count for others. */
  readonly isCopy: boolean;
  /** The source with the most trials among those of the same origin. */
  readonly longest: Source;
}

/**
 * Finds the trials that several CSV files share. A trial is repeated if files of one origin have it with the same number
 * and values, and it counts for the longest of them, or else the first. Reads only the files whose origin is shared.
 *
 * @param sources `origin` is equal for files that may have begun as one run. `isCompact` marks the import of a compact CSV.
 * @returns an entry for each source that has trials, and the origin of a longer or earlier one
 * @throws LabError `bad-file`
 */
export async function repeatsAmong<
  Source extends { readonly path: string; readonly origin: string; readonly isCompact?: boolean },
>(sources: readonly Source[]): Promise<Map<Source, Repeats<Source>>> {
  const found = new Map<Source, Repeats<Source>>();
  for (const group of Map.groupBy(sources, ({ origin }) => origin).values()) {
    if (group.length === 1) continue;
    const read: { readonly source: Source; readonly trials: Map<string, number> }[] = [];
    const valuesOf = group.some(({ isCompact }) => isCompact) ? compactValuesOf : allValuesOf;
    for (const source of group) read.push({ source, trials: await numbersByHash(source.path, valuesOf) });
    const [first, ...others] = read.sort((a, b) => b.trials.size - a.trials.size);
    if (first === undefined) continue;
    const counted = first.trials;
    for (const { source, trials } of others) {
      const repeated = new Set<number>();
      for (const [hash, trial] of trials) {
        if (counted.has(hash)) repeated.add(trial);
        else counted.set(hash, trial);
      }
      const isCopy = repeated.size === trials.size;
      if (trials.size > 0) found.set(source, { repeated, isCopy, longest: first.source });
    }
  }
  return found;
}

async function numbersByHash(
  path: string,
  valuesOf: (trial: StoredTrial) => unknown[],
): Promise<Map<string, number>> {
  const numbers = new Map<string, number>();
  try {
    for await (const trials of readTrials(path))
      for (const trial of trials) numbers.set(hashOf(valuesOf(trial)), trial.trial);
  } catch (error) {
    throw new LabError('bad-file', `${path}: ${messageOf(error)}`, { cause: error });
  }
  return numbers;
}

/** Leaves out the run's id, which an import replaces. */
function allValuesOf(trial: StoredTrial): unknown[] {
  const values = Object.entries(trial).filter(
    ([field, value]) => field !== 'runId' && (value ?? null) !== null,
  );
  return values.sort(([a], [b]) => (a < b ? -1 : 1));
}

function compactValuesOf(trial: StoredTrial): unknown[] {
  return [trial.trial, splitVoteOf(trial), ...COMPACT_VALUES.map((field) => trial[field])];
}

function hashOf(values: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(values)).digest('base64');
}
