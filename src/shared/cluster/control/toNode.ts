import * as z from 'zod/mini';
import { distributionSchema } from '../../delays/distribution';
import { retransmissionSchema } from '../../delays/retransmission';
import { nodeIdSchema } from '../../basics/ids';
import { lossBurstsSchema } from '../lossBursts';
import { durabilitySchema, timingSchema } from '../settings';

/**
 * This file defines the control channel from the lab to one node process (IPC, structured clone). Raft traffic between
 * nodes uses UDP instead. Times are cluster ms (see `Stretch`), on which the lab and the nodes agree.
 */

/** Maximum number of log entries that one request can read for display. */
export const MAX_SHOWN_ENTRIES = 200;

export const portSchema = z.int().check(z.minimum(0), z.maximum(65_535));

/**
 * The conditions of one directed link. The sender applies all of them except the delay, which the receiver applies so
 * that a message in flight still arrives if its sender is killed or paused.
 */
export const linkRuleSchema = z.object({
  to: nodeIdSchema,
  cut: z.boolean(),
  /** Probability that a datagram is lost. */
  loss: z.number().check(z.minimum(0), z.maximum(1)),
  /** Bursts of packet loss in addition to the constant `loss`. Null for none. */
  lossBursts: z.nullable(lossBurstsSchema),
  /** One-way delay drawn for each datagram. */
  delay: distributionSchema,
  /** Probability that a datagram is sent twice. */
  duplicate: z.number().check(z.minimum(0), z.maximum(1)),
  /** Set if the link behaves like a TCP connection: it delivers in order, and resends what `loss` and bursts lose. */
  tcp: z.optional(retransmissionSchema),
});
export type LinkRule = z.infer<typeof linkRuleSchema>;

export const reportingSchema = z.object({
  /** How long a report may wait to collect more data, ms. */
  intervalMs: z.number().check(z.minimum(1), z.maximum(10_000)),
  /**
   * Whether an election timer reset triggers a report. Every heartbeat causes a reset, and only a window that draws the
   * timers needs them.
   */
  deadlines: z.boolean(),
});
export type Reporting = z.infer<typeof reportingSchema>;

export const nodeConfigSchema = z.object({
  id: nodeIdSchema,
  /** The initial voters, until the log holds a configuration. Empty for a node that joins a running cluster. */
  servers: z.array(nodeIdSchema),
  /** Unsigned 32-bit number in every datagram's header. */
  clusterId: z.int().check(z.minimum(0), z.maximum(0xffff_ffff)),
  /** Key that authenticates the cluster's datagrams: 32 random bytes in hex. */
  key: z.string().check(z.regex(/^[0-9a-f]{64}$/)),
  /** Seed of the node's random generators for timeouts, link emulation and disk delays. */
  seed: z.int(),
  timing: timingSchema,
  /** UDP port on 127.0.0.1; 0 lets the system choose. A restarted node asks for the port it had, and may get another. */
  port: portSchema,
  durability: durabilitySchema,
  /** The write-ahead log's path; null only with durability `memory`. */
  walPath: z.nullable(z.string()),
  /** Minimum duration of a durable write. */
  persist: distributionSchema,
  blockingWrites: z.optional(z.boolean()),
  links: z.array(linkRuleSchema),
  /** One in this many messages is traced; 0 traces none. */
  traceEvery: z.int().check(z.minimum(0)),
  reporting: reportingSchema,
  /** How many times slower than real time a hosted node's clock runs. All of the node's times are on that clock. */
  stretch: z.optional(z.int().check(z.minimum(1))),
  /** Replaces `Hosting.absorbedMs` for a hosted node, since slower clusters absorb more real time. */
  absorbedMs: z.optional(z.number()),
});
export type NodeConfig = z.infer<typeof nodeConfigSchema>;

/** An encoded client command (see kv/command.ts), with the id that its answer will carry. */
export interface ClientRequest {
  readonly requestId: number;
  readonly command: Uint8Array;
}

/**
 * Requests `count` log entries from `fromIndex`, or the newest entries if that is null. The node replies with a `log`
 * message, but only once it has started to take part in its cluster.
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
  /** The ports of all nodes, including the receiver. The node starts running Raft when it receives this message. */
  z.object({ type: z.literal('peers'), ports: z.array(z.tuple([nodeIdSchema, portSchema])) }),
  z.object({ type: z.literal('retune'), applyAtMs: z.number(), timing: timingSchema }),
  /** Sets the minimum duration of the node's durable writes. With `hastens`, it also limits the writes in progress. */
  z.object({ type: z.literal('persist'), delay: distributionSchema, hastens: z.optional(z.boolean()) }),
  z.object({ type: z.literal('blockingWrites'), isOn: z.boolean() }),
  z.object({ type: z.literal('links'), applyAtMs: z.number(), links: z.array(linkRuleSchema) }),
  z.object({ type: z.literal('campaign') }),
  /** Makes the leader send a heartbeat to all followers at `atMs` (cluster ms), or immediately if omitted. */
  z.object({ type: z.literal('heartbeat'), atMs: z.optional(z.number()) }),
  z.object({ type: z.literal('transfer'), target: nodeIdSchema }),
  /** Adds or removes a server. Ignored unless the node is a leader that is ready for a change, so the lab retries. */
  z.object({ type: z.literal('changeServers'), change: z.enum(['add', 'remove']), server: nodeIdSchema }),
  z.object({
    type: z.literal('setElectionDeadline'),
    deadlineMs: z.number(),
    /** If true, the countdown starts now instead of at the timer's last reset. */
    restart: z.optional(z.boolean()),
  }),
  z.object({ type: z.literal('trace'), every: z.int().check(z.minimum(0)) }),
  z.object({ type: z.literal('reportEvery'), intervalMs: reportingSchema.shape.intervalMs }),
  /** Packed `ClientRequest`s (node/clientMessages.ts). Each is answered once, unless the node exits first. */
  z.object({ type: z.literal('requests'), requests: z.instanceof(Uint8Array) }),
  readLogSchema,
  /** Asks for a report now, even if nothing has changed. */
  z.object({ type: z.literal('report') }),
  /** Replaces the applied entries with a snapshot, unless the snapshot would be larger. */
  z.object({ type: z.literal('compact') }),
  /** Idle mode saves power by reporting rarely and optionally delaying heartbeats. Election timers stay exact. */
  z.object({ type: z.literal('idle'), isIdle: z.boolean(), mayDelayHeartbeats: z.boolean() }),
  /** A hectic node saves processor time: it reports in large batches, and does not busy-wait for its deadlines. */
  z.object({ type: z.literal('hectic'), isHectic: z.boolean() }),
  /**
   * Stops all timers until `thaw`. Unlike a pause, this is not a fault: all nodes freeze together and still answer the
   * lab.
   */
  z.object({ type: z.literal('freeze') }),
  /** Restarts the timers, adding `graceMs` to election timers so that the leader's first heartbeat is in time. */
  z.object({ type: z.literal('thaw'), timing: timingSchema, graceMs: z.number() }),
  /** Suspends the node until `resume`. Datagrams and other messages are queued meanwhile. */
  z.object({ type: z.literal('pause') }),
  z.object({ type: z.literal('resume') }),
  z.object({ type: z.literal('stop') }),
]);
export type ToNode = z.infer<typeof toNodeSchema>;
