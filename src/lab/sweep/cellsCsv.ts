import { columnOf, csvRows, VERSION_COLUMN, type CsvValue } from '../../shared/basics/csv';
import { crashOf, type Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import { distributionLabel, withDelayLabels } from '../../shared/delays/distribution';
import { SETTING_COLUMNS, type SettingColumn } from '../../shared/settings/columns';
import type { SweepCell } from '../../shared/sweep/sweepData';
import type { SweepAxis } from '../../shared/sweep/axis';
import { preferredCells } from '../../shared/sweep/preferredCells';
import { METRICS, metricOf, type Metric, type MetricId } from '../../shared/results/metrics';
import { placesLabel } from '../../shared/delays/placesText';
import { winnersInCsv, winnersOf } from '../../shared/results/wins';
import { REPEATED_COLUMNS, SWEEP_COLUMN } from '../runs/settingColumns';
import type { SweepFile } from './sweepFiles';

/** The first setting whose column follows the outcome of a failure, which must not move. */
const AFTER_FAILURE = SETTING_COLUMNS.findIndex(({ name }) => name === 'failure') + 1;

/** The data of one cell that its row in cells.csv is built from. */
export type CellRow = SweepCell & {
  readonly runId: string;
  readonly experiment: Experiment;
};

export type SweepOfCells = Pick<SweepFile, 'sweepId' | 'versions' | 'sweep'>;

type Columns = readonly (readonly [column: string, value: CsvValue])[];

/**
 * Formats cells.csv with one row per cell (long form, for pandas and R): axis values, settings and results. As in
 * trials.csv, unknown values are empty fields. A column that occurs twice keeps its first position and its last value.
 *
 * @param cells all cells of the sweep, in order
 */
export function formatCells(file: SweepOfCells, cells: readonly CellRow[]): string {
  const rows = rowsOfCells(file, cells);
  return formatRows([...(rows[0]?.keys() ?? [])], rows);
}

/** Returns the rows of cells.csv, each with its values by column. */
export function rowsOfCells(file: SweepOfCells, cells: readonly CellRow[]): ReadonlyMap<string, CsvValue>[] {
  const recommended = new Set(preferredCells(file.sweep, cells).map(({ cell }) => cell));
  return cells.map((cell) => rowOf(file, cell, recommended));
}

export function formatRows(
  header: readonly string[],
  rows: readonly ReadonlyMap<string, CsvValue>[],
): string {
  return csvRows([header, ...rows.map((row) => header.map((column) => inCsv(row.get(column) ?? null)))]);
}

function rowOf(
  file: SweepOfCells,
  cell: CellRow,
  recommended: ReadonlySet<number>,
): ReadonlyMap<string, CsvValue> {
  const row = new Map([...cellColumns(file.sweep.axes, cell), ...resultColumns(cell.summary)]);
  for (const [column, value] of trailingColumns(file, cell, recommended))
    if (!row.has(column)) row.set(column, value);
  return row;
}

function trailingColumns(
  { sweepId, versions }: SweepOfCells,
  { cell, experiment, summary }: CellRow,
  recommended: ReadonlySet<number>,
): Columns {
  const { places } = experiment.cluster;
  const valueOf = ({ name, of }: SettingColumn) => [name, of(experiment)] as const;
  return [
    ...REPEATED_COLUMNS.map(valueOf),
    ['places', places ? placesLabel(places) : null],
    ['crash_mode', crashOf(experiment)],
    ['added_delay_ms', summary.addedDelayMs ?? null],
    ...metricColumns(metricOf('replaced', METRICS), summary),
    ['wins', winnersInCsv(winnersOf(experiment, summary))],
    [VERSION_COLUMN, versions.raftLab],
    [SWEEP_COLUMN, sweepId],
    ['recommended', recommended.size === 0 ? null : recommended.has(cell)],
    ...SETTING_COLUMNS.slice(0, AFTER_FAILURE).map(valueOf),
    ['availability', summary.availability?.outcome ?? null],
    ...metricColumns(metricOf('withoutCommits', METRICS), summary),
    ...SETTING_COLUMNS.slice(AFTER_FAILURE).map(valueOf),
  ];
}

/** Rounds numbers to 12 significant digits to remove floating-point noise. */
function inCsv(value: CsvValue): CsvValue {
  return typeof value === 'number' ? Number(value.toPrecision(12)) : value;
}

/** Returns the leading columns of cells.csv. Add none here, as that would shift the result columns after them. */
function cellColumns(
  axes: readonly SweepAxis[],
  { cell, runId, state, values, experiment }: CellRow,
): Columns {
  const { cluster } = experiment;
  return [
    ['cell', cell],
    ['run_id', runId],
    ['state', state],
    ['kind', experiment.kind],
    ['engine', experiment.engine],
    ['seed', experiment.seed],
    ['nodes', cluster.nodes],
    ['election_timeout_min_ms', cluster.electionTimeoutMinMs],
    ['election_timeout_max_ms', cluster.electionTimeoutMaxMs],
    ['heartbeat_ms', cluster.heartbeatMs],
    ['latency', distributionLabel(cluster.latency)],
    ['loss', cluster.loss],
    ['pre_vote', cluster.preVote],
    ['check_quorum', cluster.checkQuorum],
    ['outage_ms', experiment.outageMs],
    ['observe_ms', experiment.observeMs],
    // Axes come after the settings, so that an axis overrides the setting column of the same name.
    ...axes.map(({ parameter }, axis) => [columnOf(parameter), withDelayLabels(values[axis] ?? '')] as const),
    ['client_load_per_second', cluster.clientLoadPerSecond],
  ];
}

function resultColumns(summary: RunSummary): Columns {
  const { failedTerms, termsUsed, downtimeMs, downtimeIntervals, cleanOnly, spurious } = summary;
  const metric = (id: MetricId): Columns => metricColumns(metricOf(id, METRICS), summary);
  return [
    ['trials', summary.trials],
    ['clean', summary.clean],
    ['capped', summary.capped],
    ...metric('split'),
    ...metric('firstSplit'),
    ['split_terms', failedTerms.split],
    ['preempted_terms', failedTerms.preempted],
    ['refused_terms', failedTerms.refused],
    ['no_quorum_terms', failedTerms.noQuorum],
    ['lost_terms', failedTerms.lost],
    ...metric('terms'),
    ['terms_used_max', termsUsed.max],
    ['downtime_min_ms', downtimeMs.min],
    // A quantile that falls among capped trials is unknown, but a bound of its confidence interval may be known.
    ...metric('p50'),
    ['downtime_p50_low_ms', downtimeIntervals.p50.low],
    ['downtime_p50_high_ms', downtimeIntervals.p50.high],
    ['downtime_p90_ms', downtimeMs.p90],
    ['downtime_p95_ms', downtimeMs.p95],
    ...metric('p99'),
    ['downtime_p99_low_ms', downtimeIntervals.p99.low],
    ['downtime_p99_high_ms', downtimeIntervals.p99.high],
    ['downtime_max_ms', downtimeMs.max],
    ...metric('mean'),
    ['clean_split_vote_rate', cleanOnly.splitVoteRate.value],
    ['clean_downtime_p50_ms', cleanOnly.downtimeMs.p50],
    ['clean_downtime_p99_ms', cleanOnly.downtimeMs.p99],
    ['spurious_elections', spurious?.elections ?? null],
    ...metric('spurious'),
    ['observed_ms', spurious?.observedMs ?? null],
    ...metric('calculatedSpurious'),
    // The other metrics follow, except those added after the trailing columns, which must not move.
    ...METRICS.flatMap(({ id }) => (id === 'replaced' || id === 'withoutCommits' ? [] : metric(id))),
  ];
}

function metricColumns({ columns: [value, low, high], read }: Metric, summary: RunSummary): Columns {
  const reading = read(summary);
  return [
    [value, reading?.value ?? null],
    ...(low === undefined ? [] : [[low, reading?.low ?? null] as const]),
    ...(high === undefined ? [] : [[high, reading?.high ?? null] as const]),
  ];
}
