import { z } from 'zod';
import { nodeIdSchema } from '../basics/ids';

export const roleSchema = z.enum(['follower', 'preCandidate', 'candidate', 'leader']);
export type Role = z.infer<typeof roleSchema>;

const roleReasonSchema = z.enum([
  'electionTimeout',
  'campaignRequested',
  'leadershipTransfer',
  'preVoteWon',
  'electionWon',
  'electionLost',
  'higherTerm',
  'leaderFound',
  'quorumLost',
  'removed',
]);
export type RoleReason = z.infer<typeof roleReasonSchema>;

const voteReasonSchema = z.enum(['granted', 'staleTerm', 'alreadyVoted', 'logBehind', 'leaderAlive']);
export type VoteReason = z.infer<typeof voteReasonSchema>;

const timerNameSchema = z.enum(['election', 'heartbeat', 'checkQuorum', 'transfer']);
export type TimerName = z.infer<typeof timerNameSchema>;

const term = z.int().min(0);
const index = z.int().min(0);

/**
 * Events that a Raft core reports, limited to what measurement needs. The driver stamps each with the time (monotonic
 * ms) at which the core received the input that caused it.
 */
export const factSchema = z.discriminatedUnion('type', [
  /** A timer fired, `lateMs` after its deadline. */
  z.object({
    type: z.literal('timerFired'),
    timer: timerNameSchema,
    deadlineMs: z.number(),
    lateMs: z.number(),
  }),
  z.object({ type: z.literal('roleChanged'), role: roleSchema, term, reason: roleReasonSchema }),
  /** The term rose without a change of role (a follower that learned of a higher term). */
  z.object({ type: z.literal('termAdvanced'), term }),
  /** A follower accepted its first AppendEntries of this leader's term. */
  z.object({ type: z.literal('leaderRecognised'), leader: nodeIdSchema, term }),
  /** The node answered a RequestVote. `term` is the request's term. */
  z.object({
    type: z.literal('voteAnswered'),
    candidate: nodeIdSchema,
    term,
    preVote: z.boolean(),
    granted: z.boolean(),
    reason: voteReasonSchema,
  }),
  /** A candidate counted a vote reply, or its own vote. */
  z.object({
    type: z.literal('voteCounted'),
    voter: nodeIdSchema,
    term,
    preVote: z.boolean(),
    granted: z.boolean(),
  }),
  /** A vote request or reply was dropped on its link, as reported by the sender's transport. */
  z.object({ type: z.literal('voteLost'), candidate: nodeIdSchema, voter: nodeIdSchema, term }),
  z.object({ type: z.literal('commitAdvanced'), commitIndex: index, term }),
  /** A follower rejected AppendEntries because of a missing or conflicting entry (§5.3). */
  z.object({ type: z.literal('appendRefused'), leader: nodeIdSchema, prevLogIndex: index }),
  /** A follower replaced its log up to `index` with the leader's snapshot. */
  z.object({ type: z.literal('snapshotInstalled'), index, term }),
  z.object({ type: z.literal('transferStarted'), target: nodeIdSchema, term }),
  z.object({ type: z.literal('transferEnded'), target: nodeIdSchema, term }),
]);
export type Fact = Readonly<z.infer<typeof factSchema>>;
export type FactOf<T extends Fact['type']> = Extract<Fact, { type: T }>;

/** A fact with its time (cluster ms, comparable between the nodes of one cluster) and its node. */
export interface StampedFact {
  readonly atMs: number;
  readonly node: number;
  readonly fact: Fact;
}
