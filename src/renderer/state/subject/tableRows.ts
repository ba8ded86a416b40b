import { same } from '../../../shared/basics/same';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { isAlike, type Pool } from '../../../shared/pools/pool';
import { rangeRows, standingIn, type RangeRow } from '../../../shared/pools/rangeRows';
import { sameTimeouts } from '../../../shared/pools/setup';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/advice';
import { poolAt, type Judgement } from './verdict';

export type TableRow = RangeRow & { readonly settings: ClusterSettings; readonly measured: Pool | null };

export interface TableContent {
  readonly current: ClusterSettings;
  /** The pools of the cluster's other settings, without faults, finished or running. */
  readonly pools: readonly Pool[];
  readonly isRunning: (pool: Pool | null) => boolean;
  readonly judgement: Pick<Judgement, 'compared' | 'verdict' | 'confirmedAgainst' | 'advised'>;
}

/**
 * Builds Live's table: a row for each pool, and for the current and the advised range. A running
 * measurement stands in for the pool that it will join.
 */
export function tableRows({ current, pools, isRunning, judgement }: TableContent): TableRow[] {
  const { compared, advised } = judgement;
  const running = pools.filter(isRunning);
  const joined = pools.filter((pool) => !isRunning(pool) && running.some((other) => isAlike(other, pool)));
  const shown = pools.filter((pool) => !joined.includes(pool));
  const named = advised === null || sameTimeouts(advised, current) ? [current] : [current, advised];
  const unmeasured = named.filter((settings) => poolAt(settings, shown) === undefined);
  const verdict = running.length === 0 ? judgement.verdict : null;

  return rangeRows(shown, unmeasured).map((row): TableRow => {
    const { id, settings, measured: pool } = row;
    const earlier = pool && joined.find((other) => isAlike(other, pool));
    const candidates = [...compared.filter((one) => shown.includes(one)), ...shown];
    const standsForRange = pool === null || pool === poolAt(settings, candidates);
    return {
      ...row,
      earlierTrials: earlier?.summary.trials,
      isRunning: isRunning(pool),
      isCurrent: sameTimeouts(settings, current),
      isRecommended: standsForRange && advised !== null && sameTimeouts(settings, advised),
      isConfirmed: judgement.confirmedAgainst !== undefined && id === verdict?.chosen.id,
      standing: standingIn(verdict, id),
    };
  });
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
  const among = [...pools.filter(isRunning), ...compared];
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
