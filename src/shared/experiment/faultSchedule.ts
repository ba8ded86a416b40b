import { z } from 'zod';
import { nodeIdSchema, type NodeId } from '../basics/ids';
import { distributionSchema } from '../delays/distribution';

/** The fault schedule: faults at given times after the disturbance of each trial. */

/** The longest time in an experiment, ms: an hour. */
export const MAX_TRIAL_MS = 3_600_000;

/**
 * A node's number, `leader` (who leads at that time), `oldLeader` (who led when the trial began) or `sameLeader` (who
 * `leader` was in the latest earlier fault that named it).
 */
export const faultTargetSchema = z.union([nodeIdSchema, z.enum(['leader', 'oldLeader', 'sameLeader'])], {
  error: 'a node must be a number from 1, leader, oldLeader or sameLeader',
});
export type FaultTarget = z.infer<typeof faultTargetSchema>;

/**
 * The same as the actions in cluster/action.ts. `both` includes the opposite direction.
 *
 * @param node how a node is named
 * @param member how a node of a group is named
 */
export function faultActionSchemaOf(node: z.ZodType<FaultTarget>, member: z.core.$ZodType<NodeId>) {
  return z.discriminatedUnion('type', [
    z.strictObject({ type: z.literal('crash'), node }),
    z.strictObject({ type: z.literal('restart'), node }),
    z.strictObject({ type: z.literal('pause'), node }),
    z.strictObject({ type: z.literal('resume'), node }),
    z.strictObject({ type: z.literal('isolate'), node }),
    /** Undoes `isolate`. For a node that is not isolated, mends all its links. */
    z.strictObject({ type: z.literal('rejoin'), node }),
    /** Only nodes of the same group reach each other. Nodes without a group form one more. */
    z.strictObject({ type: z.literal('partition'), groups: z.array(z.array(member)) }),
    z.strictObject({ type: z.literal('cut'), from: node, to: node, both: z.boolean().default(true) }),
    z.strictObject({ type: z.literal('mend'), from: node, to: node, both: z.boolean().default(true) }),
    /** Ends every cut, isolation and partition. */
    z.strictObject({ type: z.literal('heal') }),
    z.strictObject({ type: z.literal('campaign'), node }),
    z.strictObject({ type: z.literal('transfer'), to: node }),
  ]);
}

export const faultActionSchema = z.discriminatedUnion('type', [
  ...faultActionSchemaOf(faultTargetSchema, nodeIdSchema).options,
  /** It leaves the cluster. A leader hands over first. */
  z.strictObject({ type: z.literal('remove'), node: faultTargetSchema }),
  /** It was removed, and comes back: first as a learner, then with a vote. */
  z.strictObject({ type: z.literal('add'), node: faultTargetSchema }),
  /** How long its durable writes take at least from now on; null: as before the trial. Its network still works. */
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
      /** After the disturbance, or after the beginning of the observation, ms. */
      atMs: z.number().min(0).max(MAX_TRIAL_MS),
      action: faultActionSchema,
    }),
  )
  .max(1000);
export type FaultSchedule = z.infer<typeof faultScheduleSchema>;

/** The nodes that an action names by number. */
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
