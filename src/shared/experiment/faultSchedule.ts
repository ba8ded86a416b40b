import { z } from 'zod';
import { nodeIdSchema, type NodeId } from '../basics/ids';
import { distributionSchema } from '../delays/distribution';

/** This file defines the fault schedule: faults at given times after the disturbance of each trial. */

/** Upper limit on a trial's time cap, outage, observation and fault times, ms (one hour). */
export const MAX_TRIAL_MS = 3_600_000;

/**
 * The node that a fault targets: a node number, `leader` (the current leader), `oldLeader` (the leader at the start of
 * the trial) or `sameLeader` (the node that `leader` resolved to in the last fault that used it).
 */
export const faultTargetSchema = z.union([nodeIdSchema, z.enum(['leader', 'oldLeader', 'sameLeader'])], {
  error: 'a node must be a number from 1, leader, oldLeader or sameLeader',
});
export type FaultTarget = z.infer<typeof faultTargetSchema>;

/**
 * Builds the schema of fault actions, which match those in cluster/action.ts. `both` includes the reverse link.
 *
 * @param node schema for a reference to a node
 * @param member schema for a node in a partition group
 */
export function faultActionSchemaOf(node: z.ZodType<FaultTarget>, member: z.core.$ZodType<NodeId>) {
  return z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('crash'), node }),
    z.strictObject({ type: z.literal('restart'), node }),
    z.strictObject({ type: z.literal('pause'), node }),
    z.strictObject({ type: z.literal('resume'), node }),
    z.strictObject({ type: z.literal('isolate'), node }),
    /** Undoes `isolate`. For a node that is not isolated, mends its cut links to other nodes that are not isolated. */
    z.strictObject({ type: z.literal('rejoin'), node }),
    /** Partitions the cluster so that only nodes in the same group communicate. Unlisted nodes form another group. */
    z.strictObject({ type: z.literal('partition'), groups: z.array(z.array(member)) }),
    z.strictObject({ type: z.literal('cut'), from: node, to: node, both: z.boolean().default(true) }),
    z.strictObject({ type: z.literal('mend'), from: node, to: node, both: z.boolean().default(true) }),
    /** Ends every cut, isolation and partition, and returns every link to the cluster's settings. */
    z.strictObject({ type: z.literal('heal') }),
    z.strictObject({ type: z.literal('campaign'), node }),
    z.strictObject({ type: z.literal('transfer'), to: node }),
  ]);
}

export const faultActionSchema = z.discriminatedUnion('type', [
  ...faultActionSchemaOf(faultTargetSchema, nodeIdSchema).options,
  /** Removes a node from the cluster. A leader transfers leadership first. */
  z.strictObject({ type: z.literal('remove'), node: faultTargetSchema }),
  /** Adds a removed node back, first as a learner and then as a voter. */
  z.strictObject({ type: z.literal('add'), node: faultTargetSchema }),
  /** Sets a node's minimum durable write time, without affecting its network. Null restores the pre-trial value. */
  z.strictObject({
    type: z.literal('slowDisk'),
    node: faultTargetSchema,
    delay: z.nullable(distributionSchema),
  }),
]);
export type FaultAction = z.infer<typeof faultActionSchema>;

export const faultScheduleSchema = z
  .array(
    z.strictObject({
      /** Time of the fault in ms after the disturbance, or after the start of the observation. */
      atMs: z.number().min(0).max(MAX_TRIAL_MS),
      action: faultActionSchema,
    }),
  )
  .max(1000);
export type FaultSchedule = z.infer<typeof faultScheduleSchema>;

/** Returns the nodes that an action refers to by number. */
export function nodesNamed(action: FaultAction): NodeId[] {
  const named: FaultTarget[] =
    'node' in action
      ? [action.node]
      : 'from' in action
        ? [action.from, action.to]
        : 'to' in action
          ? [action.to]
          : 'groups' in action
            ? action.groups.flat()
            : [];
  return named.filter((each) => typeof each === 'number');
}
