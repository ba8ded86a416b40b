import { basename, dirname } from 'node:path';
import { versionedCsv } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { same } from '../../shared/basics/same';
import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS, KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { taskOf } from '../../shared/pools/method';
import { competes, contentKey, poolsOf, type Pool } from '../../shared/pools/pool';
import { comparablePools, judgedRange, rangeRows, standingIn } from '../../shared/pools/rangeRows';
import { cellResults, whereMeasured, type Result } from '../../shared/pools/result';
import { beyondSetup, hasFaults, setupOf } from '../../shared/pools/setup';
import { rangesTable } from '../../shared/pools/tables';
import { MAX_LOSS, type Timeouts } from '../../shared/predict/advice';
import { clusterQuestion } from '../../shared/predict/adviceInputs';
import { describeCluster } from '../../shared/predict/description';
import {
  bestMeasured,
  chosenRange,
  type JudgedRange,
  type RangesVerdict,
} from '../../shared/predict/measuredRanges';
import { METHOD_PATHS, nameResults } from '../../shared/results/naming';
import { damageInWords } from '../../shared/results/runs/comparison';
import { hasUnknownSettings, type PooledTrials } from '../../shared/results/runs/run';
import { SETTINGS } from '../../shared/settings/settings';
import { whyUnused } from '../../shared/settings/unused';
import { competingCells, preferredCells } from '../../shared/sweep/preferredCells';
import { forecastOf, risksIn, sampleForEachOf } from '../predict/forecast';
import { chooseRange } from '../predict/choice/recommendRange';
import type { SampleSize } from '../predict/failovers/sampleSize';
import { stabilityIn } from '../predict/choice/stability';
import { loadRun } from '../runs/library';
import { openRun, type OpenRun } from '../runs/openRun';
import { poolTrials } from '../runs/pool';
import { originOf, recordedHere } from '../runs/runFiles';
import { openCell } from '../sweep/exportCell';
import { loadSweep, sweepInfo } from '../sweep/library';

interface Source {
  readonly kind: 'run' | 'sweep';
  readonly folder: string;
}

interface Stored extends Result {
  /** The runs or sweeps folder that holds the result. */
  readonly parent: string;
  /** How a sweep over ranges judges this cell; null if the sweep leaves it out of its choice. */
  readonly inSweep?: JudgedRange | null;
  /** Whether that sweep recommends this cell. */
  readonly isPreferred?: boolean;
}

/**
 * Formats runs and sweeps as the Live screen's table of timeout ranges, in which equal results are pooled. Results with
 * other settings follow as groups of their own. No range is current.
 *
 * @throws LabError `bad-argument` if a source cannot be in the table, `bad-file`
 */
export async function rangesCsv(
  sources: readonly Source[],
  version: string,
): Promise<{ content: string; warnings: string[] }> {
  const here = originOf(recordedHere(version)).machine;
  const distinct = [...new Map(sources.map((source) => [source.folder, source])).values()];
  const read = await Promise.all(distinct.map((source) => readSource(source, here)));
  const results = read
    .flatMap((source) => source.results)
    .sort((a, b) => b.startedAt.localeCompare(a.startedAt));
  requireOneTable(results);
  const pools = await pooled(results);
  const size = sampleForEachOf(pools.length);
  // A row's own label and detail have its range, its heartbeat and its method.
  const { labels } = nameResults(pools, [
    SETTINGS.electionTimeout.path,
    SETTINGS.heartbeat.path,
    ...METHOD_PATHS,
  ]);
  const groups = pools
    .filter((pool) => pools.find((other) => competes(pool, other)) === pool)
    .map((first) => {
      const rivals = pools.filter((pool) => competes(first, pool));
      const judged = comparablePools(rivals).flatMap((pool) => judgedOf(pool, results, size) ?? []);
      const verdict = bestMeasured(judged);
      const chosen = verdict && recommendedRange(verdict, results);
      return rangeRows(rivals).map(({ measured, ...row }) => ({
        ...row,
        differences: measured ? (labels[pools.indexOf(measured)] ?? []) : [],
        measured,
        standing: standingIn(verdict, row.id),
        isRecommended: row.id === chosen?.id,
        stability: measured ? stabilityIn(measured.experiment) : undefined,
        forecast: measured ? forecastOf(measured.experiment, size) : undefined,
      }));
    });
  const { columns, rows } = rangesTable(groups.flat());
  return {
    content: versionedCsv([columns, ...rows], version),
    warnings: [
      ...read.flatMap(({ damage }) => damage),
      ...pools.flatMap(uncountedInWords),
      ...(groups.length > 1
        ? [
            `The rows form ${groups.length} groups that differ in more than their timeouts. best_measured applies within a group.`,
          ]
        : []),
    ],
  };
}

async function readSource(
  { kind, folder }: Source,
  here: string,
): Promise<{ results: Stored[]; damage: string[] }> {
  const [parent, id] = [dirname(folder), basename(folder)];
  const refusal = (why: string) =>
    new LabError('bad-argument', `${id} cannot be in a table of ranges: ${why}.`);
  if (kind === 'sweep') {
    const [info, { cells, machines }] = await Promise.all([sweepInfo(parent, id), loadSweep(parent, id)]);
    const results = cellResults(info, cells, whereMeasured(here, info.origin, machines));
    if (results.length === 0) throw refusal('it has no trials');
    const damage = info.damage === null ? [] : [`Sweep ${id} is damaged: ${info.damage}`];
    const competing = competingCells(info.sweep, cells).flat();
    const preferred = preferredCells(info.sweep, cells);
    const stored = results.map((result): Stored => {
      const inSweep = competing.find(({ cell }) => same(result.of, { sweepId: info.sweepId, cell })) ?? null;
      const isPreferred = preferred.some(({ cell }) => cell === inSweep?.cell);
      return { ...result, parent, isPreferred, ...(competing.length > 0 && { inSweep }) };
    });
    return { results: stored, damage };
  }
  const run = await loadRun(parent, id);
  const { name, startedAt, experiment, summary, origin } = run;
  if (summary.trials === 0) throw refusal('it has no trials');
  if (hasUnknownSettings(run)) throw refusal('some of its settings are unknown. Use compare instead');
  const result = { id, of: { runId: id }, name, startedAt, experiment, summary, parent };
  return { results: [{ ...result, ...whereMeasured(here, origin) }], damage: damageInWords([run]) };
}

/** Settles a tie as a sweep has, or else as Live does: in favour of the tied range that the prediction recommends. */
function recommendedRange(verdict: RangesVerdict, results: readonly Stored[]): JudgedRange | undefined {
  const chosen = chosenRange(
    verdict,
    results.flatMap(({ id, isPreferred }) => (isPreferred ? id : [])),
  );
  const result = results.find(({ id }) => id === chosen?.id);
  if (verdict.best.length === 1 || result === undefined || result.isPreferred === true) return chosen;
  const advised = advisedOnLive(result.experiment);
  return verdict.best.find(({ timeouts }) => same(timeouts, advised)) ?? chosen;
}

/** Returns Live's recommendation for an experiment's built-in nodes, or null if Live has none for such trials. */
function advisedOnLive(experiment: Experiment): Timeouts | null {
  const setup = setupOf(experiment);
  const { settings, system } = setup;
  const isOnLive =
    experiment.engine === 'processes' && !hasFaults(setup) && beyondSetup(experiment).length === 0;
  if (!isOnLive || system !== undefined || hasNodeTimeouts(settings) || settings.loss > MAX_LOSS) return null;
  const { minMs, maxMs, heartbeatMs } = chooseRange(clusterQuestion(describeCluster(settings))).recommended;
  return { minMs, maxMs, heartbeatMs };
}

/** Returns a pool as a contestant. A sweep's cell takes part as in that sweep, so that both name the same range. */
function judgedOf(pool: Pool, results: readonly Stored[], size: SampleSize): JudgedRange | null {
  const { inSweep } = results.find(({ id }) => id === pool.id) ?? {};
  return inSweep === null || whyUnused('electionTimeout', [pool.experiment]) !== null
    ? null
    : judgedRange(pool, inSweep ?? risksIn(pool.experiment, size));
}

/** Requires results to have distinct ids and the same task, whose trials involve an election. */
function requireOneTable(results: readonly Result[]): void {
  const [first] = results;
  const ids = new Set<string>();
  for (const { id, experiment } of results) {
    if (ids.has(id))
      throw new LabError('bad-argument', `Two folders have the id ${id}. Rename or omit one of them.`);
    ids.add(id);
    if (!KIND_TRAITS[experiment.kind].elects) {
      const many = KIND_WORDS[experiment.kind].trial[1];
      throw new LabError(
        'bad-argument',
        `${id} cannot be in a table of ranges: ${many} do not force an election.`,
      );
    }
    if (first !== undefined && !same(taskOf(experiment), taskOf(first.experiment))) {
      throw new LabError(
        'bad-argument',
        `A table of ranges needs one kind of trial, crash mode and outage, but ${first.id} and ${id} differ. Report them separately.`,
      );
    }
  }
}

function uncountedInWords({ ids, parts, supersededIds }: Pool): string[] {
  return ids
    .filter((id) => !parts.some((part) => part.id === id))
    .map((id) =>
      supersededIds.includes(id)
        ? `${id} is not counted: an older version may have measured it wrongly, and it has been repeated.`
        : `${id} is not counted: it repeats the settings and seed of another result.`,
    );
}

async function pooled(results: readonly Stored[]): Promise<Pool[]> {
  const read = new Map<string, PooledTrials>();
  for (const { independent } of poolsOf(results, [], read)) {
    if (independent.length === 1) continue;
    const parts = results.filter((result) => independent.includes(result));
    read.set(contentKey(independent), await poolTrials(await Promise.all(parts.map(open))));
  }
  return poolsOf(results, [], read);
}

function open({ parent, of }: Stored): Promise<OpenRun> {
  return 'runId' in of ? openRun(parent, of.runId) : openCell(parent, of);
}
