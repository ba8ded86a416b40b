import type { JudgedComparison } from '../../shared/contract/calls';
import { LabError } from '../../shared/basics/errors';
import { ecdf } from '../../shared/basics/histogram';
import { doubtOn } from '../../shared/predict/doubtfulTrials';
import { measuredFigures } from '../../shared/predict/measuredRanges';
import { nameResults } from '../../shared/results/naming';
import {
  COMPARED_QUANTILES,
  damageInWords,
  type ComparedQuantile,
  type ComparedRun,
  type Comparison,
} from '../../shared/results/runs/comparison';
import { differingSettings } from '../../shared/results/runs/differingSettings';
import { hasUnknownSettings } from '../../shared/results/runs/run';
import { comparedLabels, titleOfComparison } from '../../shared/results/runs/title';
import type { RunSummary } from '../../shared/results/runStatistics';
import { whereMeasured } from '../../shared/pools/result';
import { distinctRuns } from '../runs/copiedRuns';
import { digestOfRun } from '../runs/digestFile';
import { runInfo } from '../runs/library';
import { openRun } from '../runs/openRun';
import { pooledDigest } from '../runs/pool';
import { runFolderOf } from '../runs/folder';
import { quantileEstimate } from '../statistics/difference';
import { whoWins } from '../../shared/results/whoWins';
import { winnersOf } from '../../shared/results/wins';
import { dkwHalfWidth } from '../statistics/ecdf';
import { bestRun } from './bestRun';
import { runDifferences, type SampledRun } from './runDifferences';

const STEPS = 400;

/**
 * Loads runs side by side and compares each with the baseline. Capped trials count as longer than all others.
 *
 * @throws LabError `no-such-run`, `bad-file`
 */
export async function compareRuns(runsFolder: string, request: JudgedComparison): Promise<Comparison> {
  const { baseline, trials, pooled = [] } = request;
  const infos = await Promise.all(request.runIds.map((runId) => runInfo(runsFolder, runId)));
  const labels = comparedLabels(infos);
  const loaded = await Promise.all(
    infos.map(async ({ runId, name, startedAt, damage, experiment, unknownSettings, origin }, i) => {
      const { kind } = experiment;
      const runIds = pooled.find(([first]) => first === runId) ?? [runId];
      const { summary, ...sampled } = await load(
        runsFolder,
        {
          runId,
          runIds,
          name,
          label: labels[i] ?? name,
          kind,
          damage,
          experiment,
          ...(unknownSettings && { unknownSettings }),
        },
        trials,
      );
      const result = { id: runId, of: { runId }, name, startedAt, experiment, summary };
      return { ...sampled, result: { ...result, ...whereMeasured(undefined, origin) } };
    }),
  );
  const { repeats } = await distinctRuns(
    await Promise.all(request.runIds.map((runId) => openRun(runsFolder, runId))),
  );
  const base = loaded.find(({ compared }) => compared.runId === baseline);
  const results = loaded.map(({ result }) => result);
  const ranges =
    base && !infos.some(hasUnknownSettings) ? await bestRun(results, base.result, request.goals) : null;
  const tested = (run: (typeof loaded)[number]): SampledRun =>
    ranges === null ? run : { ...run, judged: measuredFigures(run.result.summary) };
  const others = loaded.filter((run) => run !== base).map(tested);
  const { tests, differences } = base ? runDifferences(others, tested(base)) : { tests: 0, differences: [] };
  return {
    title: titleOfComparison(infos),
    shared: nameResults(infos).shared,
    baseline,
    ranges,
    differs: differences.some(({ differsIn }) => differsIn.length > 0),
    tests,
    runs: loaded.map(({ compared }) => compared),
    settings: differingSettings(infos),
    differences,
    ...(repeats.length > 0 && { repeats }),
  };
}

async function load(
  runsFolder: string,
  run: Pick<
    ComparedRun,
    'runId' | 'runIds' | 'name' | 'label' | 'kind' | 'damage' | 'experiment' | 'unknownSettings'
  >,
  wanted: JudgedComparison['trials'],
): Promise<SampledRun & { readonly summary: RunSummary }> {
  const { experiment } = run;
  const folders = run.runIds.map((runId) => runFolderOf(runsFolder, runId));
  const reading =
    folders.length > 1 ? pooledDigest(folders) : digestOfRun(runFolderOf(runsFolder, run.runId));
  const digest = await reading.catch((error: unknown) => {
    // Make sure that the error message names the run that cannot be read.
    const [damage] = damageInWords([run]);
    if (damage === undefined || !(error instanceof LabError) || error.message.includes(run.runId))
      throw error;
    throw new LabError(error.code, damage, { cause: error });
  });
  const statistics = wanted === 'clean' ? digest.summary.cleanOnly : digest.summary;
  const sorted = wanted === 'clean' ? digest.cleanDowntimesMs : digest.downtimesMs;
  const { trials, capped, splitVoteRate, firstTermSplitRate } = statistics;
  const samples = { sorted, censored: capped };
  const at = (name: ComparedQuantile) => quantileEstimate(samples, COMPARED_QUANTILES[name]);
  const summary = { ...digest.summary, ...statistics, downtimeIntervals: { p50: at('p50'), p99: at('p99') } };
  return {
    samples,
    summary,
    compared: {
      ...run,
      doubt: doubtOn({ experiment, summary }),
      trials,
      clean: digest.summary.clean,
      capped,
      splitVoteRate,
      firstTermSplitRate,
      winners: winnersOf(experiment, digest.summary),
      whoWins: whoWins(experiment, digest.summary),
      spurious: statistics.spurious ?? null,
      downtimeMs: { p50: at('p50'), p90: at('p90'), p95: at('p95'), p99: at('p99') },
      steps: ecdf(sorted, STEPS, trials),
      bandHalfWidth: dkwHalfWidth(trials),
    },
  };
}
