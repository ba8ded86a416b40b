import { isDeepStrictEqual } from 'node:util';
import { isNone } from '../../shared/delays/distribution';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import { nonParticipants } from '../../shared/experiment/participants';
import { timeoutsOf, type FailoverFigures } from '../../shared/predict/advice';
import { clusterEnvironment } from '../../shared/predict/adviceInputs';
import type { Forecast } from '../../shared/predict/forecast';
import type { Prediction } from '../../shared/predict/prediction';
import { unpredicted } from '../../shared/predict/unpredicted';
import { majorityOf } from '../../shared/basics/ids';
import { USUAL_SAMPLE } from './predictedCrashes';
import { predictSystem } from './predictSystem';
import type { SampleSize } from './sampleSize';
import { badDayOf, shownFigures } from './shownFigures';

/** Simulated crashes that the rows of a table share, so that many of them still take only a few seconds. */
const CRASHES = { inAll: 400_000, leastEach: 1000 };

export function sampleForEachOf(rows: number): SampleSize {
  const share = Math.max(CRASHES.leastEach, Math.floor(CRASHES.inAll / rows));
  return { ...USUAL_SAMPLE, elections: Math.min(USUAL_SAMPLE.elections, share) };
}

/** Predicts an experiment's leader crashes, on a usual day and on a bad one. */
export function forecastOf(experiment: Experiment, size = USUAL_SAMPLE): Forecast {
  const { engine, system, cluster, environment, conditions } = experiment;
  const down = [...nonParticipants(cluster.nodes, conditions)];
  if (!isPredicted(experiment) || cluster.nodes - 1 - down.length < majorityOf(cluster.nodes))
    return { usual: null, badDay: null };
  if (system !== undefined)
    return {
      usual: figuresOf(predictSystem(system, { settings: cluster, down, ...size }, null)),
      badDay: null,
    };
  const { persist, timerNoise, timerQuantumMs } = environment;
  const modelled = clusterEnvironment(cluster, {
    timerQuantumMs,
    down,
    leader: conditions.leader,
    // A real disk takes the assumed write time, unless the experiment states one.
    ...((engine === 'simulation' || !isNone(persist)) && { persist }),
    ...(!isNone(timerNoise) && { timerNoise }),
  });
  const timeouts = timeoutsOf(cluster);
  return { usual: shownFigures(timeouts, modelled, size), badDay: badDayOf(timeouts, modelled, size) };
}

function isPredicted({ kind, cluster, environment, conditions }: Experiment): boolean {
  const { persist, timerNoise, timerQuantumMs } = environment;
  return (
    kind === 'leader-crash' &&
    unpredicted(conditions, cluster.nodes).length === 0 &&
    isDeepStrictEqual(environment, { ...IDEAL, persist, timerNoise, timerQuantumMs })
  );
}

function figuresOf({ simulated }: Prediction): FailoverFigures | null {
  if (simulated === null) return null;
  const { splitVoteRate, downtimeMs } = simulated.summary;
  return {
    splitVotes: splitVoteRate.value ?? 1,
    p50DowntimeMs: downtimeMs.p50,
    p99DowntimeMs: downtimeMs.p99,
  };
}
