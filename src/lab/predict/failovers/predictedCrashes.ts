import { cached, LruCache } from '../../../shared/basics/cache';
import { LabError } from '../../../shared/basics/errors';
import { isNone } from '../../../shared/delays/distribution';
import { asSimulated, type ClusterDescription, type EveryField } from '../../../shared/predict/description';
import { PREDICTED_ELECTIONS, type SimulatedCrashes } from '../../../shared/predict/prediction';
import { CORE_ONLY, type CoreOnly } from '../../../shared/predict/unpredicted';
import type { FailoverEnvironment } from './failoverDelays';
import { coreCrashes, needsCore } from './coreCrashes';
import { crashExperiment } from './crashExperiment';
import { electionRules } from '../electionRules';
import type { SampleSize } from './sampleSize';
import { modelledCrashes } from './simulateFailovers';

/** This file is the only source of the predicted figures that are shown for a setting of the built-in nodes. */

export const USUAL_SAMPLE: SampleSize = { elections: PREDICTED_ELECTIONS, seed: 1 };

/** A screen asks for the same few settings from several places. */
const kept = new LruCache<SimulatedCrashes | LabError>(8);

type LeftOut =
  // `electionRules` takes the timeouts and the protocol options.
  | ('electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'heartbeatMs' | 'nodeTimeouts' | 'candidateTimeout')
  | ('system' | 'preVote' | 'checkQuorum' | 'leaseReads' | 'transport' | 'blockingWrites')
  // Stalls and the write rate affect spurious elections, but no failover.
  | ('stalls' | 'writesPerSecond')
  | CoreOnly;

export function failoverEnvironment(cluster: ClusterDescription): FailoverEnvironment {
  const { nodes, latency, places = null, persist, loss, clientLoadPerSecond } = asSimulated(cluster);
  const { timerNoise, timerQuantumMs, timerPhase, leader, down, synchronisedHeartbeat } = cluster;
  // Without a spread, every environment has one shape, which makes the simulation about a fifth faster.
  return {
    nodes,
    latency,
    places,
    loss,
    clientLoadPerSecond,
    persist,
    timerNoise: isNone(timerNoise) ? undefined : timerNoise,
    timerQuantumMs,
    timerPhase,
    leader,
    down,
    synchronisedHeartbeat,
  } satisfies EveryField<LeftOut>;
}

/**
 * Simulates leader crashes with the failover model, or on the Raft core where the two would differ.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash
 */
export function predictedCrashes(cluster: ClusterDescription, size = USUAL_SAMPLE): SimulatedCrashes {
  const [rules, environment] = [electionRules(cluster), failoverEnvironment(cluster)];
  const { elections, seed, budgetEvents = 'work' } = size;
  const others = CORE_ONLY.map((field) => cluster[field]);
  const key = JSON.stringify([rules, environment, others, elections, seed, String(budgetEvents)]);
  const crashes = cached(kept, key, () =>
    needsCore(cluster) ? onCore(cluster, size) : modelledCrashes(rules, environment, size),
  );
  if (crashes instanceof LabError) throw crashes;
  return crashes;
}

/** Returns a failure instead of throwing it, because it costs as much as a result and is cached like one. */
function onCore(cluster: ClusterDescription, size: SampleSize): SimulatedCrashes | LabError {
  const experiment = crashExperiment(cluster, { trials: size.elections, seed: size.seed });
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
