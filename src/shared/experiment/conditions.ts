import { z } from 'zod';
import { linkRuleSchema } from '../cluster/control/toNode';
import { distributionSchema } from '../delays/distribution';
import { nodeIdSchema, type NodeId } from '../basics/ids';
import { nodeTimeoutsSchema, timeoutRangeSchema } from '../cluster/settings';
import { faultScheduleSchema } from './faultSchedule';

/**
 * This file defines the conditions that apply in every trial, besides the cluster's settings: options from the Raft
 * paper's §9.3, per-node and per-link settings, and the fault schedule.
 */

/** Position of the disturbance within the heartbeat interval: a fraction, or `uniform` for a random one. */
const offsetSchema = z.union([z.literal('uniform'), z.number().min(0).max(1)], {
  error: '"uniform", or a fraction of the heartbeat interval from 0 to 1',
});

/** Overrides for one directed link. Omitted fields use the cluster's settings. */
const linkSchema = z
  .strictObject({
    from: nodeIdSchema,
    to: nodeIdSchema,
    cut: z.boolean().default(false),
    loss: z.optional(linkRuleSchema.shape.loss),
    delay: z.optional(distributionSchema),
    duplicate: z.optional(linkRuleSchema.shape.duplicate),
  })
  .refine(({ from, to }) => from !== to, { error: 'a link must connect two different nodes', path: ['to'] });

export const conditionsSchema = z.strictObject({
  /**
   * Whether the leader broadcasts a heartbeat just before the disturbance, so that all followers' timers start together
   * (§9.3). Third-party systems cannot do this: their disturbance comes at any time between heartbeats.
   */
  synchronisedHeartbeat: z.boolean().default(true),
  /** Position of the disturbance in the heartbeat interval: `uniform` for random (§9.3), or a fraction from 0 to 1. */
  crashOffset: offsetSchema.default('uniform'),
  /** Election timeout range for candidates (Howard et al.). Null uses the followers' range. */
  candidateTimeout: z.nullable(timeoutRangeSchema).default(null),
  /** The node that leads at the start of each trial. Defaults to whichever node was elected. */
  leader: z.optional(nodeIdSchema),
  nodeTimeouts: z._default(nodeTimeoutsSchema, []),
  /** Per-node minimum duration of durable writes, overriding `environment.persist`. */
  slowDisks: z
    .array(z.strictObject({ node: nodeIdSchema, delay: distributionSchema }))
    .refine((own) => areDistinct(own.map(({ node }) => node)), { error: 'at most one delay per node' })
    .default([]),
  /** Per-link conditions at the start of each trial. */
  links: z
    .array(linkSchema)
    .refine((own) => areDistinct(own.map(({ from, to }) => `${from}>${to}`)), {
      error: 'at most one entry per link and direction',
    })
    .default([]),
  /** Servers that are down when a trial begins. */
  down: z.array(nodeIdSchema).refine(areDistinct, { error: 'each node may appear only once' }).default([]),
  timeline: faultScheduleSchema.default([]),
});
export type Conditions = z.infer<typeof conditionsSchema>;

/** The default conditions, as in the Raft paper: one timeout range for all nodes, and no faults but the disturbance. */
export const DEFAULT_CONDITIONS: Conditions = conditionsSchema.parse({});

function areDistinct(values: readonly (NodeId | string)[]): boolean {
  return new Set(values).size === values.length;
}
