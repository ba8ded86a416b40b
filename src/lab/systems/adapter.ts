import type { NodeId } from '../../shared/basics/ids';
import type { Fact } from '../../shared/cluster/facts';
import type { Timing } from '../../shared/cluster/settings';
import type { Command } from '../../node/kv/command';
import type { Result } from '../../node/kv/result';

/** What the lab needs to know of a system to run and measure its members. One file a system has all of it. */
export interface SystemAdapter {
  readonly name: string;
  /** The program's file, as it is looked for on the PATH. */
  readonly program: string;
  /** Completes "… was not found on the PATH: ". */
  readonly howToGet: string;
  /** Asks the program for its version. */
  readonly versionFlag: string;
  /** The version in what it answers; null where that is not this program. */
  readonly versionIn: (answer: string) => string | null;
  /** The command line of a member. Writes its files, if it needs any, to its folder, which exists. */
  readonly launch: (member: MemberSetup) => readonly string[] | Promise<readonly string[]>;
  /** Completes the setup of a running process. If it fails, so does the member. `ended` aborts with the process. */
  readonly started?: (member: MemberSetup, ended: AbortSignal) => Promise<void>;
  /** Makes the reader of one process's log. */
  readonly logReader: (member: MemberSetup) => LogReader;
  /**
   * Carries out a client's command through this member, once however often it is sent. Resolves when it is committed.
   * @throws any error when it is not, or is given up
   */
  readonly request: (member: MemberSetup, command: Command, signal: AbortSignal) => Promise<Result>;
  /** Who opened a connection between members, by bytes that it sent; null where they do not tell. */
  readonly callerOf: (sent: string, member: MemberSetup) => NodeId | null;
}

/** One member, as its process is to start. All ports are on 127.0.0.1. */
export interface MemberSetup {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly timing: Timing;
  /** Its own, for whatever it keeps. */
  readonly folder: string;
  readonly clientPort: number;
  /** Where it listens for other members. They reach it at `addresses` only. */
  readonly peerPort: number;
  readonly addresses: ReadonlyMap<NodeId, number>;
}

/** What one line of a log tells of elections. */
export interface LogReport {
  /** The line's own time: ms since 1970, rounded down. */
  readonly wallMs: number;
  readonly facts: readonly Fact[];
  /** The member knows of no leader from now on. */
  readonly leaderLost?: boolean;
}

/** Takes one line after the other. Null for lines about other things. */
export type LogReader = (line: string) => LogReport | null;

/** The same for messages without their time and level. */
export type MessageReader = (message: string) => Omit<LogReport, 'wallMs'> | null;

/** The node that a log calls by this name; null for a stranger. */
export type NodeLookup = (name: string) => NodeId | null;

/** The member's address for others, as a URL. */
export function addressOf({ addresses }: MemberSetup, id: NodeId): string {
  return `127.0.0.1:${addresses.get(id) ?? 0}`;
}
