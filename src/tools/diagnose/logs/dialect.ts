import type { NodeId } from '../../../shared/basics/ids';
import type { Fact } from '../../../shared/cluster/facts';
import type { LoggedSystem } from '../../../shared/diagnosis/findings';
import type { MessageReader, NodeLookup } from '../../../lab/systems/adapter';

export interface LoggedTiming {
  readonly electionTimeoutMs?: number;
  readonly heartbeatMs?: number;
  readonly preVote?: boolean;
  readonly multiplier?: number;
}

/** What a message says, in terms common to all systems. Peers are called as the log calls them. */
export type Sign =
  /** Who wrote the log. */
  | { readonly type: 'self'; readonly kind: 'id' | 'name' | 'address'; readonly alias: string }
  /** Different ways to call one member. */
  | { readonly type: 'aliases'; readonly aliases: readonly string[]; readonly name?: string }
  /** Who leads a term, the writer if no alias is given. It names a winner whose own log does not. */
  | { readonly type: 'leads'; readonly term: number; readonly alias?: string }
  | { readonly type: 'version'; readonly version: string }
  | { readonly type: 'timing'; readonly timing: LoggedTiming }
  | { readonly type: 'voters'; readonly count: number }
  /** A member has left the cluster. */
  | { readonly type: 'removed'; readonly peer: string }
  /** The writer now leads another Raft group of its process, such as a stream of NATS. */
  | { readonly type: 'leadsGroup'; readonly group: string }
  | { readonly type: 'started' }
  /** It started without stored state. */
  | { readonly type: 'bootstrapping' }
  | { readonly type: 'stopping' }
  /** A fatal signal, or the service manager's report. */
  | { readonly type: 'died' }
  | { readonly type: 'handingOver' }
  | { readonly type: 'handedOver' }
  | { readonly type: 'quorumLost' }
  /** It led until some time ago. */
  | { readonly type: 'deposed' }
  /** It refused a vote because it still hears a leader. */
  | { readonly type: 'hasLeader' }
  /** `isLeader`: the peer leads that term. */
  | {
      readonly type: 'higherTerm';
      readonly peer: string;
      readonly term?: number;
      readonly isLeader?: boolean;
    }
  | { readonly type: 'leaderLost'; readonly peer?: string }
  /** `forMs`: how long the peer has been silent. */
  | {
      readonly type: 'peerLost';
      readonly peer?: string;
      readonly how: 'closed' | 'refused' | 'silent';
      readonly forMs?: number;
    }
  | { readonly type: 'peerBack'; readonly peer: string }
  /** It learns that its peers had missed it. */
  | { readonly type: 'missed' }
  /** It refused a vote because it had given it to another candidate. */
  | { readonly type: 'rival'; readonly term: number }
  /** How long it waited for the leader before it stood for election. */
  | { readonly type: 'waited'; readonly ms: number }
  | { readonly type: 'stall' }
  /** For logs without terms. `isNews`: each election is announced once. */
  | { readonly type: 'won' }
  | { readonly type: 'follows'; readonly peer: string; readonly isNews?: boolean }
  | { readonly type: 'fact'; readonly fact: Fact };

export const KEPT_OF_CAMPAIGNS = 40;
export const KEPT_OF_ERRORS = 10;

/** A kind of message. */
export interface Message {
  /** Matches from the start of the message, whatever the case. */
  readonly words: string;
  /** For a message that can fill a log: how many are kept at each end of a stretch that has only such messages. */
  readonly kept?: number;
  /** Absent for messages that only the dialect's reader translates. */
  readonly read?: (found: readonly (string | undefined)[], line: string) => readonly Sign[];
}

/** How a family of systems writes its logs. */
export interface Dialect {
  /** For error messages. */
  readonly name: string;
  readonly system: LoggedSystem;
  /** Regular expressions without groups. Each matches a line from its own start to the start of the message. */
  readonly headers: readonly string[];
  /** A simpler expression that matches every line with one of the headers. It saves searching the others. */
  readonly hint: string;
  /** Other programs use the same log format. A log is of the first system that one of its lines matches. */
  readonly marks: readonly (readonly [LoggedSystem, RegExp])[];
  readonly messages: readonly Message[];
  /** The ID of the member that wrote a line, where many lines have it. */
  readonly writerOf?: (message: string) => string | undefined;
  /** Makes a reader for each process of one member. @param messages all of that member's */
  readerFor(self: NodeId, nodeOf: NodeLookup, messages: readonly string[]): () => MessageReader;
}

/** A field in JSON, logfmt or PD's brackets. Undefined if it is absent, empty or cut off. */
export function fieldOf(line: string, name: string): string | undefined {
  let pattern = FIELDS.get(name);
  if (pattern === undefined) {
    pattern = new RegExp(
      String.raw`[ "]${name}(?:": ?|=)(?:"((?:[^"\\]|\\.)*)"|([^\s",}]+))|\[${name}="?([^\]"]*)`,
    );
    FIELDS.set(name, pattern);
  }
  const [, quoted, bare, bracketed] = pattern.exec(line) ?? [];
  return quoted === '' ? undefined : (quoted ?? bare ?? bracketed);
}

const FIELDS = new Map<string, RegExp>();

/** How a connection failed, by the error of Go or the C library. */
export function failureIn(error: string): 'closed' | 'refused' | 'silent' {
  if (/connection refused/i.test(error)) return 'refused';
  return /\bEOF\b|reset by peer|broken pipe|closed/i.test(error) ? 'closed' : 'silent';
}

/** The sign that `make` gives for a value; none without one. */
export function ifKnown<T>(value: T | null | undefined, make: (value: T) => Sign): Sign[] {
  return value === null || value === undefined ? [] : [make(value)];
}
