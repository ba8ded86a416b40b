import * as z from 'zod/mini';
import { clusterSettingsSchema } from './settings';

/** The third-party systems that the lab can start and measure. */
export const measuredSystemSchema = z.enum(['etcd', 'nats', 'ovsdb']);
export type MeasuredSystem = z.infer<typeof measuredSystemSchema>;

/** Whether the lab can start and measure servers of this system. */
export function isMeasured(system: string): system is MeasuredSystem {
  return measuredSystemSchema.safeParse(system).success;
}

/** A cluster to start: its settings, and the system to run (by default the built-in nodes). */
export const wantedClusterSchema = z.safeExtend(clusterSettingsSchema, {
  system: z.optional(measuredSystemSchema),
});
export type WantedCluster = z.infer<typeof wantedClusterSchema>;
