import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS, type ExperimentKind } from '../../shared/experiment/experimentKinds';
import type { FailoverFigures } from '../../shared/predict/advice';
import { busyAndIdle, describeExperiment, type ClusterDescription } from '../../shared/predict/description';
import type { Forecast } from '../../shared/predict/forecast';
import { USUAL_GOALS, type Goals } from '../../shared/predict/goals';
import type { Prediction } from '../../shared/predict/prediction';
import type { RateCaveats, RunCaveats } from '../../shared/predict/rateCaveats';
import type { Risks, Stability } from '../../shared/predict/stability';
import { hasCoreOnlySetting } from '../../shared/predict/unpredicted';
import { majorityOf } from '../../shared/basics/ids';
import { isJudged } from '../../shared/settings/settings';
import { expectedSpuriousPerDay } from './expectedSpurious';
import { predictSystem } from './predictSystem';
import { jitterCaveat, rateCaveatsOf, ticksTogether } from './rateCaveats';
import { USUAL_SAMPLE, type SampleSize } from './failovers/sampleSize';
import { badDayOf, goalDowntime, shownFigures } from './shownFigures';
import { stabilityIn, stabilityOf } from './choice/stability';

/** Simulated crashes that the rows of a table share, so that many of them still take only a few seconds. */
const CRASHES = { inAll: 400_000, leastEach: 1000 };

export function sampleForEachOf(rows: number, inAll: number = CRASHES.inAll): SampleSize {
  const share = Math.max(CRASHES.leastEach, Math.floor(inAll / rows));
  return { ...USUAL_SAMPLE, elections: Math.min(USUAL_SAMPLE.elections, share) };
}

const NO_FORECAST: Forecast = { usual: null, badDay: null };

/** Predicts a cluster's leader crashes, on a usual day and on a bad one. */
export function forecastFor(cluster: ClusterDescription, goals = USUAL_GOALS, size = USUAL_SAMPLE): Forecast {
  if (!isModelled(cluster)) return NO_FORECAST;
  return {
    usual: usualFigures(cluster, size),
    badDay: cluster.system === undefined ? badDayOf(cluster, size) : null,
    ...forGoalOf(cluster, goals, size),
  };
}

export function forecastOf(experiment: Experiment, size = USUAL_SAMPLE): Forecast {
  return experiment.kind === 'leader-crash'
    ? forecastFor(describeExperiment(experiment), USUAL_GOALS, size)
    : NO_FORECAST;
}

function usualFigures(cluster: ClusterDescription, size: SampleSize): FailoverFigures | null {
  return cluster.system === undefined
    ? shownFigures(cluster, size)
    : figuresOf(predictSystem(cluster.system, { cluster, ...size }, null));
}

function forGoalOf(cluster: ClusterDescription, goals: Goals, size: SampleSize): Pick<Forecast, 'forGoal'> {
  if (goals.p99DowntimeMs === null) return {};
  if (cluster.system === undefined) return { forGoal: goalDowntime(cluster, size) };
  const leaders = busyAndIdle(cluster).map((leader) => ({
    p99Ms: usualFigures(leader, size)?.p99DowntimeMs ?? null,
    writesPerSecond: leader.clientLoadPerSecond,
  }));
  return { forGoal: leaders.reduce((a, b) => ((a.p99Ms ?? Infinity) > (b.p99Ms ?? Infinity) ? a : b)) };
}

/** Returns a cluster's stability with its predicted p99, unless it is unstable and so loses whatever that is. */
export function risksFor(
  cluster: ClusterDescription,
  kind: ExperimentKind,
  goals = USUAL_GOALS,
  size = USUAL_SAMPLE,
): Stability & Risks {
  const stability = stabilityOf(cluster, goals);
  const isLost =
    stability.risk === 'unstable' && stability.traits === undefined && goals.p99DowntimeMs === null;
  if (isLost || !isModelled(cluster, kind)) return stability;
  const predictedP99Ms = usualFigures(cluster, size)?.p99DowntimeMs;
  return { ...stability, predictedP99Ms, ...forGoalOf(cluster, goals, size) };
}

export function risksIn(experiment: Experiment, size = USUAL_SAMPLE): Stability & Risks {
  return risksFor(describeExperiment(experiment), experiment.kind, USUAL_GOALS, size);
}

/** The figures of a sweep cell that follow from its settings alone. */
export interface CellPrediction {
  /** Spurious elections per day without measured stalls, or null if the rate cannot be calculated. */
  readonly spuriousPerDay: number | null;
  readonly stability: Stability & Risks;
}

/** Predicted crashes that the cells of a sweep over ranges share. The sweep's first trial and its opening wait for them. */
const CRASHES_OF_SWEEP = 60_000;

/** @param rivals the number of cells in a sweep over ranges, or null in other sweeps, which need no predicted p99 */
export function cellPrediction(experiment: Experiment, rivals: number | null): CellPrediction {
  return {
    spuriousPerDay: expectedSpuriousPerDay(experiment),
    stability:
      rivals === null
        ? stabilityIn(experiment)
        : risksIn(experiment, sampleForEachOf(rivals, CRASHES_OF_SWEEP)),
  };
}

/** Predicts an experiment's split-vote rate with jitter and on separate ticks, where either matters. */
export function rateCaveatsIn(experiment: Experiment): RateCaveats {
  const { kind, system, environment } = experiment;
  const modelled = describeExperiment(experiment);
  if (!isModelled(modelled, kind))
    return KIND_TRAITS[kind].elects && ticksTogether(environment) ? { onOwnTicks: null } : {};
  if (system === undefined) return rateCaveatsOf(modelled);
  return jitterCaveat(
    modelled,
    (cluster, size) => predictSystem(system, { cluster, ...size }, null).simulated,
  );
}

/** Adds the verdict that an experiment's stalls and write rate ask for, since no trial shows their effect. */
export function runCaveatsIn(experiment: Experiment): RunCaveats {
  const caveats = rateCaveatsIn(experiment);
  if (!isJudged(experiment)) return caveats;
  const { risk, hardship } = stabilityIn(experiment);
  return {
    ...caveats,
    keepsLeader: risk !== 'unstable',
    ...(hardship && { hardship }),
    calculatedSpuriousPerDay: expectedSpuriousPerDay(experiment),
  };
}

/** Whether the failover model covers trials of this kind on the cluster. */
function isModelled(cluster: ClusterDescription, kind: ExperimentKind = 'leader-crash'): boolean {
  return (
    kind === 'leader-crash' &&
    cluster.synchronisedHeartbeat &&
    !hasCoreOnlySetting(cluster) &&
    cluster.nodes - 1 - cluster.down.length >= majorityOf(cluster.nodes)
  );
}

function figuresOf({ simulated }: Prediction): FailoverFigures | null {
  if (simulated === null) return null;
  const { trials, splitVoteRate, downtimeMs } = simulated.summary;
  return {
    splitVotes: splitVoteRate.value ?? 1,
    crashes: trials,
    p50DowntimeMs: downtimeMs.p50,
    p99DowntimeMs: downtimeMs.p99,
  };
}
