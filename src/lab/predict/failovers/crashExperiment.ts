import { z } from 'zod';
import { longestTimeoutMs } from '../../../shared/cluster/nodeTimeouts';
import { clusterSettingsSchema } from '../../../shared/cluster/settings';
import { conditionsSchema } from '../../../shared/experiment/conditions';
import { environmentSchema } from '../../../shared/experiment/environment';
import { experimentSchema, type Experiment } from '../../../shared/experiment/experiment';
import { asSimulated, type ClusterDescription } from '../../../shared/predict/description';
import { LONGEST_IN_TIMEOUTS } from './sampleSize';

/** Each part of an experiment takes all of its own fields from a description. No crash depends on the stalls or the write rate. */
const PARTS = {
  cluster: z.object(clusterSettingsSchema.shape),
  environment: z.object(environmentSchema.shape),
  conditions: z.object(conditionsSchema.shape),
};

/** Builds the experiment in which the Raft core simulates a cluster's leader crashes. */
export function crashExperiment(
  cluster: ClusterDescription,
  run: Pick<Experiment, 'trials' | 'seed'>,
): Experiment {
  const simulated = { ...asSimulated(cluster), nodeTimeouts: cluster.nodeTimeouts ?? [] };
  return experimentSchema.parse({
    engine: 'simulation',
    ...Object.fromEntries(Object.entries(PARTS).map(([part, schema]) => [part, schema.parse(simulated)])),
    ...run,
    trialCapMs: Math.max(1000, LONGEST_IN_TIMEOUTS * longestTimeoutMs(cluster, cluster.candidateTimeout)),
  });
}
