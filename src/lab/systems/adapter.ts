import type { NodeId } from '../../shared/basics/ids';
import type { Fact } from '../../shared/cluster/facts';
import type { Timing } from '../../shared/cluster/settings';
import type { Command } from '../../node/kv/command';
import type { Result } from '../../node/kv/result';

/** Everything needed to run and measure an external Raft system, such as etcd. Each system has one adapter. */
export interface SystemAdapter {
  readonly name: string;
  /** Name of the executable to search for on the PATH. */
  readonly program: string;
  /** Installation advice that completes the error message "… was not found on the PATH: ". */
  readonly howToGet: string;
  /** Command-line flag that makes the program print its version. */
  readonly versionFlag: string;
  /** Extracts the version from the program's output, or returns null if the output is from another program. */
  readonly versionIn: (answer: string) => string | null;
  /** Completes the message "… is etcd 3.3.27, which " for a version that `launch` cannot start. Null for others. */
  readonly lackOf?: (version: string) => string | null;
  /** Returns a member's command-line arguments, after writing any files that it needs to its existing folder. */
  readonly launch: (member: MemberSetup) => readonly string[] | Promise<readonly string[]>;
  /** Finishes setup after a member's process has started. A rejection kills the member. `ended` aborts on exit. */
  readonly started?: (member: MemberSetup, ended: AbortSignal) => Promise<void>;
  /** Creates a parser for the log of one member process. */
  readonly logReader: (member: MemberSetup) => LogReader;
  /**
   * Executes a client command through a member. Resolves when it is committed. A retried put or delete applies once.
   * @throws if the command fails or the signal aborts
   */
  readonly request: (member: MemberSetup, command: Command, signal: AbortSignal) => Promise<Result>;
  /** Identifies the member that opened a peer connection from the bytes it sent, or returns null if unknown. */
  readonly callerOf: (sent: string, member: MemberSetup) => NodeId | null;
}

/** Launch configuration for one member of an external system's cluster. All ports are on 127.0.0.1. */
export interface MemberSetup {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly timing: Timing;
  /** The member's private folder for data and configuration files. */
  readonly folder: string;
  readonly clientPort: number;
  /** Port on which the member listens for peers. Peers connect only through the relay ports in `addresses`. */
  readonly peerPort: number;
  readonly addresses: ReadonlyMap<NodeId, number>;
}

export interface LogReport {
  /** The log line's timestamp, in ms since the Unix epoch, rounded down. */
  readonly wallMs: number;
  readonly facts: readonly Fact[];
  /** True if the line shows that the member no longer has a known leader. */
  readonly leaderLost?: boolean;
}

/** Parses a process's log lines, which must be passed in order. Returns null for lines unrelated to elections. */
export type LogReader = (line: string) => LogReport | null;

/** Parses log messages that have no timestamp or level prefix. Returns null for messages unrelated to elections. */
export type MessageReader = (message: string) => Omit<LogReport, 'wallMs'> | null;

/** Maps a server name in a log to a node id, or to null if the name is unknown. */
export type NodeLookup = (name: string) => NodeId | null;

/** Returns the `host:port` address at which peers reach member `id`. */
export function addressOf({ addresses }: MemberSetup, id: NodeId): string {
  return `127.0.0.1:${addresses.get(id) ?? 0}`;
}
