import * as z from 'zod/mini';
import { distributionSchema } from '../delays/distribution';

/** This file defines what a user can state about the machines that run a cluster: their disks and their stalls. */

export const MAX_WRITES_PER_SECOND = 1_000_000;
export const MAX_STALLS_PER_DAY = 1_000_000;

export const writeRateSchema = z.number().check(z.minimum(0), z.maximum(MAX_WRITES_PER_SECOND));

export const stallRateSchema = z.number().check(z.minimum(0), z.maximum(MAX_STALLS_PER_DAY));

/** Pauses of a whole node, such as garbage collection, a full disk queue or CPU steal. */
export const stallsSchema = z.strictObject({
  /** Stalls per node per day. */
  perDay: stallRateSchema,
  duration: distributionSchema,
});
export type Stalls = z.infer<typeof stallsSchema>;

/** The stalls assumed for each node if the user supplies none. */
export const ASSUMED_STALLS = {
  perDay: 24,
  duration: { kind: 'exponential', meanMs: 20 },
} as const satisfies Stalls;

/** A value that is omitted or null is assumed; see `describeCluster`. */
export const machineShape = {
  /** The time of a durable write. On real nodes, a write takes at least this long. */
  persist: z.optional(z.nullable(distributionSchema)),
  /** The stalls that predictions allow for. Real nodes are not made to stall. */
  stalls: z.optional(z.nullable(stallsSchema)),
  /** The durable writes per second on each node that predictions allow for. Real nodes write what the load sends. */
  writesPerSecond: z.optional(z.nullable(writeRateSchema)),
};
export type MachineSettings = z.output<z.ZodMiniObject<typeof machineShape>>;

/** Extracts the machine settings that are stated. */
export function machineSettingsOf({
  persist,
  stalls,
  writesPerSecond = null,
}: MachineSettings): MachineSettings {
  return {
    ...(persist && { persist }),
    ...(stalls && { stalls }),
    ...(writesPerSecond !== null && { writesPerSecond }),
  };
}
