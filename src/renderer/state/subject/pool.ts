import { wilson } from '../../../shared/basics/proportion';
import type { PooledTrials } from '../../../shared/results/runs/run';
import { canonical } from '../../basics/same';
import { beyondSetup, setupKey, setupOf } from '../cluster/setup';
import { methodOf, taskOf } from '../measurement/options';
import type { Result } from './result';

/**
 * All results with the same settings and method, as one sample. `summary` covers every part; the other fields
 * are those of the first.
 */
export interface Pool extends Result {
  /** The running one first, then the largest. */
  readonly parts: readonly Result[];
  /** Also of results that are not counted, because they repeat a part's seed. */
  readonly ids: readonly string[];
  /** Null for a single part, and until the lab has read the trials. Until then `summary` has the first part's downtime. */
  readonly spread: PooledTrials['spread'] | null;
}

/** Changes whenever the pool's trials change. */
export const contentKey = ({ parts }: Pick<Pool, 'parts'>): string =>
  parts.map(({ id, summary }) => `${id}:${summary.trials}`).join();

/**
 * @param results newest first, which is also the order of the pools
 * @param runningId the result that is being measured
 * @param read by `contentKey`
 */
export function poolsOf(
  results: readonly Result[],
  runningId: string | undefined,
  read: ReadonlyMap<string, PooledTrials | null>,
): Pool[] {
  const groups = new Map<string, Result[]>();
  for (const result of results) groups.set(groupOf(result), [...(groups.get(groupOf(result)) ?? []), result]);
  const rank = ({ id, summary }: Result) => (id === runningId ? Number.MAX_SAFE_INTEGER : summary.trials);
  return [...groups.values()].flatMap((group) => {
    // Runs with one seed draw the same timeouts, so they are not independent samples.
    const parts = group
      .toSorted((a, b) => rank(b) - rank(a))
      .filter((one, at, all) => all.findIndex((other) => seedOf(other) === seedOf(one)) === at);
    const [first] = parts;
    if (first === undefined) return [];
    const pool = { ...first, parts, ids: group.map(({ id }) => id), spread: null };
    if (parts.length === 1) return [pool];
    return [{ ...pool, ...(read.get(contentKey(pool)) ?? { summary: addedUp(first, parts) }) }];
  });
}

function groupOf({ id, experiment }: Result): string {
  if (beyondSetup(experiment).length > 0) return id;
  return canonical([setupKey(setupOf(experiment)), taskOf(experiment), methodOf(experiment)]);
}

/** A cell's seed derives from the sweep's seed and the cell's number. */
const seedOf = ({ of, experiment }: Result): string => `${experiment.seed}/${'cell' in of ? of.cell : ''}`;

function addedUp(first: Result, parts: readonly Result[]): Result['summary'] {
  const sum = (of: (summary: Result['summary']) => number) =>
    parts.reduce((total, { summary }) => total + of(summary), 0);
  return {
    ...first.summary,
    trials: sum(({ trials }) => trials),
    clean: sum(({ clean }) => clean),
    capped: sum(({ capped }) => capped),
    splitVoteRate: wilson(
      sum(({ splitVoteRate }) => splitVoteRate.successes),
      sum(({ splitVoteRate }) => splitVoteRate.n),
    ),
  };
}
