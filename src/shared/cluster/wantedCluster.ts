import * as z from 'zod/mini';
import { liveSettingsSchema } from './settings';

export const measuredSystemSchema = z.enum(['etcd', 'nats', 'ovsdb']);
export type MeasuredSystem = z.infer<typeof measuredSystemSchema>;

export function isMeasured(system: string): system is MeasuredSystem {
  return measuredSystemSchema.safeParse(system).success;
}

export const wantedClusterSchema = z.safeExtend(liveSettingsSchema, {
  system: z.optional(measuredSystemSchema),
});
export type WantedCluster = z.infer<typeof wantedClusterSchema>;
