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

/** The meaning of a log message, in terms common to all systems. Peers are identified by their alias in the log. */
export type Sign =
  /** Identifies the member that wrote the log. */
  | { readonly type: 'self'; readonly kind: 'id' | 'name' | 'address'; readonly alias: string }
  | { readonly type: 'aliases'; readonly aliases: readonly string[]; readonly name?: string }
  /** Addresses in the Raft configuration, by server ID. `isWhole` is true if the line lists every server. */
  | { readonly type: 'listed'; readonly addresses: ReadonlyMap<string, string>; readonly isWhole: boolean }
  /** The addresses at which the writer expects its peers. They identify no member, because they may be defaults. */
  | { readonly type: 'listens'; readonly addresses: readonly string[] }
  | { readonly type: 'version'; readonly version: string }
  | { readonly type: 'timing'; readonly timing: LoggedTiming }
  | { readonly type: 'voters'; readonly count: number }
  /** A candidate needed `votes` votes to win, or at least that many if `isLowerBound`. */
  | { readonly type: 'majority'; readonly votes: number; readonly isLowerBound?: true }
  /** Whether a server votes. A hint is a field that keeps a server's first role after its promotion. */
  | { readonly type: 'role'; readonly alias: string; readonly isLearner: boolean; readonly isHint?: boolean }
  | { readonly type: 'removed'; readonly peer: string }
  /**
   * An agent joined the gossip pool, or left it of its own accord. `name` may end in a datacenter or region.
   * `isServer` is true for a pool without clients.
   */
  | {
      readonly type: 'gossip';
      readonly hasLeft: boolean;
      readonly name: string;
      readonly ip: string;
      readonly isServer: boolean;
    }
  /** The log's writer now leads another Raft group in its process, such as a NATS stream. */
  | { readonly type: 'leadsGroup'; readonly group: string }
  | { readonly type: 'started' }
  /** The member started without stored state. */
  | { readonly type: 'bootstrapping' }
  | { readonly type: 'stopping' }
  /** The process died, according to its last words or the service manager. If undated, it died at that time or later. */
  | { readonly type: 'died'; readonly isUndated?: true }
  | { readonly type: 'handingOver' }
  | { readonly type: 'handedOver' }
  | { readonly type: 'quorumLost' }
  /** The member reports that it recently lost leadership. */
  | { readonly type: 'deposed' }
  | {
      readonly type: 'refusedVote';
      readonly peer: string | undefined;
      readonly reason: 'leaderAlive' | 'logBehind';
    }
  /** The member learned of a higher term from `peer`. `isLeader` is true if that peer leads the term. */
  | {
      readonly type: 'higherTerm';
      readonly peer: string;
      readonly term?: number;
      readonly isLeader?: boolean;
    }
  /** `timedOut` marks an election timeout that names the leader, which the member therefore had until then. */
  | { readonly type: 'leaderLost'; readonly peer?: string; readonly timedOut?: true }
  /** The member cannot reach a peer. `forMs` is how long the peer has been silent. */
  | {
      readonly type: 'peerLost';
      readonly peer?: string;
      readonly how: 'closed' | 'refused' | 'silent';
      readonly forMs?: number;
      /** Longest time by which the failed attempt can precede its line. */
      readonly lagMs?: number;
      /** True if the peer is a member of the gossip pool, which includes clients. */
      readonly isGossip?: true;
    }
  /** `isPortOnly` marks a mere TCP connection, which the kernel accepts even for a stalled peer. */
  | { readonly type: 'peerBack'; readonly peer: string; readonly isPortOnly?: true }
  /** The member learned that its peers had been unable to reach it. */
  | { readonly type: 'missed' }
  /** The member refused a vote because it had already voted for another candidate. */
  | { readonly type: 'rival'; readonly term: number }
  /** A candidate for `term` had its last log entry from `logTerm`. It is `peer`, or else the log's writer. */
  | { readonly type: 'candidateLog'; readonly peer?: string; readonly term: number; readonly logTerm: number }
  /** The member waited `ms` for the leader before starting an election. */
  | { readonly type: 'waited'; readonly ms: number }
  | { readonly type: 'stall' }
  /** In logs without terms: the member won an election, or follows `peer` (`isNews` if logged once per election). */
  | { readonly type: 'won' }
  | { readonly type: 'follows'; readonly peer: string; readonly isNews?: boolean }
  /** The member has a leader, which the line does not name. */
  | { readonly type: 'led' }
  | { readonly type: 'fact'; readonly fact: Fact };

/** Whether the sign's peer must differ from its writer. Refusals are exempt, because NATS also dials its own route. */
export function isAboutOther(sign: Sign): sign is Sign & { readonly peer?: string } {
  if (sign.type === 'peerLost') return sign.how !== 'refused' && sign.isGossip !== true;
  if (sign.type === 'peerBack') return sign.isPortOnly !== true;
  return sign.type === 'higherTerm' || (sign.type === 'leaderLost' && sign.timedOut === true);
}

/** Lowest usual port of an outgoing connection. OVSDB and NATS log such ports too, but they identify no server. */
export const FIRST_EPHEMERAL_PORT = 32_768;

export const KEPT_OF_CAMPAIGNS = 40;
const KEPT_OF_ERRORS = 10;

type Read = (found: readonly (string | undefined)[], line: string) => readonly Sign[];

export interface Message {
  /** Regular expression source, matched case-insensitively at the start of the message. */
  readonly words: string;
  /** For a message that can flood a log: the number of lines kept at each end of a run of such messages. */
  readonly kept: number | undefined;
  readonly read: Read;
}

/** Maps `Message.words` to a reader, or to a sign without details. Null leaves the message to `Dialect.readerFor`. */
export type Rules = Readonly<Record<string, Read | SignWithoutDetails | null>>;
type SignWithoutDetails = {
  [Type in Sign['type']]: { type: Type } extends Sign ? Type : never;
}[Sign['type']];

/**
 * Lists a dialect's messages in the order in which they are tried. Errors and campaigns can flood a log.
 *
 * @param inAny finds the signs that any of the messages can have
 */
export function messagesOf(
  errors: Rules,
  campaigns: Rules,
  others: Rules,
  inAny?: (line: string) => Sign[],
): Message[] {
  return [errors, campaigns, others].flatMap((rules, place) =>
    Object.entries(rules).map(([words, rule]): Message => {
      const own: Read = typeof rule === 'function' ? rule : () => (rule === null ? [] : [{ type: rule }]);
      const kept = [KEPT_OF_ERRORS, KEPT_OF_CAMPAIGNS][place];
      return { words, kept, read: (found, line) => [...(inAny?.(line) ?? []), ...own(found, line)] };
    }),
  );
}

/** Returns a reader for a message whose first group identifies the writer. */
export function writerAs(kind: 'id' | 'name' | 'address'): Read {
  return ([alias]) => (alias === undefined ? [] : [{ type: 'self', kind, alias }]);
}

export interface Dialect {
  /** Display name of the log format, used in error messages. */
  readonly name: string;
  readonly system: LoggedSystem;
  /** Regular expression sources without capture groups. Each matches a line's header, up to its message. */
  readonly headers: readonly string[];
  /** A cheap regular expression that matches every line with a header of this dialect, used as a prefilter. */
  readonly hint: string;
  /** Patterns that identify the system, since other programs share the log format. The first matching entry wins. */
  readonly marks: readonly (readonly [LoggedSystem, RegExp])[];
  readonly messages: readonly Message[];
  /** Extracts the writing member's ID from a message, for dialects in which many lines include it. */
  readonly writerOf?: (message: string) => string | undefined;
  /**
   * Returns a factory of message readers, to be called once per process of a member.
   *
   * @param messages all of that member's log messages
   */
  readerFor(self: NodeId, nodeOf: NodeLookup, messages: readonly string[]): () => MessageReader;
}

/** Extracts a field from a JSON, logfmt or PD-style line. Returns undefined if it is absent, empty or truncated. */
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

/** Returns `[make(value)]`, or an empty array if the value is null or undefined. */
export function ifKnown<T>(value: T | null | undefined, make: (value: T) => Sign): Sign[] {
  return value === null || value === undefined ? [] : [make(value)];
}
