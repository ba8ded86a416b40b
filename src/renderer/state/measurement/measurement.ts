import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { MeasurementFrame, MeasurementProgress } from '../../../shared/contract/measurement';
import type { RunData } from '../../../shared/results/runs/run';
import type { Proportion } from '../../../shared/basics/estimates';
import type { TrialPoint, TrialRecord } from '../../../shared/results/trialRecord';
import { splitVoteRateOf } from '../../../shared/results/unknownOutcomes';
import { NO_SPREAD, spreadOf, type DowntimeSpread } from '../../../shared/results/spread';
import { share } from '../../basics/share';

/** Chart data of one measurement, whether running, finished or loaded from disk. */
export interface Measurement extends Omit<MeasurementProgress, 'newTrials'> {
  readonly spread: DowntimeSpread;
  /** All trials or, for a long run loaded from disk, a sample that includes the slowest. */
  readonly trials: readonly TrialPoint[];
  /** Cumulative split-vote rate at increasing trial counts, for plotting its convergence. */
  readonly rates: readonly Proportion[];
}

/** A measurement whose full trial records this window received in frames. */
export interface LiveMeasurement extends Measurement {
  readonly trials: readonly TrialRecord[];
}

/** The runs of the latest measurement. */
export interface Measurements {
  readonly current: LiveMeasurement | null;
  /** The other runs of a comparison. */
  readonly others: readonly LiveMeasurement[];
  /** The designs if the latest measurement is a comparison; otherwise null. */
  readonly compared: readonly ClusterSettings[] | null;
}

export const NO_MEASUREMENTS: Measurements = { current: null, others: [], compared: null };

export function madeWord(run: Pick<Measurement, 'experiment'> | null): 'measured' | 'simulated' {
  return run?.experiment.engine === 'simulation' ? 'simulated' : 'measured';
}

/** Applies a frame's measurement progress. */
export function reduceMeasurements(
  known: Measurements,
  { comparison, newTrials, ...first }: MeasurementFrame,
): Measurements {
  const { current } = known;
  const isSame = current?.runId === first.runId;
  if (isSame && current.state !== 'running' && current.state === first.state && newTrials.length === 0)
    return known;
  const others = comparison?.others ?? [];
  const trialsOf = (at: number) =>
    newTrials.filter(({ runId }) => others.findIndex((other) => other.runId === runId) === at);
  return {
    current: advance(isSame ? current : null, { ...first, newTrials: trialsOf(-1) }),
    others: others.map((other, at) =>
      advance((isSame && known.others[at]) || null, { ...other, newTrials: trialsOf(at) }),
    ),
    compared: share(known.compared, comparison?.designs ?? null),
  };
}

/** Converts a run loaded from disk to a `Measurement`, or returns null if it has no trials. */
export function measurementOf({
  runId,
  experiment,
  summary,
  spread,
  rates,
  trials,
}: RunData): Measurement | null {
  const done = summary.trials;
  if (done === 0) return null;
  return {
    runId,
    state: done < experiment.trials ? 'stopped' : 'done',
    experiment,
    done,
    // With a precision or a target, the experiment's `trials` is only an upper limit.
    total: done,
    elapsedMs: 0,
    remainingMs: null,
    summary,
    spread,
    rates,
    trials,
    problem: null,
  };
}

function advance(known: LiveMeasurement | null, progress: MeasurementProgress): LiveMeasurement {
  const { newTrials, ...rest } = progress;
  const m = known ?? { trials: [], rates: [], spread: NO_SPREAD };
  const last = m.trials.at(-1)?.trial ?? -Infinity;
  const fresh = newTrials.filter(
    (trial) => trial.trial > last || !m.trials.some((t) => t.trial === trial.trial),
  );
  const trials = fresh.length === 0 ? m.trials : [...m.trials, ...fresh];
  return {
    ...rest,
    experiment: known === null ? rest.experiment : share(known.experiment, rest.experiment),
    summary: known === null ? rest.summary : share(known.summary, rest.summary),
    trials,
    spread: fresh.length === 0 ? m.spread : spreadOf(downtimes(trials), trials.length),
    rates: ratesAfter(m.rates, fresh),
  };
}

/** Appends the cumulative split-vote rate after each of the `fresh` trials to the known rates. */
function ratesAfter(known: readonly Proportion[], fresh: readonly TrialRecord[]): readonly Proportion[] {
  if (fresh.length === 0) return known;
  const rates = [...known];
  for (const trial of fresh) rates.push(splitVoteRateOf([trial], rates.at(-1)));
  return rates;
}

/** Returns the trials' downtimes in ascending order, ms. Capped trials are censored and left out. */
export function downtimes(trials: readonly TrialRecord[]): number[] {
  return trials
    .map((trial) => trial.downtimeMs)
    .filter((value) => value !== null)
    .sort((a, b) => a - b);
}

export function isRunning(m: Measurement | null): boolean {
  return m?.state === 'running';
}
