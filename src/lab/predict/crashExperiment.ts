import { longestTimeoutMs } from '../../shared/cluster/nodeTimeouts';
import { DEFAULT_SETTINGS } from '../../shared/cluster/settings';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import type { ClusterTiming } from '../../shared/systems/elections';
import type { FailoverEnvironment } from '../simulation/failoverDelays';
import { LONGEST_IN_TIMEOUTS } from './sampleSize';

/** Builds the experiment in which the Raft core simulates leader crashes with this timing and environment. */
export function crashExperiment(
  { candidateTimeout, nodeTimeouts, ...timing }: Omit<ClusterTiming, 'nodes'>,
  environment: FailoverEnvironment,
  run: Pick<Experiment, 'trials' | 'seed'>,
): Experiment {
  const { nodes, latency, places, loss, clientLoadPerSecond = 0 } = environment;
  const { persist, timerNoise, timerQuantumMs, timerPhase, leader, down } = environment;
  const timeoutMs = longestTimeoutMs({ ...timing, nodes, nodeTimeouts }, candidateTimeout);
  return experimentSchema.parse({
    engine: 'simulation',
    cluster: { ...DEFAULT_SETTINGS, ...timing, nodes, latency, places, loss, clientLoadPerSecond },
    environment: { persist, timerNoise, timerQuantumMs, timerPhase },
    conditions: { leader, down, candidateTimeout, nodeTimeouts: nodeTimeouts ?? [] },
    ...run,
    trialCapMs: Math.max(1000, LONGEST_IN_TIMEOUTS * timeoutMs),
  });
}
