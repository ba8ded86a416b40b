import type { ClusterSettings } from '../../../shared/cluster/settings';
import { hasDesign, sameDesign } from '../../../shared/pools/design';
import { differencesBeside } from '../../../shared/pools/designNames';
import { isAlike, type Pool } from '../../../shared/pools/pool';
import { marksIn, rangeRows, type RangeRow } from '../../../shared/pools/rangeRows';
import { meetsGoals } from '../../../shared/predict/measuredGoals';
import { poolOf, type Judgement } from './verdict';

export type TableRow = RangeRow & { readonly settings: ClusterSettings; readonly measured: Pool | null };

export interface TableContent {
  readonly current: ClusterSettings;
  /** The pools of all designs without faults, finished or running, newest first. */
  readonly pools: readonly Pool[];
  readonly isRunning: (pool: Pool | null) => boolean;
  /** The offered changes, each with a sentence on its gain and its cost. */
  readonly offers: readonly { readonly settings: ClusterSettings; readonly words: string }[];
  readonly judgement: Pick<Judgement, 'compared' | 'judged' | 'verdict' | 'advised'>;
}

/** The number of rows that the table shows without scrolling. */
export const ROWS_IN_VIEW = 4;

const isRowOf = ({ measured, settings }: TableRow, design: ClusterSettings): boolean =>
  measured === null ? sameDesign(settings, design) : hasDesign(measured, design);

/**
 * Builds Live's table: a row for each pool, and for the current, the advised and each offered design. A running
 * measurement stands in for the pool that it will join.
 */
export function tableRows({ current, pools, isRunning, offers, judgement }: TableContent): TableRow[] {
  const { compared, advised } = judgement;
  const running = pools.filter(isRunning);
  const joined = pools.filter((pool) => !isRunning(pool) && running.some((other) => isAlike(other, pool)));
  const shown = pools.filter((pool) => !joined.includes(pool));
  const named = [current, advised ?? current, ...offers.map(({ settings }) => settings)];
  const unmeasured = named.filter(
    (design, at) =>
      named.findIndex((other) => sameDesign(other, design)) === at && poolOf(design, shown) === undefined,
  );
  const verdict = running.length === 0 ? judgement.verdict : null;
  const advisedPool = poolOf(advised, [...compared.filter((one) => shown.includes(one)), ...shown]) ?? null;
  const rows = rangeRows(shown, unmeasured);
  const brief = differencesBeside(
    current,
    rows.map(({ settings, measured }) => ({ settings, experiment: measured?.experiment })),
  );

  return rows.map((row, at): TableRow => {
    const { id, measured: pool } = row;
    const judged = judgement.judged.find((design) => design.id === id);
    const earlier = pool && joined.find((other) => isAlike(other, pool));
    return {
      ...row,
      ...marksIn(verdict, id),
      doubt: isRunning(pool) ? undefined : row.doubt,
      briefDifferences: brief[at] ?? [],
      earlierTrials: earlier?.summary.trials,
      isRunning: isRunning(pool),
      isCurrent: isRowOf(row, current),
      isRecommended:
        !verdict?.doubts.length && advised !== null && pool === advisedPool && isRowOf(row, advised),
      offer: offers.find(({ settings }) => isRowOf(row, settings))?.words,
      meetsGoals: judged && !judged.doubt ? meetsGoals(judged) : undefined,
    };
  });
}

/**
 * Orders rows by their claim to be in view: the current and the advised design, those of the latest comparison, the
 * offers, and then the most recently measured.
 *
 * @param pools newest first
 * @param lastCompared the designs of the latest measurement, if it is a comparison
 */
export function byPrecedence(
  rows: readonly TableRow[],
  pools: readonly Pool[],
  lastCompared: readonly ClusterSettings[] | null,
): TableRow[] {
  const compared = rows.filter((row) => lastCompared?.some((design) => isRowOf(row, design)));
  const rowOf = new Map(rows.map((row) => [row.id, row]));
  return [
    ...new Set([
      ...rows.filter(({ isCurrent }) => isCurrent),
      ...rows.filter(({ isRecommended }) => isRecommended),
      // The user has left a comparison behind once the current design is none of its own.
      ...(compared.some(({ isCurrent }) => isCurrent) ? compared : []),
      ...rows.filter(({ offer }) => offer !== undefined),
      ...pools.flatMap(({ id }) => rowOf.get(id) ?? []),
    ]),
  ];
}
