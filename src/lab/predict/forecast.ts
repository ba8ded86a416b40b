import { isDeepStrictEqual } from 'node:util';
import { isNone } from '../../shared/delays/distribution';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { settingsOf } from '../../shared/experiment/liveSettings';
import { nonParticipants } from '../../shared/experiment/participants';
import { timeoutsOf, type FailoverFigures } from '../../shared/predict/advice';
import { clusterEnvironment, type RangeEnvironment } from '../../shared/predict/adviceInputs';
import type { Forecast } from '../../shared/predict/forecast';
import type { Prediction } from '../../shared/predict/prediction';
import type { RateCaveats } from '../../shared/predict/rateCaveats';
import type { Risks, Stability } from '../../shared/predict/stability';
import { unpredicted } from '../../shared/predict/unpredicted';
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
  const modelled = experiment.system === undefined ? modelOf(experiment) : null;
  return {
    usual: usualFigures(experiment, size),
    badDay: modelled && badDayOf(timeoutsOf(experiment.cluster), modelled, size),
  };
}

function usualFigures(experiment: Experiment, size: SampleSize): FailoverFigures | null {
  const { system, cluster } = experiment;
  const modelled = modelOf(experiment);
  if (modelled === null) return null;
  return system === undefined
    ? shownFigures(timeoutsOf(cluster), modelled, size)
    : figuresOf(
        predictSystem(system, { settings: settingsOf(experiment), down: modelled.down, ...size }, null),
      );
}

/** Returns an experiment's stability with its predicted p99, which an unstable range does not need in order to lose. */
export function risksIn(experiment: Experiment, size = USUAL_SAMPLE): Stability & Risks {
  const stability = stabilityIn(experiment);
  if (stability.risk === 'unstable') return stability;
  return { ...stability, predictedP99Ms: usualFigures(experiment, size)?.p99DowntimeMs };
}

/** Predicts an experiment's split-vote rate with jitter and on separate ticks, where either matters. */
export function rateCaveatsIn(experiment: Experiment): RateCaveats {
  const { kind, system, cluster, environment } = experiment;
  const modelled = modelOf(experiment);
  if (modelled === null)
    return KIND_TRAITS[kind].elects && ticksTogether(environment) ? { onOwnTicks: null } : {};
  if (system === undefined) return rateCaveatsOf(timeoutsOf(cluster), modelled);
  return jitterCaveat(
    settingsOf(experiment),
    (settings, size) => predictSystem(system, { settings, down: modelled.down, ...size }, null).simulated,
  );
}

/** Returns an experiment as the failover model takes it, or null if the model does not cover it. */
function modelOf(experiment: Experiment): RangeEnvironment | null {
  const { kind, engine, cluster, environment, conditions } = experiment;
  const { persist, timerNoise, timerQuantumMs, timerPhase } = environment;
  const down = [...nonParticipants(cluster.nodes, conditions)];
  const isCovered =
    kind === 'leader-crash' &&
    unpredicted(conditions, cluster.nodes).length === 0 &&
    isDeepStrictEqual(environment, { ...IDEAL, persist, timerNoise, timerQuantumMs, timerPhase }) &&
    cluster.nodes - 1 - down.length >= majorityOf(cluster.nodes);
  if (!isCovered) return null;
  return clusterEnvironment(settingsOf(experiment), {
    timerQuantumMs,
    timerPhase,
    down,
    leader: conditions.leader,
    // A real disk takes the assumed write time, unless the experiment states one.
    ...((engine === 'simulation' || !isNone(persist)) && { persist }),
    ...(!isNone(timerNoise) && { timerNoise }),
  });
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
