import { basename, dirname } from 'node:path';
import { versionedCsv } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { canonical, same } from '../../shared/basics/same';
import { asRun } from '../../shared/experiment/chargedWrites';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS, KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { timingOf } from '../../shared/cluster/settings';
import { statementOf } from '../../shared/experiment/liveSettings';
import { designBeside, designOf, rivalsKey } from '../../shared/pools/design';
import { tableKey } from '../../shared/pools/designVerdict';
import type { JudgedDesign } from '../../shared/pools/hardwareWords';
import { taskOf } from '../../shared/pools/method';
import { contentKey, poolsOf, type Pool } from '../../shared/pools/pool';
import { comparablePools, judgedRange, marksIn, rangeRows } from '../../shared/pools/rangeRows';
import { cellResults, whereMeasured, type Result } from '../../shared/pools/result';
import { beyondSetup } from '../../shared/pools/setup';
import { rangesTable } from '../../shared/pools/tables';
import type { JudgedRange } from '../../shared/predict/measuredRanges';
import { METHOD_PATHS, nameResults } from '../../shared/results/naming';
import { damageInWords } from '../../shared/results/runs/comparison';
import { hasUnknownSettings, type PooledTrials } from '../../shared/results/runs/run';
import { SETTINGS } from '../../shared/settings/settings';
import { whyUnused } from '../../shared/settings/unused';
import { competingCells } from '../../shared/sweep/preferredCells';
import type { Verdict } from '../../shared/verdict/verdict';
import { storedVerdict } from '../compare/storedVerdict';
import { forecastOf, risksIn, sampleForEachOf } from '../predict/forecast';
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
  /** The result's experiment with the software in use: a run's own, or that of a sweep's base. */
  readonly current: Experiment;
}

/**
 * Formats runs and sweeps as the Live screen's table of timeout ranges, in which equal results are pooled. Results with
 * other hardware or conditions follow as groups of their own. As in `compare`, a group's first source stands for the
 * design in use.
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
  const given = read.flatMap((source) => source.results);
  const results = given.toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
  requireOneTable(results);
  const pools = await pooled(results);
  const size = sampleForEachOf(pools.length);
  // A row's own label and detail have its range, its heartbeat and its method.
  const { labels } = nameResults(pools, [
    SETTINGS.electionTimeout.path,
    SETTINGS.heartbeat.path,
    ...METHOD_PATHS,
  ]);
  const verdicts = new Map<string, Verdict | null>();
  for (const [key, rivals] of Map.groupBy(pools, groupKey))
    verdicts.set(key, await verdictOn(comparablePools(rivals), given, size));
  // The ranges of one tuning curve stand together, and the newest curve comes first.
  const curves = Map.groupBy(pools, (pool) => {
    const { preVote, checkQuorum } = pool.experiment.cluster;
    return [groupKey(pool), preVote, checkQuorum].join();
  });
  const ranges = [...curves.values()].flatMap((curve) => rangeRows(curve));
  const { columns, rows } = rangesTable(
    ranges.flatMap(({ measured, ...row }) =>
      measured === null
        ? []
        : {
            ...row,
            ...marksIn(verdicts.get(groupKey(measured)) ?? null, row.id),
            differences: labels[pools.indexOf(measured)] ?? [],
            measured,
            stability: stabilityIn(measured.experiment),
            forecast: forecastOf(measured.experiment, size),
          },
    ),
  );
  return {
    content: versionedCsv([columns, ...rows], version),
    warnings: [
      ...read.flatMap(({ damage }) => damage),
      ...pools.flatMap(uncountedInWords),
      ...(verdicts.size > 1
        ? [
            `The rows form ${verdicts.size} groups that differ in their hardware or conditions. best_measured applies within a group.`,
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
    const stored = results.map((result): Stored => {
      const inSweep = competing.find(({ cell }) => same(result.of, { sweepId: info.sweepId, cell })) ?? null;
      const { experiment } = result;
      const current = {
        ...experiment,
        cluster: { ...experiment.cluster, ...timingOf(info.sweep.base.cluster) },
      };
      return { ...result, parent, current, ...(competing.length > 0 && { inSweep }) };
    });
    return { results: stored, damage };
  }
  const run = await loadRun(parent, id);
  const { name, startedAt, imported, experiment, summary, origin } = run;
  if (summary.trials === 0) throw refusal('it has no trials');
  if (hasUnknownSettings(run)) throw refusal('some of its settings are unknown. Use compare instead');
  const result = { id, of: { runId: id }, name, startedAt, imported, experiment, summary };
  return {
    results: [{ ...result, ...whereMeasured(here, origin), parent, current: experiment }],
    damage: damageInWords([run]),
  };
}

/** Equal for the pools that compete for one verdict. */
function groupKey(pool: Pool): string {
  const run = { experiment: asRun(pool.experiment) };
  return canonical([tableKey(run), rivalsKey(designOf(run)), beyondSetup(pool.experiment)]);
}

/**
 * Judges the pools of a group. A sweep's cell takes part as in that sweep, so that both name the same range.
 *
 * @param results in the order of their sources
 */
async function verdictOn(pools: readonly Pool[], results: readonly Stored[], size: SampleSize) {
  const { current } = results.find(({ id }) => pools.some(({ ids }) => ids.includes(id))) ?? {};
  if (current === undefined) return null;
  const own = statementOf(current);
  const judged = pools.flatMap((pool): JudgedDesign[] => {
    const { experiment } = pool;
    const { inSweep } = results.find(({ id }) => id === pool.id) ?? {};
    if (inSweep === null || whyUnused('electionTimeout', [experiment]) !== null) return [];
    const range = judgedRange(pool, inSweep ?? risksIn(experiment, size));
    return [{ ...range, settings: designBeside(pool, own), experiment }];
  });
  return await storedVerdict(judged, current);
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
