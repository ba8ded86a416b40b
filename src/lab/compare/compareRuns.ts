import { LabError } from '../../shared/basics/errors';
import { ecdf } from '../../shared/basics/histogram';
import {
  COMPARED_QUANTILES,
  damageInWords,
  type ComparedQuantile,
  type ComparedRun,
  type Comparison,
  type ComparisonRequest,
  type Estimate,
  type RunDifference,
} from '../../shared/results/runs/comparison';
import { comparedLabels } from '../../shared/results/runs/comparedLabels';
import { differingSettings } from '../../shared/results/runs/differingSettings';
import { digestOfRun } from '../runs/digestFile';
import { runInfo } from '../runs/library';
import { pooledDigest } from '../runs/pool';
import { runFolderOf } from '../runs/folder';
import { medianDifference, proportionDifference, type CensoredSamples } from '../statistics/difference';
import { dkwHalfWidth } from '../statistics/ecdf';
import { kolmogorovSmirnov } from '../statistics/kolmogorovSmirnov';
import { rateRatio } from '../statistics/rateRatio';
import { ascending, innerQuantile, quantileInterval } from '../../shared/basics/quantile';
import { differenceInWords, haveLikeDowntimes } from './differenceInWords';

const STEPS = 400;
const NOT_COMPARED: Estimate = { value: null, low: null, high: null };
/** Fixed bootstrap seed, so that comparisons are reproducible. */
const SEED = 1;

interface Loaded {
  readonly compared: ComparedRun;
  readonly samples: CensoredSamples;
}

/**
 * Loads runs side by side and compares each with the baseline. Capped trials count as longer than all others.
 *
 * @throws LabError `no-such-run`, `bad-file`
 */
export async function compareRuns(runsFolder: string, request: ComparisonRequest): Promise<Comparison> {
  const { baseline, trials, pooled = [] } = request;
  const infos = await Promise.all(request.runIds.map((runId) => runInfo(runsFolder, runId)));
  const labels = comparedLabels(infos);
  const loaded = await Promise.all(
    infos.map(({ runId, name, damage, experiment: { kind } }, i) => {
      const runIds = pooled.find(([first]) => first === runId) ?? [runId];
      return load(runsFolder, { runId, runIds, name, label: labels[i] ?? name, kind, damage }, trials);
    }),
  );
  const base = loaded.find(({ compared }) => compared.runId === baseline);
  return {
    baseline,
    runs: loaded.map(({ compared }) => compared),
    settings: differingSettings(infos),
    differences:
      base === undefined ? [] : loaded.filter((run) => run !== base).map((run) => differenceOf(run, base)),
  };
}

async function load(
  runsFolder: string,
  run: Pick<ComparedRun, 'runId' | 'runIds' | 'name' | 'label' | 'kind' | 'damage'>,
  wanted: ComparisonRequest['trials'],
): Promise<Loaded> {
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
  const at = (name: ComparedQuantile): Estimate => {
    const p = COMPARED_QUANTILES[name];
    return {
      value: innerQuantile(ascending(sorted), p, capped),
      ...quantileInterval(ascending(sorted), p, capped),
    };
  };
  return {
    samples: { sorted, censored: capped },
    compared: {
      ...run,
      trials,
      clean: digest.summary.clean,
      capped,
      splitVoteRate,
      firstTermSplitRate,
      spurious: statistics.spurious ?? null,
      downtimeMs: { p50: at('p50'), p90: at('p90'), p95: at('p95'), p99: at('p99') },
      steps: ecdf(sorted, STEPS, trials),
      bandHalfWidth: dkwHalfWidth(trials),
    },
  };
}

function differenceOf(run: Loaded, base: Loaded): RunDifference {
  const a = run.samples;
  const b = base.samples;
  const alike = haveLikeDowntimes(run.compared, base.compared);
  const difference = {
    runId: run.compared.runId,
    medianMs: alike ? medianDifference(a, b, SEED) : NOT_COMPARED,
    splitVoteRate: proportionDifference(run.compared.splitVoteRate, base.compared.splitVoteRate),
    spuriousRatio: spuriousRatio(run.compared, base.compared),
    ks: alike ? kolmogorovSmirnov(a.sorted, b.sorted, { a: a.censored, b: b.censored }) : null,
  };
  return { ...difference, ...differenceInWords(difference, run.compared, base.compared) };
}

function spuriousRatio({ spurious: a }: ComparedRun, { spurious: b }: ComparedRun): Estimate {
  if (a === null || b === null) return NOT_COMPARED;
  return rateRatio(
    { events: a.elections, exposure: a.observedMs },
    { events: b.elections, exposure: b.observedMs },
  );
}
