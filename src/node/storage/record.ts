import { crc32 } from 'node:zlib';
import { MAX_NODES } from '../../shared/basics/ids';
import { ByteReader, ByteWriter } from '../bytes';
import { readConfiguration, writeConfiguration } from '../configurationBytes';
import { CONFIGURATION_BYTES } from '../raft/configuration';
import type { Entry, LogPosition, Persist } from '../raft/types';

/**
 * This file defines the write-ahead log's layout: a file header, then one record per `Persist`, big-endian.
 *
 *     file header:    magic "RaftLab\0" · version u32 · header CRC-32 u32
 *     record header:  length u32 · sequence u48 · payload CRC-32 u32 · header CRC-32 u32
 *     payload:        flags u8 · [currentTerm u48 · votedFor u8 (0: none) · [leaseMs float64]]
 *                     [base: index u48 · term u48]
 *                     [fromIndex u48 · count u32 · entries: term u48 · length u32 · command]
 *                     end u8 (255)
 *
 * Two properties let `recover` distinguish a torn write from corruption. The header has its own CRC, so the length is
 * verified before the payload is read. No record ends in a zero, so trailing zeros mean an incomplete write. Records
 * are numbered from 1 in `sequence`, to detect missing, duplicated or reordered ones.
 *
 * An entry without a command has a length of 2^32−1 and no bytes, or of 2^32−2 and a configuration.
 *
 * Version 3 is a compacted log, whose first record has the base: the last compacted entry. Version 2 has no base.
 */
const MAGIC = Buffer.from('RaftLab\0', 'latin1');
const VERSION = 2;
const COMPACTED_VERSION = 3;
export const FILE_HEADER_BYTES = MAGIC.length + 8;
export const RECORD_HEADER_BYTES = 18;

const HAS_HARD_STATE = 1;
const HAS_LOG = 2;
const HAS_BASE = 4;
const HAS_LEASE = 8;
const BASE_BYTES = 12;
const NO_COMMAND = 0xffff_ffff;
const CONFIGURATION = 0xffff_fffe;
const ENTRY_FIXED_BYTES = 10;
const END = 0xff;

export function fileHeader(isCompacted = false): Buffer {
  const header = Buffer.alloc(FILE_HEADER_BYTES);
  const writer = new ByteWriter(header);
  writer.bytes(MAGIC);
  writer.uint32(isCompacted ? COMPACTED_VERSION : VERSION);
  writer.uint32(crc32(header.subarray(0, MAGIC.length + 4)));
  return header;
}

export interface RecordContent extends Pick<Persist, 'hardState' | 'log'> {
  /** The last compacted entry, after which the log starts. Set only in the first record of a compacted log. */
  readonly base?: LogPosition;
}

/** Encodes a record with its header. `sequence` is the record's number in its file, from 1. */
export function encodeRecord({ hardState, log, base }: RecordContent, sequence: number): Buffer {
  const leaseMs = hardState?.leaseMs;
  const payloadBytes =
    2 +
    (hardState === null ? 0 : 7) +
    (leaseMs === undefined ? 0 : 8) +
    (base === undefined ? 0 : BASE_BYTES) +
    (log === null
      ? 0
      : log.entries.reduce((sum, entry) => sum + ENTRY_FIXED_BYTES + contentBytes(entry), 10));
  const record = Buffer.allocUnsafe(RECORD_HEADER_BYTES + payloadBytes);
  const payload = record.subarray(RECORD_HEADER_BYTES);

  const body = new ByteWriter(payload);
  body.uint8(
    (hardState === null ? 0 : HAS_HARD_STATE) |
      (leaseMs === undefined ? 0 : HAS_LEASE) |
      (log === null ? 0 : HAS_LOG) |
      (base === undefined ? 0 : HAS_BASE),
  );
  if (hardState !== null) {
    body.uint48(hardState.currentTerm);
    body.uint8(hardState.votedFor ?? 0);
    if (leaseMs !== undefined) body.float64(leaseMs);
  }
  if (base !== undefined) {
    body.uint48(base.index);
    body.uint48(base.term);
  }
  if (log !== null) {
    body.uint48(log.fromIndex);
    body.uint32(log.entries.length);
    for (const { term, command, configuration } of log.entries) {
      body.uint48(term);
      if (command !== null) {
        body.uint32(command.length);
        body.bytes(command);
      } else if (configuration !== undefined) {
        body.uint32(CONFIGURATION);
        writeConfiguration(body, configuration);
      } else body.uint32(NO_COMMAND);
    }
  }
  body.uint8(END);

  const header = new ByteWriter(record);
  header.uint32(payloadBytes);
  header.uint48(sequence);
  header.uint32(crc32(payload));
  header.uint32(crc32(record.subarray(0, RECORD_HEADER_BYTES - 4)));
  return record;
}

function contentBytes({ command, configuration }: Entry): number {
  return command?.length ?? (configuration === undefined ? 0 : CONFIGURATION_BYTES);
}

export interface RecordHeader {
  readonly length: number;
  readonly sequence: number;
  readonly payloadCrc: number;
}

/** Decodes a record header, or returns null if its CRC is wrong. `bytes` must have exactly the header's length. */
export function decodeRecordHeader(bytes: Buffer): RecordHeader | null {
  const reader = new ByteReader(bytes);
  const length = reader.uint32();
  const sequence = reader.uint48();
  const payloadCrc = reader.uint32();
  const headerCrc = reader.uint32();
  const checks = reader.complete && headerCrc === crc32(bytes.subarray(0, RECORD_HEADER_BYTES - 4));
  return checks ? { length, sequence, payloadCrc } : null;
}

/** Decodes a record's payload, or returns null if it is malformed or fails its CRC. Commands are views of `payload`. */
export function decodePayload(payload: Buffer, header: RecordHeader): RecordContent | null {
  if (payload.length !== header.length || crc32(payload) !== header.payloadCrc) return null;
  const reader = new ByteReader(payload);
  const flags = reader.uint8();
  const hardState = (flags & HAS_HARD_STATE) === 0 ? null : readHardState(reader, (flags & HAS_LEASE) !== 0);
  const base = (flags & HAS_BASE) === 0 ? null : { index: reader.uint48(), term: reader.uint48() };
  const log = (flags & HAS_LOG) === 0 ? null : readLog(reader);
  if (reader.uint8() !== END) reader.fail();
  if (!reader.complete || flags > (HAS_HARD_STATE | HAS_LOG | HAS_BASE | HAS_LEASE)) return null;
  return base === null ? { hardState, log } : { hardState, log, base };
}

function readHardState(reader: ByteReader, hasLease: boolean): Persist['hardState'] {
  const currentTerm = reader.uint48();
  const votedFor = reader.uint8();
  if (votedFor > MAX_NODES) reader.fail();
  return {
    currentTerm,
    votedFor: votedFor === 0 ? null : votedFor,
    ...(hasLease && { leaseMs: reader.duration() }),
  };
}

function readLog(reader: ByteReader): Persist['log'] {
  const fromIndex = reader.uint48();
  if (fromIndex < 1) reader.fail();
  const count = reader.uint32();
  const entries: Entry[] = [];
  while (entries.length < count && reader.ok) {
    const term = reader.uint48();
    const length = reader.uint32();
    if (length === NO_COMMAND) entries.push({ term, command: null });
    else if (length === CONFIGURATION)
      entries.push({ term, command: null, configuration: readConfiguration(reader) });
    else entries.push({ term, command: reader.bytes(length) });
  }
  return { fromIndex, entries };
}
