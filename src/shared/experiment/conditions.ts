import { z } from 'zod';
import { linkRuleSchema } from '../cluster/control/toNode';
import { distributionSchema } from '../delays/distribution';
import { nodeIdSchema, type NodeId } from '../basics/ids';
import { timeoutRangeSchema } from '../cluster/settings';
import { faultScheduleSchema } from './faultSchedule';

/**
 * The conditions of all trials, besides the cluster's settings: switches from the Raft paper's §9.3, settings of single
 * servers and links, and the fault schedule. Single disks and links need real nodes.
 */

/** When in the heartbeat interval the disturbance comes. */
const offsetSchema = z.union([z.literal('uniform'), z.number().min(0).max(1)], {
  error: '"uniform", or a fraction of the heartbeat interval from 0 to 1',
});

/** A directed link that differs from the cluster's settings. Absent fields are the cluster's. */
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
   * The leader sends a heartbeat to everyone just before the disturbance, so all followers' timers start together
   * (§9.3). Another system's leader cannot be asked to: the disturbance comes at any time between two heartbeats.
   */
  synchronisedHeartbeat: z.boolean().default(true),
  /**
   * When the disturbance comes: `uniform` in the heartbeat interval (§9.3), or always at the same share of it, 0 to 1.
   */
  crashOffset: offsetSchema.default('uniform'),
  /** The range of candidates' timeouts (Howard et al.); null: the same range as followers. */
  candidateTimeout: z.nullable(timeoutRangeSchema).default(null),
  /** Who leads when a trial begins; absent: whom elections have made leader. */
  leader: z.optional(nodeIdSchema),
  /** Timeout ranges of single servers. */
  nodeTimeouts: z
    .array(z.strictObject({ node: nodeIdSchema, range: timeoutRangeSchema }))
    .refine((own) => areDistinct(own.map(({ node }) => node)), { error: 'at most one range per node' })
    .default([]),
  /** How long durable writes of single servers take at least, in place of `environment.persist`. */
  slowDisks: z
    .array(z.strictObject({ node: nodeIdSchema, delay: distributionSchema }))
    .refine((own) => areDistinct(own.map(({ node }) => node)), { error: 'at most one delay per node' })
    .default([]),
  /** Links when a trial begins. */
  links: z
    .array(linkSchema)
    .refine((own) => areDistinct(own.map(({ from, to }) => `${from}>${to}`)), {
      error: 'at most one entry per link and direction',
    })
    .default([]),
  /** Servers that are down when a trial begins. */
  down: z.array(nodeIdSchema).refine(areDistinct, { error: 'each node may appear only once' }).default([]),
  /** The fault schedule. */
  timeline: faultScheduleSchema.default([]),
});
export type Conditions = z.infer<typeof conditionsSchema>;

/** The defaults: those of the paper, one timeout range for all, and no faults but the disturbance. */
export const DEFAULT_CONDITIONS: Conditions = conditionsSchema.parse({});

function areDistinct(values: readonly (NodeId | string)[]): boolean {
  return new Set(values).size === values.length;
}
