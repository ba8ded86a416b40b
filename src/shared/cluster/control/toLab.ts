import { z } from 'zod';
import { factSchema, roleSchema } from '../facts';
import { nodeIdSchema, type LogIndex, type NodeId, type Term } from '../../basics/ids';
import { logNewsSchema } from '../logReport';
import { entryViewSchema, followerProgressSchema } from '../logView';
import { portSchema } from './toNode';

/** This file defines the messages from a node process to the lab. Times are cluster ms. */

export const membershipSchema = z.object({
  voters: z.array(nodeIdSchema),
  /** Nodes that receive log entries but cannot vote yet. */
  learners: z.array(nodeIdSchema),
  committed: z.boolean(),
});

export const nodeStatusSchema = z.object({
  role: roleSchema,
  currentTerm: z.int(),
  votedFor: z.nullable(nodeIdSchema),
  leader: z.nullable(nodeIdSchema),
  commitIndex: z.int(),
  lastLogIndex: z.int(),
  /** The times of the election timer's last reset and deadline. Null for a leader or a node that may not campaign. */
  electionFromMs: z.number().nullable(),
  electionDeadlineMs: z.number().nullable(),
  /** The nodes that have granted this candidate a vote or pre-vote, including itself. */
  votesGranted: z.array(nodeIdSchema),
  /** True if a majority refused the node in this term and it knows no leader, so it awaits its next timeout. */
  lostElection: z.boolean(),
  /** The cluster membership. Undefined if a third-party system does not report it. */
  membership: membershipSchema.optional(),
});
export type NodeStatus = z.infer<typeof nodeStatusSchema>;

export const dropReasonSchema = z.enum([
  'short',
  'long',
  'version',
  'cluster',
  'unauthenticated',
  /** The datagram's source port does not belong to its claimed sender. */
  'port',
  /** The datagram is addressed to another server. This check prevents replay to a different node. */
  'recipient',
  'malformed',
]);
export type DropReason = z.infer<typeof dropReasonSchema>;

export const messageKindSchema = z.enum([
  'preVote',
  'requestVote',
  'voteGranted',
  'voteRefused',
  'heartbeat',
  'append',
  'appendOk',
  'appendRefused',
  'snapshot',
  'snapshotOk',
  'timeoutNow',
  'transferRequest',
]);
export type MessageKind = z.infer<typeof messageKindSchema>;

/** One traced datagram, reported by its sender. */
export const messageTraceSchema = z.object({
  atMs: z.number(),
  from: nodeIdSchema,
  to: nodeIdSchema,
  kind: messageKindSchema,
  term: z.int(),
  /** Delay added by the emulated link, or null if the link dropped the datagram (cut or loss). */
  delayMs: z.number().nullable(),
  /** Set if the delay includes a retransmission, of this message or of one ahead of it. */
  isHeldUp: z.literal(true).optional(),
});
export type MessageTrace = z.infer<typeof messageTraceSchema>;

/** A delay that the machine imposed on an election, and that the Raft core's facts do not show. */
const waitSchema = z.object({
  /**
   * The cause of the delay. `write`: persisting term and vote. `cancelledTimer`: a message reset an overdue election
   * timer before it fired. `stall`: a message was handled long after its link delivered it.
   */
  kind: z.enum(['write', 'cancelledTimer', 'stall']),
  fromMs: z.number(),
  forMs: z.number(),
});
export type Wait = z.infer<typeof waitSchema>;

export const telemetrySchema = z.object({
  type: z.literal('telemetry'),
  atMs: z.number(),
  /** The node's status. Omitted if unchanged since the last batch. */
  status: nodeStatusSchema.optional(),
  facts: z.array(z.object({ atMs: z.number(), fact: factSchema })),
  traces: z.array(messageTraceSchema),
  log: logNewsSchema.optional(),
  /** Delays that the machine imposed on elections. Omitted if there were none. */
  waits: z.array(waitSchema).optional(),
  samples: z.object({
    /** Times from sending AppendEntries to receiving the reply, measured by the leader. */
    roundTripMs: z.array(z.number()),
    persistMs: z.array(z.number()),
    /** Times from the core's decision to campaign, or the end of its write, until the vote request reached the OS. */
    requestMs: z.array(z.number()),
    /** Samples of received vote requests and replies: when the link delivered each, and when the node handled it. */
    votes: z.array(z.object({ dueMs: z.number(), handledMs: z.number() })),
  }),
  /** Datagram totals since the node started, and its memory use. Omitted by hosted nodes. */
  counters: z
    .object({
      sent: z.int(),
      received: z.int(),
      /** Number of datagrams dropped by the emulated link (cut or loss). */
      conditioned: z.int(),
      dropped: z.record(dropReasonSchema, z.int()),
      /** Resident set size in bytes. */
      rssBytes: z.int(),
    })
    .optional(),
});
export type Telemetry = z.infer<typeof telemetrySchema>;

export type Counters = Omit<NonNullable<Telemetry['counters']>, 'rssBytes'>;

export type Outcome =
  | { readonly ok: true; readonly index: LogIndex; readonly term: Term; readonly result: Uint8Array }
  | {
      readonly ok: false;
      /** `lost` means that leadership was lost before commit, so the command may or may not be applied. */
      readonly reason: 'notLeader' | 'transferring' | 'lost' | 'tooLarge' | 'badCommand';
      readonly leader: NodeId | null;
    };

export interface Answer {
  readonly requestId: number;
  readonly outcome: Outcome;
}

const logAnswerSchema = z.object({
  type: z.literal('log'),
  requestId: z.int(),
  atMs: z.number(),
  fromIndex: z.int(),
  entries: z.array(entryViewSchema),
  lastIndex: z.int(),
  durableIndex: z.int(),
  commitIndex: z.int(),
  appliedIndex: z.int(),
  compactedIndex: z.int(),
  followers: z.array(followerProgressSchema).nullable(),
  values: z.array(z.object({ key: z.string(), value: z.string() })),
  keys: z.int(),
});
export type LogAnswer = z.infer<typeof logAnswerSchema>;

const timerResolutionSchema = z.object({
  /** Granularity of the OS timers, ms: a timeout ends at the next tick. 0 if timers are accurate to about 1 ms. */
  tickMs: z.number(),
  /** Whether a process can sleep for less than 1 ms. */
  canNap: z.boolean(),
});
export type TimerResolution = z.infer<typeof timerResolutionSchema>;

export const toLabSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('ready'), timers: z.optional(timerResolutionSchema) }),
  z.object({
    type: z.literal('listening'),
    port: portSchema,
    recovered: z.object({ currentTerm: z.int(), lastLogIndex: z.int(), tornBytes: z.int() }),
    /** The node's whole log at startup. Omitted if a third-party system's log cannot be read. */
    log: logNewsSchema.optional(),
  }),
  telemetrySchema,
  logAnswerSchema,
  /** A packed batch of `Answer`s (node/clientMessages.ts). A hosted node adds `atMs`, because batching delays them. */
  z.object({ type: z.literal('answers'), answers: z.instanceof(Uint8Array), atMs: z.number().optional() }),
  /** The node cannot continue and stops after this message. A shared host process keeps running. */
  z.object({ type: z.literal('failed'), code: z.string(), message: z.string() }),
]);
export type ToLab = z.infer<typeof toLabSchema>;
