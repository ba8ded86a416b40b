import { cached, LruCache } from '../../shared/basics/cache';
import { LabError } from '../../shared/basics/errors';
import { atShortestRange } from '../../shared/cluster/nodeTimeouts';
import { timingAt, type Timeouts } from '../../shared/predict/advice';
import type { RangeEnvironment } from '../../shared/predict/adviceInputs';
import { PREDICTED_ELECTIONS, type SimulatedCrashes } from '../../shared/predict/prediction';
import { clusterElections, type ClusterTiming, type ElectionRules } from '../../shared/systems/elections';
import type { FailoverEnvironment } from '../simulation/failoverDelays';
import { coreCrashes, needsCore } from './coreCrashes';
import { crashExperiment } from './crashExperiment';
import type { SampleSize } from './sampleSize';
import { modelledCrashes } from './simulateFailovers';

/** This file is the only source of the predicted figures that are shown for a setting of the built-in nodes. */

export const USUAL_SAMPLE: SampleSize = { elections: PREDICTED_ELECTIONS, seed: 1 };

/** A screen asks for the same few settings from several places. */
const kept = new LruCache<SimulatedCrashes | LabError>(8);

export function timingIn(timeouts: Timeouts, environment: RangeEnvironment): ClusterTiming {
  const { nodes, candidateTimeout, nodeTimeouts } = environment;
  return {
    nodes,
    ...timingAt(timeouts, environment),
    ...(candidateTimeout && { candidateTimeout }),
    ...(nodeTimeouts && { nodeTimeouts }),
  };
}

export function rulesIn(timeouts: Timeouts, environment: RangeEnvironment): ElectionRules {
  return clusterElections(timingIn(timeouts, environment));
}

/** Returns the rules by which to judge whether leaders last: with ranges per node, those of the shortest range. */
export function stabilityRulesIn(timeouts: Timeouts, environment: RangeEnvironment): ElectionRules {
  const rules = clusterElections(atShortestRange(timingIn(timeouts, environment)));
  return environment.leasesOnly ? { ...rules, stepsDown: null } : rules;
}

/** Returns the parts of an environment that affect a failover, with the crash timed as in a measurement. */
export function failoverEnvironment(environment: RangeEnvironment): FailoverEnvironment {
  const { nodes, latency, places = null, persist, loss, clientLoadPerSecond = 0 } = environment;
  const { timerNoise, timerQuantumMs = 0, timerPhase = 'shared', leader, down = [] } = environment;
  // Without a spread, every environment has one shape, which makes the simulation about a fifth faster.
  return {
    nodes,
    latency,
    places,
    loss,
    clientLoadPerSecond,
    persist,
    timerNoise,
    timerQuantumMs,
    timerPhase,
    leader,
    down,
    synchronisedHeartbeat: true,
  };
}

/**
 * Simulates leader crashes with the failover model, or on the Raft core where the two would differ.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash
 */
export function predictedCrashes(
  timeouts: Timeouts,
  given: RangeEnvironment,
  size = USUAL_SAMPLE,
): SimulatedCrashes {
  const [timing, environment] = [timingIn(timeouts, given), failoverEnvironment(given)];
  const { elections, seed, budgetEvents = 'work' } = size;
  const key = JSON.stringify([timing, environment, elections, seed, String(budgetEvents)]);
  const crashes = cached(kept, key, () => simulate(timing, environment, size));
  if (crashes instanceof LabError) throw crashes;
  return crashes;
}

/** Returns a failure instead of throwing it, because it costs as much as a result and is cached like one. */
function simulate(
  timing: ClusterTiming,
  environment: FailoverEnvironment,
  size: SampleSize,
): SimulatedCrashes | LabError {
  if (!needsCore(timing, environment)) return modelledCrashes(clusterElections(timing), environment, size);
  const experiment = crashExperiment(timing, environment, { trials: size.elections, seed: size.seed });
  try {
    return coreCrashes(experiment, size, size.budgetEvents !== Infinity);
  } catch (error) {
    if (error instanceof LabError) return error;
    throw error;
  }
}

/** Like `predictedCrashes`, but returns null if no leader lasts until its crash. */
export function crashesIfAny(...question: Parameters<typeof predictedCrashes>): SimulatedCrashes | null {
  try {
    return predictedCrashes(...question);
  } catch (error) {
    if (error instanceof LabError) return null;
    throw error;
  }
}
