import type { RunAgreement } from '../../shared/predict/agreement';
import { slowestLink } from '../../shared/delays/places';
import { medianOf } from '../../shared/delays/delayTail';
import type { Experiment } from '../../shared/experiment/experiment';
import { hasUnknownSettings, type RunInfo } from '../../shared/results/runs/run';
import type { DowntimeQuantiles, RunSummary } from '../../shared/results/runStatistics';
import type { Proportion, QuantileInterval } from '../../shared/basics/estimates';
import { hasSplitVote } from '../../shared/results/trialColumns';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { ecdf, histogram } from '../../shared/basics/histogram';
import { TAIL } from '../../shared/figures/distribution';
import type { DowntimeSpread } from '../../shared/results/spread';
import type { ShownTrial } from '../../shared/figures/trialsFigure';
import { wilson } from '../../shared/basics/proportion';
import { unpredicted } from '../../shared/predict/unpredicted';
import type { RunCaveats } from '../../shared/predict/rateCaveats';
import { describeRun, agreementOfRun, type Predict } from '../predict/runAgreement';
import { loadWholeRun, type WholeRun } from '../runs/library';
import { openRun } from '../runs/openRun';
import type { ExperimentFile } from '../runs/runFiles';
import { bootstrapMean } from '../statistics/bootstrap';
import { dkwHalfWidth } from '../statistics/ecdf';
import { ascending, quantileInterval } from '../../shared/basics/quantile';
import { splitVoteRateOf } from '../../shared/results/unknownOutcomes';
import { summarise } from '../trial/summary';

export interface RunReport extends Pick<RunInfo, 'name' | 'tags' | 'note' | 'imported' | 'damage'> {
  readonly file: ExperimentFile;
  readonly summary: RunSummary;
  readonly downtime: {
    readonly spread: DowntimeSpread;
    /** The number of trials in the far tail, which the histogram leaves out. */
    readonly beyond: number;
    readonly intervals: Readonly<Record<keyof DowntimeQuantiles, QuantileInterval | null>>;
    readonly bandHalfWidth: number;
  };
  /** The cumulative split vote rate over the run, at up to `MOST_RATES` evenly spaced trials. */
  readonly rates: readonly Proportion[];
  /** Share of trials per number of terms used, in ascending order without gaps. */
  readonly termsUsed: readonly { readonly terms: number; readonly share: Proportion }[];
  /** Number of trials that used more terms than `termsUsed` lists. */
  readonly moreTerms: number;
  /** The trials to plot, in order: an even sample of up to `MOST_SHOWN_TRIALS`. */
  readonly shownTrials: readonly ShownTrial[];
  readonly theory: {
    /** Probability that a term has a split vote, 0 to 1, or null if the formula does not apply. */
    readonly splitProbability: number | null;
    readonly assumptions: readonly string[];
  } | null;
  /** Comparison of the run with simulated elections, or null if the run is not comparable. */
  readonly agreement: RunAgreement | null;
  readonly caveats?: RunCaveats;
}

const TAIL_REACH = 1.4;
const MOST_BINS = 60;
const MOST_STEPS = 400;
const MOST_RATES = 400;
const MOST_SHOWN_TRIALS = 1500;
const MOST_TERMS = 16;

/** @throws LabError `no-such-run`, or `bad-file` if the run's files cannot be read */
export async function readRunReport(
  runsFolder: string,
  runId: string,
  predict: Predict,
  caveats: (experiment: Experiment) => RunCaveats | Promise<RunCaveats>,
): Promise<RunReport> {
  const { file } = await openRun(runsFolder, runId);
  const run = await loadWholeRun(runsFolder, runId);
  if (hasUnknownSettings(run)) return runReportOf(file, run, { theory: null, agreement: null });
  const report = runReportOf(file, run, {
    theory: await theoryOf(file.experiment, run, predict),
    agreement: await agreementOfRun(run, predict),
  });
  return { ...report, caveats: await caveats(file.experiment) };
}

/**
 * Returns the theoretical split vote probability, or null unless the run has leader crashes among identical built-in
 * nodes. The latency that the machine adds is taken from its measured round trip.
 */
async function theoryOf(
  experiment: Experiment,
  { summary, trials }: Pick<WholeRun, 'summary' | 'trials'>,
  predict: Predict,
): Promise<RunReport['theory']> {
  const { kind, system, cluster, environment, conditions } = experiment;
  const areAlike = unpredicted(conditions, cluster.nodes).length + conditions.nodeTimeouts.length === 0;
  if (kind !== 'leader-crash' || system !== undefined || !areAlike) return null;
  const simulatedRoundTripMs = 2 * (medianOf(slowestLink(cluster)) + medianOf(environment.ownLatency));
  const measured = summary.machine ?? { roundTripMs: simulatedRoundTripMs, persistMs: null };
  const settings = describeRun(experiment, trials);
  const { theory, assumptions } = await predict(
    { cluster: settings, elections: 0, seed: 0 },
    { settings, measured },
    0,
  );
  return { splitProbability: theory.splitProbability, assumptions };
}

export function runReportOf(
  file: ExperimentFile,
  run: Pick<RunReport, 'name' | 'tags' | 'note' | 'imported' | 'damage'> & {
    readonly trials: readonly StoredTrial[];
    readonly summary: RunSummary | null;
  },
  { theory, agreement }: Pick<RunReport, 'theory' | 'agreement'>,
): RunReport {
  const { experiment } = file;
  const { trials, name, tags, note, imported, damage } = run;
  const summarised = run.summary ?? summarise(trials, null);
  const sortedMs = [...Float64Array.from(trials.flatMap(({ downtimeMs }) => downtimeMs ?? [])).sort()];
  const intervals = intervalsOf(sortedMs, summarised.capped, experiment.seed);
  return {
    name,
    tags,
    note,
    imported,
    damage,
    file,
    summary: summarised,
    downtime: {
      ...spreadWithoutTail(sortedMs, trials.length),
      intervals,
      bandHalfWidth: dkwHalfWidth(trials.length),
    },
    rates: ratesOf(trials),
    ...termsUsedOf(trials),
    shownTrials: thinned(trials.length, MOST_SHOWN_TRIALS).flatMap((i) => shownTrial(trials[i], i)),
    theory,
    agreement,
  };
}

/** Builds the downtime histogram and CDF. The histogram omits the far tail, so outliers cannot squeeze it. */
function spreadWithoutTail(
  sortedMs: readonly number[],
  trials: number,
): Pick<RunReport['downtime'], 'spread' | 'beyond'> {
  const tailMs = sortedMs[Math.ceil((sortedMs.length - 1) * TAIL)] ?? 0;
  const binned = sortedMs.filter((ms) => ms <= TAIL_REACH * tailMs);
  const spread = { trials, bins: histogram(binned, MOST_BINS), steps: ecdf(sortedMs, MOST_STEPS, trials) };
  return { spread, beyond: sortedMs.length - binned.length };
}

function intervalsOf(sortedMs: readonly number[], capped: number, seed: number) {
  const between = (p: number) => quantileInterval(ascending(sortedMs), p, capped);
  return {
    min: null,
    p50: between(0.5),
    p90: between(0.9),
    p95: between(0.95),
    p99: between(0.99),
    max: null,
    mean: capped > 0 ? null : bootstrapMean(sortedMs, seed),
  } satisfies RunReport['downtime']['intervals'];
}

/** Returns the cumulative split vote rate at evenly spaced trials, including the last. */
function ratesOf(trials: readonly StoredTrial[]): Proportion[] {
  const rates: Proportion[] = [];
  for (const last of thinned(trials.length, MOST_RATES)) {
    const earlier = rates.at(-1);
    rates.push(splitVoteRateOf(trials.slice(earlier?.n ?? 0, last + 1), earlier));
  }
  return rates;
}

function termsUsedOf(trials: readonly StoredTrial[]): Pick<RunReport, 'termsUsed' | 'moreTerms'> {
  const counts = new Map<number, number>();
  for (const { termsUsed } of trials) {
    if (termsUsed !== null) counts.set(termsUsed, (counts.get(termsUsed) ?? 0) + 1);
  }
  const known = [...counts.keys()].sort((a, b) => a - b);
  const [first, last] = [known[0], known.at(-1)];
  if (first === undefined || last === undefined) return { termsUsed: [], moreTerms: 0 };
  const listed = Array.from({ length: Math.min(last - first + 1, MOST_TERMS) }, (_, i) => first + i);
  const termsUsed = listed.map((terms) => ({
    terms,
    share: wilson(counts.get(terms) ?? 0, trials.length),
  }));
  const more = known.filter((terms) => terms >= first + MOST_TERMS);
  return { termsUsed, moreTerms: more.reduce((sum, terms) => sum + (counts.get(terms) ?? 0), 0) };
}

function shownTrial(trial: StoredTrial | undefined, i: number): ShownTrial[] {
  if (trial === undefined) return [];
  const { downtimeMs, clean } = trial;
  return [{ place: i + 1, downtimeMs, split: hasSplitVote(trial), clean }];
}

/** Returns up to `length` evenly spaced indexes from 0 … n − 1, including the last. */
function thinned(n: number, length: number): number[] {
  if (n <= length) return Array.from({ length: n }, (_, i) => i);
  return Array.from({ length }, (_, i) => Math.round(((i + 1) * n) / length) - 1);
}
