import type { RunAgreement } from '../../shared/predict/agreement';
import { predictedSplitShare } from '../../shared/predict/predictedRate';
import type { MachineDelays } from '../../shared/delays/machineDelays';
import { describeExperiment, type ClusterDescription } from '../../shared/predict/description';
import { PREDICTED_ELECTIONS, type Prediction, type PredictQuestion } from '../../shared/predict/prediction';
import { splitVoteRateOf } from '../../shared/results/unknownOutcomes';
import { thin } from '../../shared/basics/histogram';
import { serverIds } from '../../shared/basics/ids';
import type { Experiment } from '../../shared/experiment/experiment';
import { hasUnknownSettings } from '../../shared/results/runs/run';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { Votes } from '../../shared/results/trialColumns';
import type { StoredTrial, TrialRecord } from '../../shared/results/trialRecord';
import { whyNotCompared } from '../../shared/predict/unpredicted';
import type { RunningCluster } from './machineModel';
import { loadWholeRun, runInfo } from '../runs/library';
import { agreementOf } from '../statistics/agreement';

export type ComparedTrial = Pick<StoredTrial, 'nodes' | 'alive' | 'downtimeMs' | 'clean'> & Votes;

/** Returns only the trial fields that a comparison needs, to save memory in long runs. */
export function comparedPart({ nodes, alive, downtimeMs, splitTerms, clean }: TrialRecord): ComparedTrial {
  return { nodes, alive, downtimeMs, splitTerms, clean };
}

export interface ComparableRun {
  readonly experiment: Experiment;
  readonly trials: readonly ComparedTrial[];
  readonly summary: Pick<RunSummary, 'machine'> | null;
}

export type Predict = (
  question: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
) => Prediction | Promise<Prediction>;

/** A run is compared with as many simulated elections as it has trials, within these bounds. */
const ELECTIONS = { least: 10_000, most: 100_000 };
/** Limit on the simulation's work: a few seconds. Large clusters therefore get fewer elections. */
const BUDGET_EVENTS = 5_000_000;
const SEED = 1;
const MOST_DOWNTIMES = 1000;

const UNKNOWN_MACHINE: MachineDelays = { roundTripMs: null, persistMs: null };

/**
 * Compares a run on real nodes with simulated elections that use the same election rules, settings and number of
 * servers, and the delays measured on the run's machine. Adds the prediction for the settings alone.
 * @returns null if there is nothing to compare: no trials, a simulated run, a kind other than leader crash, conditions
 * that predictions do not model (`whyNotCompared`), or settings that cannot be simulated
 */
export async function agreementOfRun(run: ComparableRun, predict: Predict): Promise<RunAgreement | null> {
  const { experiment, trials } = run;
  if (trials.length === 0 || !isComparable(experiment)) return null;
  const machine = run.summary?.machine ?? UNKNOWN_MACHINE;
  const cluster = describeRun(experiment, trials);
  const elections = Math.min(ELECTIONS.most, Math.max(ELECTIONS.least, trials.length));
  const running = { settings: cluster, measured: machine };
  const onMachine = await predict({ cluster, elections, seed: SEED }, running, BUDGET_EVENTS);
  if (onMachine.simulated === null) return null;
  const predicted = await predictedFor(cluster, predict);
  if (predicted === null) return null;
  const { summary, downtimesMs } = onMachine.simulated;
  const { capped, downtimeMs } = summary;
  const splitVoteRate = predictedSplitShare(onMachine) ?? summary.splitVoteRate.value;
  const against = (measured: readonly ComparedTrial[]) =>
    agreementOf(measuredTrials(measured), { downtimesMs, capped, splitVoteRate });
  const all = against(trials);
  const cleanTrials = trials.filter(({ clean }) => clean);
  return {
    all,
    clean: cleanTrials.length === trials.length ? all : against(cleanTrials),
    machine,
    predicted,
    withMachine: { elections: summary.trials, splitVoteRate, downtimeMs },
  };
}

/** Predicts a run's settings without its machine's delays, from the same sample as Live and `predict`. */
async function predictedFor(
  cluster: ClusterDescription,
  predict: Predict,
): Promise<RunAgreement['predicted'] | null> {
  const prediction = await predict({ cluster, elections: PREDICTED_ELECTIONS, seed: SEED }, null);
  if (prediction.simulated === null) return null;
  const { summary, downtimesMs } = prediction.simulated;
  return {
    elections: summary.trials,
    splitVoteRate: predictedSplitShare(prediction),
    wins: summary.wins,
    downtimeMs: summary.downtimeMs,
    downtimesMs: thin(downtimesMs, MOST_DOWNTIMES),
  };
}

/**
 * Compares a stored run with simulated elections, like `agreementOfRun`. Loads its trials only if it is comparable.
 *
 * @throws LabError if the run cannot be loaded; see `loadRun`
 */
export async function agreementOnDisk(
  runsFolder: string,
  runId: string,
  predict: Predict,
): Promise<RunAgreement | null> {
  const info = await runInfo(runsFolder, runId);
  if (hasUnknownSettings(info) || !isComparable(info.experiment)) return null;
  return agreementOfRun(await loadWholeRun(runsFolder, runId), predict);
}

function isComparable(experiment: Experiment): boolean {
  const { engine, kind } = experiment;
  return engine === 'processes' && kind === 'leader-crash' && whyNotCompared(experiment) === null;
}

/** Describes a run's cluster with as many nodes down as in its first trial. The other trials are assumed to match. */
export function describeRun(experiment: Experiment, [first]: readonly ComparedTrial[]): ClusterDescription {
  const cluster = describeExperiment(experiment);
  if (first?.alive === null) return cluster;
  const absent = first === undefined ? 0 : first.nodes - 1 - first.alive;
  if (absent === cluster.down.length) return cluster;
  // Imported trials record only how many nodes were absent, not which.
  return { ...cluster, down: serverIds(cluster.nodes).slice(cluster.nodes - absent), leader: undefined };
}

function measuredTrials(trials: readonly ComparedTrial[]) {
  const splitVoteRate = splitVoteRateOf(trials);
  const downtimesMs = Float64Array.from(trials.flatMap(({ downtimeMs }) => downtimeMs ?? [])).sort();
  return { downtimesMs, capped: trials.length - downtimesMs.length, splitVoteRate };
}
