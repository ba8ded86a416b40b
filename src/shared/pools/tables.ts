import { VERSION_COLUMN, type CsvTable, type CsvValue } from '../basics/csv';
import { nodeLetter } from '../basics/ids';
import { same } from '../basics/same';
import { loadInFull } from '../cluster/load';
import type { ManualElection } from '../cluster/manualElection';
import { USUAL_GOALS, type Goals } from '../predict/goals';
import { knownStart } from '../results/runs/run';
import { winnersInCsv, winnersOf } from '../results/wins';
import { SETTING_COLUMNS, settingFields, withSettingColumns, type Tested } from '../settings/columns';
import { rowName, type RangeRow, type Standing } from './rangeRows';
import { NO_FAULTS, testedByPrediction, testedOnLive, type Setup } from './setup';

type Row = Readonly<Record<string, CsvValue>>;

/** The `best_measured` column. It is empty for a range that ties, and for one that is not part of the verdict. */
const IS_BEST: Readonly<Record<Standing, boolean | null>> = { best: true, tied: null, loses: false };

/** The place of the version, which `versionedCsv` fills in. Newer columns follow it, so that no released one moves. */
const VERSION: Row = { [VERSION_COLUMN]: null };

/** The columns before and after the predicted figures, in a table without trials. */
const BEFORE_FIGURES = ['label', 'source', 'recommended', 'current'];
const AFTER_FIGURES = [
  ...['unstable', 'system', 'nodes'],
  ...['election_timeout_min_ms', 'election_timeout_max_ms', 'heartbeat_ms', 'node_timeouts', 'latency'],
  ...['loss', 'pre_vote', 'check_quorum', 'persist', 'load', 'writes_per_second', 'stall', 'stalls_per_day'],
  ...['transport', 'blocking_writes', VERSION_COLUMN],
];

/**
 * Builds the table of designs. One that has only predicted rows leaves out the columns that trials would fill.
 *
 * @param goals the goals behind the verdict, which get columns unless they are the usual ones
 * @param setup the cluster of the rows that are only predicted. Without it, they are left out.
 * @throws Error with a message for the user if no row has figures
 */
export function rangesTable(rows: readonly RangeRow[], goals = USUAL_GOALS, setup?: Setup): CsvTable {
  const known = rows.flatMap((row) => {
    const { measured, settings, forecast } = row;
    const tested =
      measured ?? (setup && settings && forecast?.usual && testedByPrediction({ ...setup, settings }));
    return tested ? { row, tested } : [];
  });
  if (known.length === 0) throw new Error('Nothing is measured or predicted for these settings.');
  const hasRecommended = known.some(({ row }) => row.isRecommended);
  const ofGoals = (row: RangeRow): Row => (same(goals, USUAL_GOALS) ? {} : goalColumns(row, goals));
  const table = tableOf(
    known.map(({ row, tested }) => {
      const fields = { ...designColumns(row, tested, hasRecommended), ...ofGoals(row) };
      return { fields, tested };
    }),
  );
  const whole = {
    columns: [...table.columns, 'source', 'doubt'],
    rows: known.map(({ row: { measured, doubt = null } }, at) => [
      ...(table.rows[at] ?? []),
      measured === null ? 'predicted' : 'measured',
      doubt && inAscii(doubt),
    ]),
  };
  if (known.some(({ row }) => row.measured !== null)) return whole;
  const figures = known.flatMap(({ row }) => Object.keys({ ...predictedRow(row), ...ofGoals(row) }));
  return withColumns(whole, [...new Set([...BEFORE_FIGURES, ...figures, ...AFTER_FIGURES])]);
}

function withColumns({ columns, rows }: CsvTable, names: readonly string[]): CsvTable {
  return { columns: names, rows: rows.map((row) => names.map((name) => row[columns.indexOf(name)] ?? null)) };
}

/** Replaces en dashes and apostrophes, because a spreadsheet may not read the file as UTF-8. */
const inAscii = (words: string): string => words.replaceAll('–', '-').replaceAll('’', "'");

function designColumns(row: RangeRow, tested: Tested, hasRecommended: boolean): Row {
  const { detail, isCurrent, isRecommended, isRunning, measured, standing } = row;
  const { of, parts = [], name = null, summary } = measured ?? {};
  const { cluster } = tested.experiment;
  const { splitVoteRate, downtimeMs, downtimeIntervals } = summary ?? {};
  return {
    label: inAscii(rowName(row)),
    detail: [detail, isRunning && 'measuring', measured === null && 'predicted'].filter(Boolean).join(', '),
    best_measured: standing === undefined ? null : IS_BEST[standing],
    recommended: hasRecommended ? isRecommended === true : null,
    current: isCurrent ?? null,
    timeout_width_ms: rounded(cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs),
    trials: summary?.trials ?? null,
    clean: summary?.clean ?? null,
    capped: summary?.capped ?? null,
    split: splitVoteRate?.successes ?? null,
    split_vote_rate: splitVoteRate?.value ?? null,
    split_vote_rate_low_95: splitVoteRate?.low ?? null,
    split_vote_rate_high_95: splitVoteRate?.high ?? null,
    downtime_p50_ms: rounded(downtimeMs?.p50),
    downtime_p99_ms: rounded(downtimeMs?.p99),
    downtime_p99_low_95_ms: rounded(downtimeIntervals?.p99.low),
    downtime_p99_high_95_ms: rounded(downtimeIntervals?.p99.high),
    ...leadingSettings(tested),
    ...settingsNamed(tested, 'crash_mode', 'faults'),
    run_id: of && 'runId' in of ? of.runId : null,
    sweep_id: of && 'sweepId' in of ? of.sweepId : null,
    cell: of && 'cell' in of ? of.cell : null,
    name,
    started_at: measured && knownStart({ imported: null, ...measured }),
    pooled_runs: parts.map(({ id }) => id.replaceAll(/[% ]/g, encodeURIComponent)).join(' '),
    ...predictedRow(row),
    ...settingsNamed(tested, 'node_timeouts'),
    wins: summary ? winnersInCsv(winnersOf(tested.experiment, summary)) : null,
    ...settingsNamed(tested, 'persist'),
    ...VERSION,
    unstable: row.stability ? row.stability.risk === 'unstable' : (row.isUnstable ?? null),
  };
}

function goalColumns({ meetsGoals, forecast }: RangeRow, goals: Goals): Row {
  return {
    goal_downtime_p99_ms: goals.p99DowntimeMs,
    goal_split_vote_rate: goals.splitVotes,
    goal_spurious_per_day: goals.spuriousPerDay,
    goal_heartbeats_per_second: goals.heartbeatsPerSecond,
    predicted_goal_downtime_p99_ms: rounded(forecast?.forGoal?.p99Ms ?? null),
    all_goals_met: meetsGoals ?? null,
  };
}

function predictedRow({ forecast, stability }: RangeRow): Row {
  const { usual, badDay } = forecast ?? {};
  return {
    predicted_split_vote_rate: significant(usual?.splitVotes),
    predicted_downtime_p50_ms: rounded(usual?.p50DowntimeMs),
    predicted_downtime_p99_ms: rounded(usual?.p99DowntimeMs),
    bad_day_split_vote_rate: significant(badDay?.splitVotes),
    bad_day_downtime_p99_ms: rounded(badDay?.p99DowntimeMs ?? null),
    bad_day_spurious_per_day: significant(badDay?.spuriousPerDay),
    pause_survived_ms: rounded(stability?.survivesPauseMs ?? null),
    fragile: stability?.isFragile ?? null,
  };
}

export function manualTable(elections: readonly ManualElection[]): CsvTable {
  return tableOf(
    elections.map(({ at, cause, downtimeMs, leader, term, reachable, cluster, splitTerms }) => {
      const { system, ...settings } = cluster;
      const tested = testedOnLive({ settings, system, own: NO_FAULTS });
      const fields = {
        recovered_at: at,
        cause,
        downtime_ms: rounded(downtimeMs),
        new_leader: nodeLetter(leader),
        new_term: term,
        reachable,
        ...leadingSettings(tested),
        ...settingsNamed(tested, 'node_timeouts'),
        ...VERSION,
        split_terms: splitTerms,
        split_vote: splitTerms === null ? null : Number(splitTerms > 0),
        ...settingsNamed(tested, 'persist'),
      };
      return { fields, tested };
    }),
  );
}

/** Returns setting columns that have a released place among the results. All others are appended. */
function settingsNamed(tested: Tested, ...names: readonly string[]): Row {
  const columns = names.flatMap((name) => SETTING_COLUMNS.filter((column) => column.name === name));
  const fields = settingFields(columns, tested);
  return Object.fromEntries(columns.map(({ name }, at) => [name, fields[at] ?? null]));
}

function leadingSettings(tested: Tested): Row {
  return {
    ...settingsNamed(tested, 'system', 'nodes', 'election_timeout_min_ms', 'election_timeout_max_ms'),
    ...settingsNamed(
      tested,
      'heartbeat_ms',
      'latency',
      'places',
      'loss',
      'pre_vote',
      'check_quorum',
      'durability',
    ),
    load: loadInFull(tested.experiment.cluster),
  };
}

const rounded = (ms: number | null = null): number | null => (ms === null ? null : Number(ms.toFixed(3)));

const significant = (value: number | undefined): number | null =>
  value === undefined ? null : Number(value.toPrecision(4));

function tableOf(rows: readonly { readonly fields: Row; readonly tested: Tested }[]): CsvTable {
  return withSettingColumns(
    { columns: Object.keys(rows[0]?.fields ?? {}), rows: rows.map(({ fields }) => Object.values(fields)) },
    rows.map(({ tested }) => tested),
  );
}
