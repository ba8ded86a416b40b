import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import type { FailoverFigures } from '../../shared/predict/advice';
import { describeExperiment, type ClusterDescription } from '../../shared/predict/description';
import type { Forecast } from '../../shared/predict/forecast';
import type { Prediction } from '../../shared/predict/prediction';
import type { RateCaveats } from '../../shared/predict/rateCaveats';
import type { Risks, Stability } from '../../shared/predict/stability';
import { hasCoreOnlySetting, unpredicted } from '../../shared/predict/unpredicted';
import { majorityOf } from '../../shared/basics/ids';
import { USUAL_SAMPLE } from './predictedCrashes';
import { predictSystem } from './predictSystem';
import { jitterCaveat, rateCaveatsOf, ticksTogether } from './rateCaveats';
import type { SampleSize } from './sampleSize';
import { badDayOf, shownFigures } from './shownFigures';
import { stabilityIn } from './stability';

/** Simulated crashes that the rows of a table share, so that many of them still take only a few seconds. */
const CRASHES = { inAll: 400_000, leastEach: 1000 };

export function sampleForEachOf(rows: number, inAll: number = CRASHES.inAll): SampleSize {
  const share = Math.max(CRASHES.leastEach, Math.floor(inAll / rows));
  return { ...USUAL_SAMPLE, elections: Math.min(USUAL_SAMPLE.elections, share) };
}

/** Predicts an experiment's leader crashes, on a usual day and on a bad one. */
export function forecastOf(experiment: Experiment, size = USUAL_SAMPLE): Forecast {
  const cluster = modelOf(experiment);
  return {
    usual: cluster && usualFigures(cluster, size),
    badDay: cluster === null || cluster.system !== undefined ? null : badDayOf(cluster, size),
  };
}

function usualFigures(cluster: ClusterDescription, size: SampleSize): FailoverFigures | null {
  return cluster.system === undefined
    ? shownFigures(cluster, size)
    : figuresOf(predictSystem(cluster.system, { cluster, ...size }, null));
}

/** Returns an experiment's stability with its predicted p99, which an unstable range does not need in order to lose. */
export function risksIn(experiment: Experiment, size = USUAL_SAMPLE): Stability & Risks {
  const stability = stabilityIn(experiment);
  if (stability.risk === 'unstable') return stability;
  const cluster = modelOf(experiment);
  return { ...stability, predictedP99Ms: (cluster && usualFigures(cluster, size))?.p99DowntimeMs };
}

/** Predicts an experiment's split-vote rate with jitter and on separate ticks, where either matters. */
export function rateCaveatsIn(experiment: Experiment): RateCaveats {
  const { kind, system, environment } = experiment;
  const modelled = modelOf(experiment);
  if (modelled === null)
    return KIND_TRAITS[kind].elects && ticksTogether(environment) ? { onOwnTicks: null } : {};
  if (system === undefined) return rateCaveatsOf(modelled);
  return jitterCaveat(
    modelled,
    (cluster, size) => predictSystem(system, { cluster, ...size }, null).simulated,
  );
}

/** Returns an experiment's cluster, or null if the failover model does not cover the experiment. */
function modelOf(experiment: Experiment): ClusterDescription | null {
  const cluster = describeExperiment(experiment);
  const isCovered =
    experiment.kind === 'leader-crash' &&
    unpredicted(experiment.conditions, cluster.nodes).length === 0 &&
    !hasCoreOnlySetting(cluster) &&
    cluster.nodes - 1 - cluster.down.length >= majorityOf(cluster.nodes);
  return isCovered ? cluster : null;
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
