import { z } from 'zod';
import { formatDistribution, type Distribution } from '../delays/distribution';
import { roundTripsInUse } from '../delays/places';
import type { Experiment } from '../experiment/experiment';

/** The one-way loss of each lossy ping file, by its samples in text form. The pairs survive an edit of the axes. */
export const pingLossesSchema = z.array(
  z.strictObject({ samples: z.string(), loss: z.number().min(0).max(1) }),
);
export type PingLosses = z.infer<typeof pingLossesSchema>;

/** Returns the delays whose ping files decide the loss of a whole cluster. */
export function sharedDelays({ cluster: { latency, places }, environment }: Experiment): Distribution[] {
  const roundTrips = places ? roundTripsInUse(places).map(([, , delay]) => delay) : [];
  return [latency, ...roundTrips, environment.ownLatency];
}

export function withPingLoss(experiment: Experiment, losses: PingLosses): Experiment {
  const used = new Set(sharedDelays(experiment).map(formatDistribution));
  const loss = losses.reduce((most, one) => (used.has(one.samples) ? Math.max(most, one.loss) : most), 0);
  return { ...experiment, cluster: { ...experiment.cluster, loss } };
}
