import { VERSION_COLUMN, type CsvTable, type CsvValue } from '../basics/csv';
import { nodeLetter } from '../basics/ids';
import { loadInFull } from '../cluster/load';
import type { ManualElection } from '../cluster/manualElection';
import { nodeTimeoutWords } from '../cluster/nodeTimeouts';
import type { WantedCluster } from '../cluster/wantedCluster';
import { distributionLabel, NO_DELAY } from '../delays/distribution';
import { placesLabel } from '../delays/placesText';
import { crashOf } from '../experiment/experiment';
import { settingsOf } from '../experiment/liveSettings';
import { winnersInCsv, winnersOf } from '../results/wins';
import { nonDefaults } from '../settings/describe';
import { SETTINGS } from '../settings/settings';
import type { RangeRow, Standing } from './rangeRows';

type Row = Readonly<Record<string, CsvValue>>;

/** The `best_measured` column. It is empty for a range that ties, and for one that is not part of the verdict. */
const IS_BEST: Readonly<Record<Standing, boolean | null>> = { best: true, tied: null, loses: false };

/** The place of the version, which `versionedCsv` fills in. Newer columns follow it, so that no released one moves. */
const VERSION: Row = { [VERSION_COLUMN]: null };

export function rangesTable(rows: readonly RangeRow[]): CsvTable {
  const hasRecommended = rows.some(({ isRecommended, measured }) => isRecommended && measured !== null);
  return tableOf(
    rows.flatMap((row) => {
      const { label, detail, isCurrent, isRecommended, isRunning, measured, standing } = row;
      if (measured === null) return [];
      const { of, parts, name, startedAt, experiment, summary } = measured;
      const { cluster, system } = experiment;
      const { splitVoteRate, downtimeMs, downtimeIntervals } = summary;
      return {
        // Replace en dashes, because a spreadsheet may not read the file as UTF-8.
        label: label.replaceAll('–', '-'),
        detail: [detail, isRunning && 'measuring'].filter(Boolean).join(', '),
        best_measured: standing === undefined ? null : IS_BEST[standing],
        recommended: hasRecommended ? isRecommended === true : null,
        current: isCurrent ?? null,
        timeout_width_ms: rounded(cluster.electionTimeoutMaxMs - cluster.electionTimeoutMinMs),
        trials: summary.trials,
        clean: summary.clean,
        capped: summary.capped,
        split: splitVoteRate.successes,
        split_vote_rate: splitVoteRate.value,
        split_vote_rate_low_95: splitVoteRate.low,
        split_vote_rate_high_95: splitVoteRate.high,
        downtime_p50_ms: rounded(downtimeMs.p50),
        downtime_p99_ms: rounded(downtimeMs.p99),
        downtime_p99_low_95_ms: rounded(downtimeIntervals?.p99.low ?? null),
        downtime_p99_high_95_ms: rounded(downtimeIntervals?.p99.high ?? null),
        ...settingsRow({ ...settingsOf(experiment), system }),
        crash_mode: crashOf(experiment),
        faults: nonDefaults(experiment, [SETTINGS.nodeTimeouts.path, SETTINGS.persist.path]).join(', '),
        run_id: 'runId' in of ? of.runId : null,
        sweep_id: 'runId' in of ? null : of.sweepId,
        cell: 'runId' in of ? null : of.cell,
        name,
        started_at: startedAt,
        pooled_runs: parts.map(({ id }) => id.replaceAll(/[% ]/g, encodeURIComponent)).join(' '),
        ...predictedRow(row),
        node_timeouts: nodeTimeoutsField(experiment.conditions),
        wins: winnersInCsv(winnersOf(experiment, summary)),
        persist: distributionLabel(experiment.environment.persist),
        ...VERSION,
        unstable: row.stability ? row.stability.risk === 'unstable' : (row.isUnstable ?? null),
      };
    }),
  );
}

function predictedRow({ forecast, stability }: RangeRow): Row {
  const { usual, badDay } = forecast ?? {};
  return {
    predicted_split_vote_rate: significant(usual?.splitVotes),
    predicted_downtime_p50_ms: rounded(usual?.p50DowntimeMs ?? null),
    predicted_downtime_p99_ms: rounded(usual?.p99DowntimeMs ?? null),
    bad_day_split_vote_rate: significant(badDay?.splitVotes),
    bad_day_downtime_p99_ms: rounded(badDay?.p99DowntimeMs ?? null),
    bad_day_spurious_per_day: significant(badDay?.spuriousPerDay),
    pause_survived_ms: rounded(stability?.survivesPauseMs ?? null),
    fragile: stability?.isFragile ?? null,
  };
}

export function manualTable(elections: readonly ManualElection[]): CsvTable {
  return tableOf(
    elections.map(({ at, cause, downtimeMs, leader, term, reachable, cluster, splitTerms }) => ({
      recovered_at: at,
      cause,
      downtime_ms: rounded(downtimeMs),
      new_leader: nodeLetter(leader),
      new_term: term,
      reachable,
      ...settingsRow(cluster),
      node_timeouts: nodeTimeoutsField(cluster),
      ...VERSION,
      split_terms: splitTerms,
      split_vote: splitTerms === null ? null : Number(splitTerms > 0),
      persist: distributionLabel(cluster.persist ?? NO_DELAY),
    })),
  );
}

function settingsRow(cluster: WantedCluster): Row {
  return {
    system: cluster.system ?? 'raft-lab',
    nodes: cluster.nodes,
    election_timeout_min_ms: cluster.electionTimeoutMinMs,
    election_timeout_max_ms: cluster.electionTimeoutMaxMs,
    heartbeat_ms: cluster.heartbeatMs,
    latency: distributionLabel(cluster.latency),
    places: cluster.places ? placesLabel(cluster.places) : null,
    loss: cluster.loss,
    pre_vote: cluster.preVote,
    check_quorum: cluster.checkQuorum,
    durability: cluster.durability,
    load: loadInFull(cluster),
  };
}

/** Formats ranges per node as `--node-timeout` takes them: `A=150-300 B=200-350`. */
function nodeTimeoutsField({ nodeTimeouts }: Pick<WantedCluster, 'nodeTimeouts'>): string | null {
  return nodeTimeoutWords(nodeTimeouts ?? []).join(' ') || null;
}

const rounded = (ms: number | null): number | null => (ms === null ? null : Number(ms.toFixed(3)));

const significant = (value: number | undefined): number | null =>
  value === undefined ? null : Number(value.toPrecision(4));

function tableOf(rows: readonly Row[]): CsvTable {
  return { columns: Object.keys(rows[0] ?? {}), rows: rows.map((row) => Object.values(row)) };
}
