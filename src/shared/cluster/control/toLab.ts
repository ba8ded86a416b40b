import { z } from 'zod';
import { factSchema, roleSchema } from '../facts';
import { nodeIdSchema, type LogIndex, type NodeId, type Term } from '../../basics/ids';
import { logNewsSchema } from '../logReport';
import { entryViewSchema, followerProgressSchema } from '../logView';
import { portSchema } from './toNode';

/** The messages from a node process to the lab. Times are monotonic ms. */

/** Who is in the cluster, as a node has it in its log. */
export const membershipSchema = z.object({
  voters: z.array(nodeIdSchema),
  /** They get entries and have no vote yet. */
  learners: z.array(nodeIdSchema),
  committed: z.boolean(),
});
export type Membership = Readonly<z.infer<typeof membershipSchema>>;

export const nodeStatusSchema = z.object({
  role: roleSchema,
  currentTerm: z.int(),
  votedFor: z.nullable(nodeIdSchema),
  leader: z.nullable(nodeIdSchema),
  commitIndex: z.int(),
  lastLogIndex: z.int(),
  /** When the election timer was last reset, and when it fires; null for a leader. */
  electionFromMs: z.number().nullable(),
  electionDeadlineMs: z.number().nullable(),
  /** Who has granted this candidate its (pre-)vote, itself included. */
  votesGranted: z.array(nodeIdSchema),
  /** A majority refused it in this term, and it has heard of no leader since: it waits for its next timeout. */
  lostElection: z.boolean(),
  /** Absent where another system's members do not tell it. */
  membership: membershipSchema.optional(),
});
export type NodeStatus = z.infer<typeof nodeStatusSchema>;

/** Datagrams that were dropped on arrival, by reason. */
export const dropReasonSchema = z.enum([
  'short',
  'long',
  'version',
  'cluster',
  'unauthenticated',
  /** Its source port is not the one of the server it claims to come from. */
  'port',
  /** Addressed to another server: a datagram cannot be replayed elsewhere. */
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
  /** Delay added by the conditioner; null when the conditioner dropped it (cut or loss). */
  delayMs: z.number().nullable(),
});
export type MessageTrace = z.infer<typeof messageTraceSchema>;

/** A wait that the machine imposed on an election, and that no fact shows. */
const waitSchema = z.object({
  /**
   * `write`: of term and vote. `cancelledTimer`: an election timer was due, and a message reset it before it fired.
   * `stall`: a message was handled long after its link had delivered it.
   */
  kind: z.enum(['write', 'cancelledTimer', 'stall']),
  fromMs: z.number(),
  forMs: z.number(),
});
export type Wait = z.infer<typeof waitSchema>;

export const telemetrySchema = z.object({
  type: z.literal('telemetry'),
  atMs: z.number(),
  /** Absent when nothing has changed since the last batch. */
  status: nodeStatusSchema.optional(),
  facts: z.array(z.object({ atMs: z.number(), fact: factSchema })),
  traces: z.array(messageTraceSchema),
  /** Absent when the log is as it was. */
  log: logNewsSchema.optional(),
  /** Absent when there were none. */
  waits: z.array(waitSchema).optional(),
  /** Since the last batch. */
  samples: z.object({
    /** AppendEntries to reply as the leader sees them. */
    roundTripMs: z.array(z.number()),
    persistMs: z.array(z.number()),
    /** From the core's decision, or the end of its write, until a request for votes was with the operating system. */
    requestMs: z.array(z.number()),
    /** Requests for votes and their answers: when the link let them arrive, and when the node handled them. */
    votes: z.array(z.object({ dueMs: z.number(), handledMs: z.number() })),
  }),
  /** Since the start. Hosted nodes report none. */
  counters: z
    .object({
      sent: z.int(),
      received: z.int(),
      /** By the link conditioner: cut or loss. */
      conditioned: z.int(),
      dropped: z.record(dropReasonSchema, z.int()),
      /** Resident set, bytes. */
      rssBytes: z.int(),
    })
    .optional(),
});
export type Telemetry = z.infer<typeof telemetrySchema>;

export type Counters = Omit<NonNullable<Telemetry['counters']>, 'rssBytes'>;

/** What became of a client's command. */
export type Outcome =
  | { readonly ok: true; readonly index: LogIndex; readonly term: Term; readonly result: Uint8Array }
  | {
      readonly ok: false;
      /** `lost`: leadership was lost before the entry committed; it may or may not have been applied. */
      readonly reason: 'notLeader' | 'transferring' | 'lost' | 'tooLarge' | 'badCommand';
      readonly leader: NodeId | null;
    };

export interface Answer {
  readonly requestId: number;
  readonly outcome: Outcome;
}

/** A node's answer to `readLog`. */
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
  /** A timeout ends at the next of these ticks, ms; 0 where it is accurate to about 1 ms. */
  tickMs: z.number(),
  /** Can a process block for less than 1 ms? */
  canNap: z.boolean(),
});
export type TimerResolution = z.infer<typeof timerResolutionSchema>;

export const toLabSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('ready'), timers: z.optional(timerResolutionSchema) }),
  z.object({
    type: z.literal('listening'),
    port: portSchema,
    recovered: z.object({ currentTerm: z.int(), lastLogIndex: z.int(), tornBytes: z.int() }),
    /** All that is in its log; absent where another system's log cannot be read. */
    log: logNewsSchema.optional(),
  }),
  telemetrySchema,
  logAnswerSchema,
  /** Many `Answer`s, packed (node/clientMessages.ts). A hosted node adds `atMs`, because its answers wait for a batch. */
  z.object({ type: z.literal('answers'), answers: z.instanceof(Uint8Array), atMs: z.number().optional() }),
  /** The node cannot continue, and exits after this message. */
  z.object({ type: z.literal('failed'), code: z.string(), message: z.string() }),
]);
export type ToLab = z.infer<typeof toLabSchema>;
