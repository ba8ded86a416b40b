import type { CsvTable } from '../basics/csv';
import { withSettingColumns } from '../settings/columns';
import { STATISTICS } from './figure16';
import type { Figure16Comparison, ThesisWanComparison } from './reference';
import { figure16Source, thesisWanSource } from './experiments';

/** This file exports comparisons with published results as CSV, one row per published value and its reproduction. */

const FIGURE_16_COLUMNS = [
  'engine',
  'election_timeout_min_ms',
  'election_timeout_max_ms',
  'statistic',
  'published_trials',
  'published_ms',
  'our_trials',
  'our_clean_trials',
  'our_ms',
  'relative_difference',
];

export function figure16Csv(comparisons: readonly Figure16Comparison[]): CsvTable {
  const rows = comparisons.flatMap(({ line, engine, trials, clean, ours }) =>
    STATISTICS.map((statistic) => {
      const publishedMs = line.published[statistic];
      const oursMs = ours[statistic];
      return [
        engine,
        line.minMs,
        line.maxMs,
        statistic,
        line.trials,
        publishedMs,
        trials,
        clean?.trials ?? trials,
        rounded(oursMs, 3),
        rounded(oursMs / publishedMs - 1, 6),
      ];
    }),
  );
  const tested = comparisons.map(figure16Source).flatMap((source) => STATISTICS.map(() => source));
  return withSettingColumns({ columns: FIGURE_16_COLUMNS, rows }, tested);
}

const THESIS_WAN_COLUMNS = [
  'failed_servers',
  'statistic',
  'published_ms',
  'elections',
  'simulated_ms',
  'simulated_low_ms',
  'simulated_high_ms',
  'relative_difference',
];

export function thesisWanCsv(comparisons: readonly ThesisWanComparison[]): CsvTable {
  const rows = comparisons.map(({ failed, publishedMeanMs, elections, simulated, meanDifference }) => [
    failed,
    'mean',
    publishedMeanMs,
    elections,
    rounded(simulated.mean, 3),
    rounded(simulated.low, 3),
    rounded(simulated.high, 3),
    rounded(meanDifference, 6),
  ]);
  return withSettingColumns({ columns: THESIS_WAN_COLUMNS, rows }, comparisons.map(thesisWanSource));
}

function rounded(value: number, digits: number): number {
  return Number(value.toFixed(digits));
}
