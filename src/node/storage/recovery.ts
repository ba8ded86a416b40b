import { fstatSync, readSync } from 'node:fs';
import { LabError } from '../../shared/basics/errors';
import { LOG_START } from '../raft/log';
import type { Entry, HardState, LoggedState } from '../raft/types';
import {
  decodePayload,
  decodeRecordHeader,
  FILE_HEADER_BYTES,
  fileHeader,
  RECORD_HEADER_BYTES,
  type RecordContent,
} from './record';

export interface Recovery {
  readonly state: LoggedState;
  /** Length of the file's valid prefix. 0 if even the file header is incomplete. */
  readonly soundBytes: number;
  /** Length of the incomplete last write, which must be truncated. None of its content was acknowledged. */
  readonly tornBytes: number;
  readonly records: number;
}

const CHUNK_BYTES = 1 << 20;
/** The smallest unit that a disk writes. Pages and blocks are multiples of it. */
const SECTOR_BYTES = 512;

/**
 * Reads a whole write-ahead log. Skips a torn last write, and throws on corruption.
 *
 * Each write starts only when the previous one is durable, so a crash can only damage the last write, which was never
 * acknowledged. A torn write takes one of two forms:
 *
 * - **Too short**: the file ends within a record. The process was killed, the disk was full, or the new size was not
 *   on disk yet.
 * - **Trailing zeros**: the file has its new size, but from some sector on, or from the start of a record or payload,
 *   its content was never written. No complete record looks like this, even with one bit flipped.
 *
 * Anything else counts as corruption, including zeros before a written sector: a file system that reorders writes could
 * leave them, but a lost sector of acknowledged records looks the same.
 * @param fd the log file, open for reading
 * @param path used only in error messages
 * @throws LabError `log-corrupt` if an acknowledged vote or entry may be lost
 */
export function recover(fd: number, path: string): Recovery {
  const file = new FileWindow(fd);
  const found = file.read(FILE_HEADER_BYTES);
  const compacted = fileHeader(true);
  const wanted = found.equals(compacted) ? compacted : fileHeader();
  // The file header is durable before any record is written, so a partial header is harmless only if nothing follows.
  const unfinished = isZero(found) || found.equals(wanted.subarray(0, found.length));
  if (file.left === 0 && unfinished && !found.equals(wanted)) {
    return { state: new LogReplay().state(), soundBytes: 0, tornBytes: found.length, records: 0 };
  }
  if (!found.equals(wanted))
    throw corrupt(path, 0, 'this is not a write-ahead log that this version can read');

  const log = new LogReplay();
  let soundBytes = FILE_HEADER_BYTES;
  let records = 0;
  while (file.left > 0) {
    const tornBytes = file.left;
    const content = readRecord(file, path, soundBytes, records + 1);
    if (content === 'torn') return { state: log.state(), soundBytes, tornBytes, records };
    if (!log.apply(content))
      throw corrupt(path, soundBytes, 'a record does not follow from the previous one');
    records += 1;
    soundBytes += tornBytes - file.left;
  }
  return { state: log.state(), soundBytes, tornBytes: 0, records };
}

function readRecord(
  file: FileWindow,
  path: string,
  offset: number,
  sequence: number,
): RecordContent | 'torn' {
  const bytes = file.read(RECORD_HEADER_BYTES);
  if (bytes.length < RECORD_HEADER_BYTES) return 'torn';
  const header = decodeRecordHeader(bytes);
  if (header === null) {
    if (endsInZeros(bytes, offset, file)) return 'torn';
    throw corrupt(path, offset, "a record's header does not match its checksum");
  }
  if (header.sequence !== sequence) {
    throw corrupt(path, offset, `found record ${header.sequence} where record ${sequence} was expected`);
  }
  if (header.length > file.left) return 'torn';
  const payload = file.read(header.length);
  const content = decodePayload(payload, header);
  if (content !== null) return content;
  if (endsInZeros(payload, offset + RECORD_HEADER_BYTES, file)) return 'torn';
  throw corrupt(path, offset, "a record's content does not match its checksum");
}

/** True if the file has only zeros from the last sector boundary in `bytes`, or else from the start of `bytes`. */
function endsInZeros(bytes: Buffer, offset: number, file: FileWindow): boolean {
  const end = offset + bytes.length;
  const border = Math.floor((end - 1) / SECTOR_BYTES) * SECTOR_BYTES;
  return isZero(bytes.subarray(Math.max(0, border - offset))) && file.restIsZero();
}

function corrupt(path: string, offset: number, what: string): LabError {
  return new LabError(
    'log-corrupt',
    `${path}: ${what} (at byte ${offset}). A node must not start on a log that may have lost a vote or an entry it ` +
      'promised: restore an intact copy of the file, or wipe the disks of the whole cluster and start over.',
  );
}

/** Rebuilds the hard state and log by replaying write-ahead log records in order. */
class LogReplay {
  private hardState: HardState = { currentTerm: 0, votedFor: null };
  private readonly entries: Entry[] = [];
  private base = LOG_START;

  /** Applies a record. Returns false if its entries would leave a gap or overwrite compacted entries. */
  apply({ hardState, log, base }: RecordContent): boolean {
    if (hardState !== null) this.hardState = hardState;
    if (base !== undefined) {
      this.base = base;
      this.entries.length = 0;
    }
    if (log === null) return true;
    const kept = log.fromIndex - 1 - this.base.index;
    if (kept < 0 || kept > this.entries.length) return false;
    this.entries.length = kept;
    for (const entry of log.entries) this.entries.push(entry);
    return true;
  }

  state(): LoggedState {
    return { ...this.hardState, entries: this.entries, base: this.base };
  }
}

function isZero(bytes: Buffer): boolean {
  return bytes.every((byte) => byte === 0);
}

/** Reads a file sequentially in large chunks and returns views of those chunks. */
class FileWindow {
  private readonly size: number;
  private position = 0;
  private chunk = Buffer.alloc(0);

  constructor(private readonly fd: number) {
    this.size = fstatSync(fd).size;
  }

  get left(): number {
    return this.size - this.position + this.chunk.length;
  }

  /** Returns the next `length` bytes, or fewer at the end of the file. */
  read(length: number): Buffer {
    const wanted = Math.min(length, this.left);
    if (this.chunk.length < wanted) this.fill(wanted);
    const bytes = this.chunk.subarray(0, wanted);
    this.chunk = this.chunk.subarray(bytes.length);
    return bytes;
  }

  /** Returns whether the rest of the file contains only zeros. Consumes the bytes that it checks. */
  restIsZero(): boolean {
    while (this.left > 0) if (!isZero(this.read(CHUNK_BYTES))) return false;
    return true;
  }

  private fill(wanted: number): void {
    const kept = this.chunk;
    const fresh = Math.min(this.size - this.position, Math.max(CHUNK_BYTES, wanted - kept.length));
    const chunk = Buffer.allocUnsafe(kept.length + fresh);
    kept.copy(chunk);
    let filled = kept.length;
    while (filled < chunk.length) {
      const count = readSync(this.fd, chunk, filled, chunk.length - filled, this.position);
      if (count === 0) throw new LabError('io', 'the write-ahead log became shorter while it was read.');
      filled += count;
      this.position += count;
    }
    this.chunk = chunk;
  }
}
