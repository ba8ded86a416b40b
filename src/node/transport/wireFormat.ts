import { unreachable } from '../../shared/basics/errors';
import { MAX_NODES } from '../../shared/basics/ids';
import { MAX_UINT48, type ByteReader, type ByteWriter } from '../bytes';
import { readConfiguration, writeConfiguration } from '../configurationBytes';
import { CONFIGURATION_BYTES } from '../raft/configuration';
import { ENTRY_OVERHEAD_BYTES, entryBytes } from '../raft/log';
import type { AppendEntries, Entry, InstallSnapshot, Message, MessageType } from '../raft/types';

/**
 * This file defines the layout of a datagram: a header, the message's fields (big-endian, in the order of `writeBody`),
 * and the authentication tag that `codec.ts` computes.
 *
 *     magic u16 · version u8 · type u8 · cluster u32 · from u8 · to u8 · due u48 · term u48 · fields… · tag 16 bytes
 *
 * Terms, indexes, rounds and timestamps are u48. An entry is: term u48 · kind u8 (0 no-op, 1 command, 2 configuration)
 * · length u16 · command or configuration. `leaseMs` is a flag u8, followed by a float64 if the leader uses leases.
 *
 * To add a field, add its size to `bodyBytes` and a line each to `writeBody` and `readFields`.
 */
export const MAGIC = 0x524c;
export const VERSION = 4;
export const HEADER_BYTES = 22;
export const TAG_BYTES = 16;

/** Reads the cluster ID from a datagram's header without authenticating it, for routing in a shared process. */
export const clusterIdOf = (datagram: Buffer): number => datagram.readUInt32BE(4);
export const dueMsOf = (datagram: Buffer): number => datagram.readUIntBE(10, 6) / 1000;

/** A datagram size below every platform's default limit (macOS: 9216 bytes). */
const PORTABLE_DATAGRAM_BYTES = 8192;
/**
 * Maximum datagram size. Larger on Linux, whose loopback allows it, so that more entries share one HMAC, write and
 * reply.
 */
export const MAX_DATAGRAM_BYTES = process.platform === 'linux' ? 60 * 1024 : PORTABLE_DATAGRAM_BYTES;

/** Size of the AppendEntries fields prevLogIndex, prevLogTerm, leaderCommit, round, timestamp and entry count. */
const APPEND_FIXED_BYTES = 5 * 6 + 2;
const LEASE_BYTES = 1 + 8;
const EMPTY_APPEND_BYTES = HEADER_BYTES + APPEND_FIXED_BYTES + LEASE_BYTES + TAG_BYTES;

/** Maximum total size of the entries in one AppendEntries (`RaftConfig.maxAppendBytes`). */
export const MAX_APPEND_BYTES = MAX_DATAGRAM_BYTES - EMPTY_APPEND_BYTES;

/** Maximum size of a command, chosen so that its entry fits in one datagram on every platform. */
export const MAX_COMMAND_BYTES = PORTABLE_DATAGRAM_BYTES - EMPTY_APPEND_BYTES - ENTRY_OVERHEAD_BYTES;

/** Maximum size of a received snapshot, which a follower holds in memory until it is complete. */
export const MAX_SNAPSHOT_BYTES = 2 ** 30;

/**
 * A message with a timestamp for measuring round trips. A heartbeat carries its sender's clock in µs and the reply
 * echoes it, like TCP timestamps (RFC 7323). `stampUs` is 0 if unset, as for all other messages.
 */
export interface Envelope {
  readonly message: Message;
  readonly stampUs: number;
}

/**
 * A received message. `dueUs` is when its simulated link delay ends, in µs on the cluster's clock; 0 means
 * immediately. The recipient does the waiting, so the message arrives even if its sender is killed meanwhile.
 */
export interface Arrival extends Envelope {
  readonly dueUs: number;
}

const TYPE_CODES: Readonly<Record<MessageType, number>> = {
  RequestVote: 1,
  RequestVoteReply: 2,
  AppendEntries: 3,
  AppendEntriesReply: 4,
  TimeoutNow: 5,
  TransferRequest: 6,
  InstallSnapshot: 7,
  InstallSnapshotReply: 8,
};
const TYPE_OF_CODE = new Map(
  (Object.keys(TYPE_CODES) as MessageType[]).map((type) => [TYPE_CODES[type], type]),
);

export function typeCode(type: MessageType): number {
  return TYPE_CODES[type];
}

/** Returns the encoded size of the message's fields, without header and authentication tag. */
export function bodyBytes(message: Message): number {
  switch (message.type) {
    case 'RequestVote':
      return 6 + 6 + 1 + 1;
    case 'RequestVoteReply':
      return 1 + 1;
    case 'AppendEntries':
      return message.entries.reduce(
        (sum, entry) => sum + entryBytes(entry),
        APPEND_FIXED_BYTES + leaseBytes(message),
      );
    case 'AppendEntriesReply':
      return 1 + 5 * 6;
    case 'InstallSnapshot':
      return CONFIGURATION_BYTES + 5 * 6 + 2 + message.data.length + leaseBytes(message);
    case 'InstallSnapshotReply':
      return 3 * 6;
    case 'TimeoutNow':
      return 0;
    case 'TransferRequest':
      return 1;
    default:
      return unreachable(message);
  }
}

function leaseBytes({ leaseMs }: { readonly leaseMs?: number }): number {
  return leaseMs === undefined ? 1 : LEASE_BYTES;
}

/** Writes the fields after the header. Throws `RangeError` when a number does not fit its field. */
export function writeBody(writer: ByteWriter, { message, stampUs }: Envelope): void {
  switch (message.type) {
    case 'RequestVote':
      writer.uint48(message.lastLogIndex);
      writer.uint48(message.lastLogTerm);
      writer.boolean(message.preVote);
      writer.boolean(message.leadershipTransfer);
      return;
    case 'RequestVoteReply':
      writer.boolean(message.voteGranted);
      writer.boolean(message.preVote);
      return;
    case 'AppendEntries':
      writer.uint48(message.prevLogIndex);
      writer.uint48(message.prevLogTerm);
      writer.uint48(message.leaderCommit);
      writer.uint48(message.round);
      writer.uint48(stampUs);
      writer.uint16(message.entries.length);
      for (const entry of message.entries) writeEntry(writer, entry);
      writeLease(writer, message);
      return;
    case 'AppendEntriesReply':
      writer.boolean(message.success);
      writer.uint48(message.index);
      writer.uint48(message.hintIndex);
      writer.uint48(message.hintTerm);
      writer.uint48(message.round);
      writer.uint48(stampUs);
      return;
    case 'InstallSnapshot':
      writer.uint48(message.lastIncludedIndex);
      writer.uint48(message.lastIncludedTerm);
      writeConfiguration(writer, message.configuration);
      writer.uint48(message.size);
      writer.uint48(message.offset);
      writer.uint48(message.round);
      writer.uint16(message.data.length);
      writer.bytes(message.data);
      writeLease(writer, message);
      return;
    case 'InstallSnapshotReply':
      writer.uint48(message.lastIncludedIndex);
      writer.uint48(message.received);
      writer.uint48(message.round);
      return;
    case 'TimeoutNow':
      return;
    case 'TransferRequest':
      writer.uint8(message.target);
      return;
    default:
      unreachable(message);
  }
}

const NO_OP = 0;
const COMMAND = 1;
const CONFIGURATION = 2;

function writeEntry(writer: ByteWriter, { term, command, configuration }: Entry): void {
  writer.uint48(term);
  if (configuration !== undefined) {
    writer.uint8(CONFIGURATION);
    writer.uint16(CONFIGURATION_BYTES);
    writeConfiguration(writer, configuration);
    return;
  }
  writer.uint8(command === null ? NO_OP : COMMAND);
  writer.uint16(command?.length ?? 0);
  if (command !== null) writer.bytes(command);
}

/** The decoded header fields needed to read a message's body. `code` is the message type. */
export interface Header {
  readonly code: number;
  readonly from: number;
  readonly to: number;
  readonly term: number;
}

/**
 * Reads a message's fields up to the reader's end. Returns null if the type is unknown, a field is invalid, or bytes
 * are missing or left over.
 */
export function readBody(reader: ByteReader, { code, from, to, term }: Header): Envelope | null {
  const type = TYPE_OF_CODE.get(code);
  if (type === undefined) return null;
  const envelope = readFields(reader, type, { from, to, term });
  return reader.complete ? envelope : null;
}

function readFields(
  reader: ByteReader,
  type: MessageType,
  { from, to, term }: { from: number; to: number; term: number },
): Envelope {
  switch (type) {
    case 'RequestVote': {
      const lastLogIndex = reader.uint48();
      const lastLogTerm = reader.uint48();
      const preVote = reader.boolean();
      const leadershipTransfer = reader.boolean();
      return unstamped({ type, from, to, term, lastLogIndex, lastLogTerm, preVote, leadershipTransfer });
    }
    case 'RequestVoteReply': {
      const voteGranted = reader.boolean();
      const preVote = reader.boolean();
      return unstamped({ type, from, to, term, voteGranted, preVote });
    }
    case 'AppendEntries': {
      const prevLogIndex = reader.uint48();
      const prevLogTerm = reader.uint48();
      const leaderCommit = reader.uint48();
      const round = reader.uint48();
      const stampUs = reader.uint48();
      const entries = readEntries(reader);
      if (prevLogIndex + entries.length > MAX_UINT48) reader.fail();
      const message = { type, from, to, term, prevLogIndex, prevLogTerm, entries, leaderCommit, round };
      return { message: withLease(reader, message), stampUs };
    }
    case 'AppendEntriesReply': {
      const success = reader.boolean();
      const index = reader.uint48();
      const hintIndex = reader.uint48();
      const hintTerm = reader.uint48();
      const round = reader.uint48();
      const stampUs = reader.uint48();
      return { message: { type, from, to, term, success, index, hintIndex, hintTerm, round }, stampUs };
    }
    case 'InstallSnapshot': {
      const lastIncludedIndex = reader.uint48();
      const lastIncludedTerm = reader.uint48();
      const configuration = readConfiguration(reader);
      const size = reader.uint48();
      const offset = reader.uint48();
      const round = reader.uint48();
      const data = reader.bytes(reader.uint16());
      if (size > MAX_SNAPSHOT_BYTES || offset + data.length > size) reader.fail();
      const last = { lastIncludedIndex, lastIncludedTerm, configuration };
      return unstamped(withLease(reader, { type, from, to, term, ...last, size, offset, data, round }));
    }
    case 'InstallSnapshotReply': {
      const lastIncludedIndex = reader.uint48();
      const received = reader.uint48();
      const round = reader.uint48();
      return unstamped({ type, from, to, term, lastIncludedIndex, received, round });
    }
    case 'TimeoutNow':
      return unstamped({ type, from, to, term });
    case 'TransferRequest': {
      const target = reader.uint8();
      if (target < 1 || target > MAX_NODES) reader.fail();
      return unstamped({ type, from, to, term, target });
    }
    default:
      return unreachable(type);
  }
}

function writeLease(writer: ByteWriter, { leaseMs }: AppendEntries | InstallSnapshot): void {
  writer.boolean(leaseMs !== undefined);
  if (leaseMs !== undefined) writer.float64(leaseMs);
}

function withLease(reader: ByteReader, message: AppendEntries | InstallSnapshot): Message {
  return reader.boolean() ? { ...message, leaseMs: reader.duration() } : message;
}

function unstamped(message: Message): Envelope {
  return { message, stampUs: 0 };
}

function readEntries(reader: ByteReader): Entry[] {
  const count = reader.uint16();
  const entries: Entry[] = [];
  while (entries.length < count && reader.ok) {
    const term = reader.uint48();
    const kind = reader.uint8();
    const length = reader.uint16();
    if (kind === CONFIGURATION) {
      if (length !== CONFIGURATION_BYTES) reader.fail();
      entries.push({ term, command: null, configuration: readConfiguration(reader) });
      continue;
    }
    const command = reader.bytes(length);
    if (kind > COMMAND || (kind === NO_OP && length > 0)) reader.fail();
    entries.push({ term, command: kind === COMMAND ? command : null });
  }
  return entries;
}
