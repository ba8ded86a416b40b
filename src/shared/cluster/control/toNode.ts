import * as z from 'zod/mini';
import { distributionSchema } from '../../delays/distribution';
import { nodeIdSchema } from '../../basics/ids';
import { lossBurstsSchema } from '../lossBursts';
import { durabilitySchema, timingSchema } from '../settings';

/**
 * The control channel between the lab and one node process (IPC, structured clone). Raft itself never uses it:
 * nodes speak UDP to each other. Times are monotonic ms (`monotonicMs`), the same in all processes of a machine.
 */

/** So many entries of a log are shown at most. */
export const MAX_SHOWN_ENTRIES = 200;

export const portSchema = z.int().check(z.minimum(0), z.maximum(65_535));

/**
 * The conditions of one directed link, applied by its sender. Only the delay is applied by the receiver: a message that
 * has left still arrives when its sender is killed or paused meanwhile.
 */
export const linkRuleSchema = z.object({
  to: nodeIdSchema,
  cut: z.boolean(),
  /** Probability that a datagram vanishes. */
  loss: z.number().check(z.minimum(0), z.maximum(1)),
  /** In addition to `loss`. */
  lossBursts: z.nullable(lossBurstsSchema),
  /** One-way delay drawn for each datagram. */
  delay: distributionSchema,
  /** Probability that a datagram is sent twice. */
  duplicate: z.number().check(z.minimum(0), z.maximum(1)),
});
export type LinkRule = z.infer<typeof linkRuleSchema>;

/** How often a node reports to its lab, and what. */
export const reportingSchema = z.object({
  /** How long a report may wait, so that it has more in it, ms. */
  intervalMs: z.number().check(z.minimum(1), z.maximum(10_000)),
  /**
   * Is a reset of the election timer worth a report? Each heartbeat causes one, and only a window that draws timers
   * needs them.
   */
  deadlines: z.boolean(),
});
export type Reporting = z.infer<typeof reportingSchema>;

export const nodeConfigSchema = z.object({
  id: nodeIdSchema,
  /** Who votes as long as its log says nothing else; empty for a node that joins a running cluster. */
  servers: z.array(nodeIdSchema),
  /** Unsigned 32-bit number in every datagram's header. */
  clusterId: z.int().check(z.minimum(0), z.maximum(0xffff_ffff)),
  /** 32 random bytes, hex: authenticates datagrams of this cluster. */
  key: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
  /** Seed of this node's generators (timeouts; link conditioner; slow disk). */
  seed: z.int(),
  timing: timingSchema,
  /** UDP port on 127.0.0.1; 0 lets the system choose. A restarted node asks for the port it had, and may get another. */
  port: portSchema,
  durability: durabilitySchema,
  /** The write-ahead log's path; null only with durability `memory`. */
  walPath: z.nullable(z.string()),
  /** How long a durable write takes at least. */
  persist: distributionSchema,
  links: z.array(linkRuleSchema),
  /** One in this many messages is traced; 0 traces none. */
  traceEvery: z.int().check(z.minimum(0)),
  reporting: reportingSchema,
});
export type NodeConfig = z.infer<typeof nodeConfigSchema>;

/** A client's command (see kv/command.ts for its bytes), and the number under which it is answered. */
export interface ClientRequest {
  readonly requestId: number;
  readonly command: Uint8Array;
}

/**
 * Asks what a node has in its log, `count` entries from an index on; null: the newest. It answers `log` as soon as it takes
 * part in its cluster, and not before.
 */
const readLogSchema = z.object({
  type: z.literal('readLog'),
  requestId: z.int(),
  fromIndex: z.nullable(z.int().check(z.minimum(1))),
  count: z.int().check(z.minimum(1), z.maximum(MAX_SHOWN_ENTRIES)),
});
export type ReadLog = z.infer<typeof readLogSchema>;

export const toNodeSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('start'), config: nodeConfigSchema }),
  /** Everyone's port, own included. The node starts taking part when it has this. */
  z.object({ type: z.literal('peers'), ports: z.array(z.tuple([nodeIdSchema, portSchema])) }),
  z.object({ type: z.literal('retune'), applyAtMs: z.number(), timing: timingSchema }),
  /** How long writes take at least from now on. */
  z.object({ type: z.literal('persist'), delay: distributionSchema }),
  z.object({ type: z.literal('links'), applyAtMs: z.number(), links: z.array(linkRuleSchema) }),
  z.object({ type: z.literal('campaign') }),
  /** To all followers, at that time (monotonic ms); absent: now. */
  z.object({ type: z.literal('heartbeat'), atMs: z.optional(z.number()) }),
  z.object({ type: z.literal('transfer'), target: nodeIdSchema }),
  /** Only a leader does, and only when it can: the lab asks until it is done. */
  z.object({ type: z.literal('changeServers'), change: z.enum(['add', 'remove']), server: nodeIdSchema }),
  z.object({
    type: z.literal('setElectionDeadline'),
    deadlineMs: z.number(),
    /** The countdown starts now, not at the timer's last reset. */
    restart: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('trace'), every: z.int().check(z.minimum(0)) }),
  z.object({ type: z.literal('reportEvery'), intervalMs: reportingSchema.shape.intervalMs }),
  /** Many `ClientRequest`s, packed (node/clientMessages.ts). Each is answered once, unless the node ends before. */
  z.object({ type: z.literal('requests'), requests: z.instanceof(Uint8Array) }),
  readLogSchema,
  /** Asks for a report now, even if nothing has changed. */
  z.object({ type: z.literal('report') }),
  /** Replaces the applied entries with a snapshot, unless the snapshot would be larger. */
  z.object({ type: z.literal('compact') }),
  /** An idle node saves power: it reports rarely and, if allowed, sends heartbeats late. Election timers stay exact. */
  z.object({ type: z.literal('idle'), isIdle: z.boolean(), mayDelayHeartbeats: z.boolean() }),
  /** No timer fires until `thaw`. Unlike a pause, a freeze is no fault: all nodes stop together, and answer the lab. */
  z.object({ type: z.literal('freeze') }),
  /** Timers start again. Election timers get `graceMs` more, in which the leader's first heartbeat arrives. */
  z.object({ type: z.literal('thaw'), timing: timingSchema, graceMs: z.number() }),
  /** The node does nothing until `resume`. Datagrams and other messages wait meanwhile. */
  z.object({ type: z.literal('pause') }),
  z.object({ type: z.literal('resume') }),
  z.object({ type: z.literal('stop') }),
]);
export type ToNode = z.infer<typeof toNodeSchema>;
