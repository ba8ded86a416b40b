import type { NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { isAlike, type Pool } from '../../../shared/pools/pool';
import { isDegraded, rangeRows, standingIn, type RangeRow } from '../../../shared/pools/rangeRows';
import { faultsInWords, sameTimeouts, setupOf } from '../../../shared/pools/setup';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/advice';
import { poolAt, type Judgement } from './verdict';

export type TableRow = RangeRow & { readonly settings: ClusterSettings; readonly measured: Pool | null };

export interface TableContent {
  readonly current: ClusterSettings;
  /** The pools of the cluster's other settings, with or without faults, finished or running. */
  readonly pools: readonly Pool[];
  readonly isRunning: (pool: Pool | null) => boolean;
  readonly judgement: Pick<Judgement, 'compared' | 'verdict' | 'advised'>;
  /** The live cluster's voters, whose letters name the faults. */
  readonly voters: readonly NodeId[];
}

/**
 * Builds Live's table: a row for each pool, and for the current and the advised range. Rows with faults come last. A
 * running measurement stands in for the pool that it will join.
 */
export function tableRows({ current, pools, isRunning, judgement, voters }: TableContent): TableRow[] {
  const { compared, advised } = judgement;
  const running = pools.filter(isRunning);
  const joined = pools.filter((pool) => !isRunning(pool) && running.some((other) => isAlike(other, pool)));
  const shown = pools.filter((pool) => !joined.includes(pool));
  const healthy = shown.filter((pool) => !isDegraded(pool));
  const named = advised === null || sameTimeouts(advised, current) ? [current] : [current, advised];
  const unmeasured = named.filter((settings) => poolAt(settings, healthy) === undefined);
  const verdict = running.length === 0 ? judgement.verdict : null;

  const rows = rangeRows(shown, unmeasured).map((row): TableRow => {
    const { id, settings, measured: pool } = row;
    const faults = pool && faultsInWords(setupOf(pool.experiment), voters);
    const earlier = pool && joined.find((other) => isAlike(other, pool));
    const candidates = [...compared.filter((one) => shown.includes(one)), ...healthy];
    const standsForRange = pool === null || pool === poolAt(settings, candidates);
    return {
      ...row,
      detail: [faults, row.detail].filter(Boolean).join(', '),
      earlierTrials: earlier?.summary.trials,
      hasFaults: pool !== null && isDegraded(pool),
      isRunning: isRunning(pool),
      isCurrent: !faults && sameTimeouts(settings, current),
      isRecommended: standsForRange && advised !== null && sameTimeouts(settings, advised),
      standing: standingIn(verdict, id),
    };
  });
  return rows.sort((a, b) => Number(a.hasFaults) - Number(b.hasFaults));
}

/**
 * Picks the trials that the histogram draws beside the current range's: of the advised range, else of the current
 * range's last rival, else of the strongest other range.
 *
 * @param lastCompared the ranges of the latest measurement, if it is a comparison
 */
export function rivalPool(
  { current, pools, isRunning, judgement }: TableContent,
  lastCompared: readonly Timeouts[] | null,
): Pool | null {
  const { compared, verdict, advised } = judgement;
  const own = timeoutsOf(current);
  const among = [...pools.filter((pool) => isRunning(pool) && !isDegraded(pool)), ...compared];
  const wanted = [
    timeoutsOf(advised ?? current),
    ...(lastCompared?.some((one) => same(one, own)) ? lastCompared : []),
    ...(verdict?.best.map(({ timeouts }) => timeouts) ?? []),
    ...compared.map(({ experiment }) => timeoutsOf(experiment.cluster)),
  ];
  const [first = null] = wanted
    .filter((timeouts) => !same(timeouts, own))
    .flatMap((timeouts) => among.filter(({ experiment }) => same(timeoutsOf(experiment.cluster), timeouts)));
  return first;
}
