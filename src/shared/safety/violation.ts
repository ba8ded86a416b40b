import type { LogIndex, Term } from '../basics/ids';
import type { ClientEvent } from './clientEvent';
import type { RaftEvent } from './raftEvent';

/** The checked properties: those in Figure 3 of the Raft paper, one vote per term (§5.2) and linearizability (§8). */
export const SAFETY_PROPERTIES = [
  'electionSafety',
  'leaderAppendOnly',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
  'oneVote',
  'linearizability',
] as const;
export type StandardProperty = (typeof SAFETY_PROPERTIES)[number];

/** Properties that can be checked only if the trace lists the cluster's members. */
export const QUORUM_PROPERTIES = ['electionQuorum', 'commitQuorum'] as const;
export type QuorumProperty = (typeof QUORUM_PROPERTIES)[number];

export type SafetyProperty = StandardProperty | QuorumProperty;

interface PropertyWords {
  readonly name: string;
  readonly says: string;
  /** Singular and plural nouns for the events counted when checking the property. */
  readonly checked: readonly [one: string, many: string];
}

export const PROPERTIES: Readonly<Record<SafetyProperty, PropertyWords>> = {
  electionSafety: {
    name: 'Election Safety',
    says: 'a term has at most one leader',
    checked: ['election', 'elections'],
  },
  leaderAppendOnly: {
    name: 'Leader Append-Only',
    says: 'a leader only appends to its log',
    checked: ['leader entry', 'leader entries'],
  },
  logMatching: {
    name: 'Log Matching',
    says: 'logs that have an entry with the same index and term are identical up to that entry',
    checked: ['entry compared across logs', 'entries compared across logs'],
  },
  leaderCompleteness: {
    name: 'Leader Completeness',
    says: 'committed entries are in the logs of all later leaders',
    checked: ['election after a commit', 'elections after a commit'],
  },
  stateMachineSafety: {
    name: 'State Machine Safety',
    says: 'no two servers apply different entries at the same index',
    checked: ['entry compared across nodes', 'entries compared across nodes'],
  },
  oneVote: {
    name: 'One Vote',
    says: 'a server votes for at most one candidate in a term',
    checked: ['vote', 'votes'],
  },
  linearizability: {
    name: 'Linearizability',
    says: 'each command appears to take effect once, between its call and its response',
    checked: ['completed command', 'completed commands'],
  },
  electionQuorum: {
    name: 'Election Quorum',
    says: 'a leader has the votes of a majority of the members',
    checked: ['election', 'elections'],
  },
  commitQuorum: {
    name: 'Commit Quorum',
    says: 'a majority of the members stores each applied entry',
    checked: ['applied entry', 'applied entries'],
  },
};

/** A safety violation with the events that demonstrate it. Checking those events alone reproduces the violation. */
export interface Violation {
  readonly property: SafetyProperty;
  readonly text: string;
  readonly nodes: readonly string[];
  readonly term: Term | null;
  readonly index: LogIndex | null;
  /** The events that demonstrate the violation, in chronological order. */
  readonly events: readonly (RaftEvent | ClientEvent)[];
}
