import { gapBetween, type JudgedRange } from '../../shared/predict/measuredRanges';
import {
  COMPARED_QUANTILES,
  type ComparedMetric,
  type ComparedRun,
  type Estimate,
  type RunDifference,
} from '../../shared/results/runs/comparison';
import { exactProportion } from '../statistics/binomial';
import { quantileDifference, rateDifference, type CensoredSamples } from '../statistics/difference';
import { kolmogorovSmirnov } from '../statistics/kolmogorovSmirnov';
import { rateRatio } from '../statistics/rateRatio';
import { differenceInWords, haveLikeDowntimes, whyDowntimeIsNotCompared } from './differenceInWords';

/** The highest probability that a comparison finds any difference among runs of the same cluster. */
const ERROR_RATE = 0.05;
const NOT_COMPARED: Estimate = { value: null, low: null, high: null };

export interface SampledRun {
  readonly compared: ComparedRun;
  /** The run's downtimes, ms. */
  readonly samples: CensoredSamples;
  /** The figures by which a verdict on ranges has judged the run, if there is one. */
  readonly judged?: Pick<JudgedRange, 'splits' | 'p99'> | undefined;
}

/**
 * Compares runs with a baseline. The tests of all runs share `ERROR_RATE` equally (Bonferroni), so their intervals hold
 * together with 95% confidence. The figures that a verdict has judged keep its test, or the two would disagree.
 */
export function runDifferences(
  runs: readonly SampledRun[],
  base: SampledRun,
): { readonly tests: number; readonly differences: RunDifference[] } {
  const tests = runs.reduce((sum, run) => sum + countTests(run.compared, base.compared), 0);
  const confidence = 1 - ERROR_RATE / Math.max(1, tests);
  return { tests, differences: runs.map((run) => differenceOf(run, base, confidence)) };
}

function countTests(a: ComparedRun, b: ComparedRun): number {
  const hasDowntime = whyDowntimeIsNotCompared(a, b) === null;
  const isKnownIn: Record<ComparedMetric, (run: ComparedRun) => boolean> = {
    medianMs: ({ downtimeMs }) => hasDowntime && downtimeMs.p50.value !== null,
    p99Ms: ({ downtimeMs }) => hasDowntime && downtimeMs.p99.value !== null,
    splitVoteRate: ({ splitVoteRate }) => splitVoteRate.value !== null,
    ks: ({ trials }) => hasDowntime && trials > 0,
    spuriousRatio: ({ spurious }) => spurious !== null,
  };
  return Object.values(isKnownIn).filter((has) => has(a) && has(b)).length;
}

function differenceOf(run: SampledRun, base: SampledRun, confidence: number): RunDifference {
  const a = run.samples;
  const b = base.samples;
  const alike = haveLikeDowntimes(run.compared, base.compared);
  const at = (p: number) => (alike ? quantileDifference(a, b, p, confidence) : NOT_COMPARED);
  const estimates = {
    medianMs: at(COMPARED_QUANTILES.p50),
    p99Ms: asJudged('p99', run, base) ?? at(COMPARED_QUANTILES.p99),
    splitVoteRate:
      asJudged('splits', run, base) ??
      rateDifference(run.compared.splitVoteRate, base.compared.splitVoteRate, ({ successes, n }) =>
        exactProportion(successes, n, confidence),
      ),
    spuriousRatio: spuriousRatio(run.compared, base.compared, confidence),
    ks: alike ? kolmogorovSmirnov(a.sorted, b.sorted, { a: a.censored, b: b.censored }, confidence) : null,
  };
  const differs: (ComparedMetric | false)[] = [
    excludes(estimates.medianMs, 0) && 'medianMs',
    excludes(estimates.p99Ms, 0) && 'p99Ms',
    excludes(estimates.splitVoteRate, 0) && 'splitVoteRate',
    excludes(estimates.spuriousRatio, 1) && 'spuriousRatio',
    estimates.ks !== null && estimates.ks.distance > estimates.ks.limit && 'ks',
  ];
  const difference = {
    runId: run.compared.runId,
    ...estimates,
    differsIn: differs.filter((metric) => metric !== false),
  };
  return { ...difference, ...differenceInWords(difference, run.compared, base.compared) };
}

function asJudged(
  figure: 'splits' | 'p99',
  { judged: a }: SampledRun,
  { judged: b }: SampledRun,
): Estimate | null {
  const gap = a && b && gapBetween(a[figure], b[figure]);
  return gap && Object.values(gap).every(Number.isFinite) ? gap : null;
}

function excludes({ low, high }: Estimate, value: number): boolean {
  return (low ?? -Infinity) > value || (high ?? Infinity) < value;
}

function spuriousRatio(
  { spurious: a }: ComparedRun,
  { spurious: b }: ComparedRun,
  confidence: number,
): Estimate {
  if (a === null || b === null) return NOT_COMPARED;
  return rateRatio(
    { events: a.elections, exposure: a.observedMs },
    { events: b.elections, exposure: b.observedMs },
    confidence,
  );
}
