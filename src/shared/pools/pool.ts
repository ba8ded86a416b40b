import { cached } from '../basics/cache';
import { asRun } from '../experiment/chargedWrites';
import type { PooledTrials } from '../results/runs/run';
import { plural } from '../basics/format';
import { canonical } from '../basics/same';
import { KIND_TRAITS } from '../experiment/experimentKinds';
import { unusualStretchInWords } from '../experiment/stretching';
import { defaultCapMs } from '../experiment/trialCap';
import { beyondSetup, setupKey, setupOf } from './setup';
import { methodOf, taskOf } from './method';
import type { Result } from './result';
import { needsRepeat } from './superseded';

/**
 * Results with the same settings, method and machine, as one sample. `summary` covers exactly the trials of `parts`;
 * the other `Result` fields are those of the first part.
 */
export interface Pool extends Result {
  /**
   * The results that `summary` covers, most trials first. Holds just the first until the lab has loaded and combined
   * the trials of the `independent` results.
   */
  readonly parts: readonly Result[];
  /** The pool's results without the superseded ones, and without those that repeat the seed of a larger result. */
  readonly independent: readonly Result[];
  /** IDs of all results in the pool, including those left out of `summary`. */
  readonly ids: readonly string[];
  /** IDs of the results of older versions that a repeat has replaced. */
  readonly supersededIds: readonly string[];
  /** Downtime distribution of the pooled trials, or null if the pool has a single part. */
  readonly spread: PooledTrials['spread'] | null;
}

/** Returns a cache key that changes whenever the results or their trial counts change. */
export const contentKey = (results: readonly Result[]): string =>
  results.map(({ id, summary }) => `${id}:${summary.trials}`).join();

/**
 * Groups results with equal settings, method and machine into pools.
 *
 * @param results newest first, which is also the order of the pools
 * @param runningIds the results that are being measured, which are not pooled until they end
 * @param read pooled trials that the lab has loaded, by `contentKey`
 */
export function poolsOf(
  results: readonly Result[],
  runningIds: readonly string[],
  read: ReadonlyMap<string, PooledTrials | null>,
): Pool[] {
  const groups = Map.groupBy(results, (result) =>
    runningIds.includes(result.id) ? result.id : groupOf(result),
  );
  return [...groups.values()].flatMap((group) => {
    const superseded = group.every(needsRepeat) ? [] : group.filter(needsRepeat);
    // Count each seed once: runs with the same seed draw the same timeouts, so they are not independent samples.
    const independent = group
      .filter((one) => !superseded.includes(one))
      .sort((a, b) => b.summary.trials - a.summary.trials)
      .filter((one, at, all) => all.findIndex((other) => seedOf(other) === seedOf(one)) === at);
    const [first] = independent;
    if (first === undefined) return [];
    const pool = {
      ...first,
      parts: [first],
      independent,
      ids: group.map(({ id }) => id),
      supersededIds: superseded.map(({ id }) => id),
      olderRuns: group.reduce((sum, { olderRuns = 0 }) => sum + olderRuns, 0),
      spread: null,
    };
    const together = read.get(contentKey(independent));
    return [together ? { ...pool, ...together, parts: independent } : pool];
  });
}

/** Whether new trials would join those of a pool, instead of superseding them. */
export function canContinue({ independent }: Pool): boolean {
  return !independent.some(needsRepeat);
}

/** Says how many of a pool's runs are left out, with one phrase per reason. */
export function leftOutInWords({ ids, independent, supersededIds, olderRuns = 0 }: Pool): string[] {
  const repeats = ids.length - independent.length - supersededIds.length;
  return [
    repeats > 0 && `${plural(repeats, 'run')} with a repeated seed not counted`,
    supersededIds.length > 0 && `${plural(supersededIds.length, 'run')} of an older version not counted`,
    olderRuns > 0 && `${plural(olderRuns, 'older run')} not counted`,
  ].filter((words) => words !== false);
}

const ways = new WeakMap<Result, string>();

export function wayOf(result: Result): string {
  return cached(ways, result, wayInWords);
}

function wayInWords(result: Result): string {
  const { experiment, elsewhere, systemVersion } = result;
  const unusual = [...beyondSetup(experiment), ...capThatMatters(result)];
  if (experiment.engine === 'simulation') return ['simulated', ...unusual].join(', ');
  const where = elsewhere && `on ${elsewhere}`;
  return [methodOf(experiment), unusualStretchInWords(experiment), ...unusual, systemVersion, where]
    .filter(Boolean)
    .join(', ');
}

/**
 * Names a result's time cap if the default cap would have given other trials. A capped trial ranks above all others,
 * which is true only among trials with the same cap.
 */
function capThatMatters({ experiment, summary }: Result): string[] {
  const usualMs = defaultCapMs(experiment);
  if (experiment.trialCapMs === usualMs || KIND_TRAITS[experiment.kind].observes) return [];
  const matters = summary.capped > 0 || (summary.downtimeMs.max ?? 0) > usualMs;
  return matters ? [`time cap ${experiment.trialCapMs} ms`] : [];
}

export const isAlike = (a: Result, b: Result): boolean => groupOf(a) === groupOf(b);

function groupOf(result: Result): string {
  const { id, experiment } = result;
  if (beyondSetup(experiment).length > 0) return id;
  return canonical([setupKey(setupOf(asRun(experiment))), taskOf(experiment), wayOf(result)]);
}

/** Returns a key for a result's effective seed. A sweep cell's seed derives from the sweep's seed and its number. */
const seedOf = ({ of, experiment }: Result): string => `${experiment.seed}/${'cell' in of ? of.cell : ''}`;
