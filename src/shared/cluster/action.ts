import { z } from 'zod';
import { linkRuleSchema } from './control/toNode';
import { distributionSchema } from '../delays/distribution';
import { nodeIdSchema } from '../basics/ids';
import { SLOW_MOTIONS } from './slowMotion';

/** Actions that can be applied to the live cluster. `both` includes a link's reverse direction. */
export const actionSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('crash'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('crashLeader') }),
  z.strictObject({ type: z.literal('restart'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('restartAll') }),
  /** Crashes a node and restarts it with an empty disk. Irreversible, and Raft's guarantees no longer hold (§5.1). */
  z.strictObject({ type: z.literal('wipe'), node: nodeIdSchema }),
  /** Adds a new or previously removed node, first as a learner and then as a voter. Null picks the next free id. */
  z.strictObject({ type: z.literal('add'), node: z.nullable(nodeIdSchema) }),
  /** Removes a node from the cluster, whether or not it is running, and ends its process. */
  z.strictObject({ type: z.literal('remove'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('removeLeader') }),
  /** Sets a node's minimum durable write time, which persists across restarts. Null restores the cluster's value. */
  z.strictObject({
    type: z.literal('slowDisk'),
    node: nodeIdSchema,
    delay: z.nullable(distributionSchema),
  }),
  z.strictObject({ type: z.literal('pause'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('resume'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('isolate'), node: nodeIdSchema }),
  /** Undoes `isolate`. For a node that is not isolated, mends its cut links to other nodes that are not isolated. */
  z.strictObject({ type: z.literal('rejoin'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('partitionLeader') }),
  /** Partitions the cluster so that only nodes in the same group communicate. Unlisted nodes form another group. */
  z.strictObject({ type: z.literal('partition'), groups: z.array(z.array(nodeIdSchema)) }),
  z.strictObject({ type: z.literal('cut'), from: nodeIdSchema, to: nodeIdSchema, both: z.boolean() }),
  z.strictObject({ type: z.literal('mend'), from: nodeIdSchema, to: nodeIdSchema, both: z.boolean() }),
  /** Overrides one directed link's loss, delay and duplication. A null field uses the cluster's setting. */
  z.strictObject({
    type: z.literal('condition'),
    from: nodeIdSchema,
    to: nodeIdSchema,
    loss: z.nullable(linkRuleSchema.shape.loss),
    delay: z.nullable(distributionSchema),
    duplicate: z.nullable(linkRuleSchema.shape.duplicate),
  }),
  /** Ends every cut and isolation, and returns every link to the cluster's settings. */
  z.strictObject({ type: z.literal('heal') }),
  z.strictObject({ type: z.literal('campaign'), node: nodeIdSchema }),
  z.strictObject({ type: z.literal('transfer'), to: nodeIdSchema }),
  /** Makes all followers' election timers fire together, to force a split vote. */
  z.strictObject({ type: z.literal('alignTimers') }),
  /** Spreads the followers' election timers evenly over the timeout range. */
  z.strictObject({ type: z.literal('spreadTimers') }),
  /** Submits one client write to the leader. */
  z.strictObject({
    type: z.literal('propose'),
    key: z.string().min(1).max(200),
    value: z.string().max(2000),
  }),
  /** Overrides one node's election timeout range. Null restores the cluster's range. */
  z.strictObject({
    type: z.literal('nodeTimeout'),
    node: nodeIdSchema,
    range: z.strictObject({ minMs: z.number().min(1), maxMs: z.number().min(1) }).nullable(),
  }),
  /** Slows the whole cluster by the factor `times`. Null restores full speed. */
  z.strictObject({ type: z.literal('slowMotion'), times: z.literal(SLOW_MOTIONS).nullable() }),
]);
export type Action = z.infer<typeof actionSchema>;
