import {
  close,
  closeSync,
  constants,
  fdatasync,
  fdatasyncSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  write,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { LabError, messageOf } from '../../shared/basics/errors';
import type { Durability } from '../../shared/cluster/settings';
import type { LoggedState, Persist, RestoredState, Snapshot } from '../raft/types';
import { snapshotPath } from './paths';
import { encodeRecord, FILE_HEADER_BYTES, fileHeader } from './record';
import { recover } from './recovery';
import { replaceFile } from './replaceFile';
import { reachesSnapshot, restartLog, restore } from './restore';
import { SnapshotFile } from './snapshotFile';
import type { CompactingStorage } from './storage';

/** The file operations of the write-ahead log. Tests substitute a fake. */
export interface WalIo {
  readonly write: (
    fd: number,
    bytes: Buffer,
    position: number,
    done: (error: Error | null, written: number) => void,
  ) => void;
  readonly sync: (fd: number, done: (error: Error | null) => void) => void;
  readonly syncNow: (fd: number) => void;
  /** True if O_DSYNC makes writes durable without `sync`, which saves one round trip to the thread pool per write. */
  readonly hasDsync?: boolean;
}

const SYSTEM_IO: WalIo = {
  write: (fd, bytes, position, done) => {
    write(fd, bytes, 0, bytes.length, position, done);
  },
  sync: fdatasync,
  syncNow: fsyncSync,
  // Windows lacks O_DSYNC, and on macOS it leaves data in the drive's cache.
  hasDsync: process.platform === 'linux',
};

/**
 * Returns file operations that block the calling thread. In a process with many nodes, a write passed to another thread
 * would wait for a CPU two more times.
 *
 * @param beforeWrite called before each write, for work that must not wait for the disk
 */
export const blockingIo = (beforeWrite?: () => void): WalIo => ({
  ...SYSTEM_IO,
  write: (fd, bytes, position, done) => {
    beforeWrite?.();
    blocking(() => writeSync(fd, bytes, 0, bytes.length, position), done);
  },
  sync: (fd, done) => {
    blocking(() => {
      fdatasyncSync(fd);
      return 0;
    }, done);
  },
});

function blocking(call: () => number, done: (error: Error | null, result: number) => void): void {
  let result: number;
  try {
    result = call();
  } catch (error) {
    done(error instanceof Error ? error : new Error(messageOf(error)), 0);
    return;
  }
  done(null, result);
}

export interface WalOptions {
  readonly path: string;
  readonly durability: Exclude<Durability, 'memory'>;
  /** Called after each completed write, with the highest durable sequence number. The number never decreases. */
  readonly onDurable: (sequence: number) => void;
  /** Runs what follows a completed write: the next write and `onDurable`. By default, that runs at once. */
  readonly proceed?: (action: () => void) => void;
  /** Called at most once, when a write fails. No later write becomes durable, so the node must exit. */
  readonly onError: (error: LabError) => void;
  readonly io?: WalIo;
}

export interface RecoveredWal {
  readonly wal: CompactingStorage;
  /** The recovered state, or null if there are no log records and no snapshot. */
  readonly restored: RestoredState | null;
  /** Length of the incomplete last write that was truncated. */
  readonly tornBytes: number;
}

/**
 * Opens or creates a node's write-ahead log, recovers its state and truncates a torn tail. With durability `fsync`, the
 * recovered state is durable on return, even if the process that wrote it never synced it.
 * @throws LabError `log-corrupt` if the log is damaged (see `recover`), or `io` if the file cannot be used
 */
export function openWal(options: WalOptions): RecoveredWal {
  const { path, durability, io = SYSTEM_IO } = options;
  const fd = openFile(path, syncFlag(options));
  try {
    const { state, soundBytes, tornBytes, records } = recover(fd, path);
    if (tornBytes > 0) ftruncateSync(fd, soundBytes);
    const isNew = soundBytes === 0;
    if (isNew) writeSync(fd, fileHeader(), 0, FILE_HEADER_BYTES, 0);
    // A killed process may have left unsynced writes. Sync them before the node sends replies that depend on them.
    if (durability === 'fsync') {
      io.syncNow(fd);
      syncDirectory(dirname(path), io);
    }
    const snapshots = new SnapshotFile(path, durability);
    const snapshot = snapshots.read();
    if (state.base.index > (snapshot?.index ?? 0)) throw lacksSnapshot(path);
    const position = isNew ? FILE_HEADER_BYTES : soundBytes;
    const wal = new WriteAheadLog({ fd, position, records, snapshots }, options, io);
    if (snapshot === null) return { wal, restored: records === 0 ? null : restore(state, null), tornBytes };
    const log = reachesSnapshot(state, snapshot) ? state : restartLog(state, snapshot);
    if (log !== state) wal.compact(log);
    return { wal, restored: restore(log, snapshot), tornBytes };
  } catch (error) {
    closeSync(fd);
    throw error instanceof LabError ? error : cannotUse(path, error);
  }
}

interface NewFile {
  readonly log: Buffer[];
  /** A snapshot that must be durable before the new log is written, or null. */
  readonly snapshot: Snapshot | null;
}

/**
 * Appends records to the log file. Records that arrive during a write are queued, and then share one write and one
 * fdatasync (group commit).
 */
class WriteAheadLog implements CompactingStorage {
  private fd: number;
  /** False between closing a replaced log file and switching to the new one. */
  private isOpen = true;
  private position: number;
  private records: number;
  private readonly snapshots: SnapshotFile;
  private waiting: Buffer[] = [];
  /** A pending replacement of the log file, written ahead of the queued records. */
  private newFile: NewFile | null = null;
  private waitingSequence = 0;
  private durableSequence = 0;
  private writing = false;
  private closed = false;
  private whenIdle: (() => void) | null = null;

  constructor(
    file: { fd: number; position: number; records: number; snapshots: SnapshotFile },
    private readonly options: WalOptions,
    private readonly io: WalIo,
  ) {
    ({ fd: this.fd, position: this.position, records: this.records, snapshots: this.snapshots } = file);
  }

  append(persist: Persist): void {
    if (this.closed) return;
    this.waitingSequence = persist.sequence;
    const { snapshot, hardState, log } = persist;
    if (snapshot !== undefined && hardState !== null && log !== null) {
      this.startAnew({ ...hardState, base: snapshot, entries: log.entries }, snapshot);
      return;
    }
    this.records += 1;
    this.waiting.push(encodeRecord(persist, this.records));
    if (!this.writing) this.writeWaiting();
  }

  saveSnapshot(snapshot: Snapshot): Promise<void> {
    return this.snapshots.save(snapshot);
  }

  compact(state: LoggedState): void {
    if (!this.closed) this.startAnew(state, this.newFile?.snapshot ?? null);
  }

  /** Queues a rewrite of the log file with the given state. Queued records are dropped, as that state includes them. */
  private startAnew({ base, entries, ...hardState }: LoggedState, snapshot: Snapshot | null): void {
    const log = { fromIndex: base.index + 1, entries };
    this.records = 1;
    const record = encodeRecord({ hardState, base, log }, this.records);
    this.newFile = { log: [fileHeader(true), record], snapshot };
    this.waiting = [];
    if (!this.writing) this.writeWaiting();
  }

  async close(): Promise<void> {
    if (this.closed) return;
    if (this.writing) await new Promise<void>((resolve) => (this.whenIdle = resolve));
    this.closed = true;
    if (this.isOpen) closeSync(this.fd);
    await this.snapshots.idle();
  }

  private writeWaiting(): void {
    this.writing = true;
    if (this.newFile !== null) {
      this.writeNewFile(this.newFile);
      return;
    }
    const bytes = this.waiting.length === 1 ? this.waiting[0] : undefined;
    const batch = bytes ?? Buffer.concat(this.waiting);
    const sequence = this.waitingSequence;
    this.waiting = [];
    this.writeFully(batch, () => {
      if (this.options.durability === 'os' || this.io.hasDsync === true) {
        this.becameDurable(sequence);
        return;
      }
      this.io.sync(this.fd, (error) => {
        if (error === null) this.becameDurable(sequence);
        else this.fail(error);
      });
    });
  }

  private writeNewFile({ log, snapshot }: NewFile): void {
    const content = Buffer.concat([...log, ...this.waiting]);
    const sequence = this.waitingSequence;
    this.newFile = null;
    this.waiting = [];
    const written = async (): Promise<void> => {
      if (snapshot !== null) await this.snapshots.save(snapshot);
      const fd = await replaceFile(
        this.options.path,
        [content],
        this.options.durability,
        syncFlag(this.options),
        () => this.closeReplaced(),
      );
      // Do not wait for the close: freeing the old file takes milliseconds, and its content is no longer needed.
      void this.closeReplaced();
      this.fd = fd;
      this.isOpen = true;
      this.position = content.length;
    };
    written().then(
      () => {
        this.becameDurable(sequence);
      },
      (error: unknown) => {
        this.fail(error);
      },
    );
  }

  private async closeReplaced(): Promise<void> {
    if (!this.isOpen) return;
    this.isOpen = false;
    await new Promise((resolve) => {
      close(this.fd, resolve);
    });
  }

  /** Writes all bytes, continuing after a short write (as on a nearly full disk) until done or an error occurs. */
  private writeFully(bytes: Buffer, done: () => void): void {
    this.io.write(this.fd, bytes, this.position, (error, written) => {
      if (error !== null) {
        this.fail(error);
        return;
      }
      this.position += written;
      if (written < bytes.length) this.writeFully(bytes.subarray(written), done);
      else done();
    });
  }

  private becameDurable(sequence: number): void {
    this.durableSequence = sequence;
    if (this.options.proceed === undefined) this.writeNext();
    else this.options.proceed(this.writeNext);
  }

  private readonly writeNext = (): void => {
    // Start the next write before notifying the node, so that the disk is not left idle.
    if (this.waiting.length > 0 || this.newFile !== null) {
      this.writeWaiting();
    } else {
      this.writing = false;
      this.whenIdle?.();
    }
    // A blocking next write has already finished, and has raised the durable sequence.
    this.options.onDurable(this.durableSequence);
  };

  private fail(error: unknown): void {
    // `writing` stays true, so nothing is written after the failed write.
    this.closed = true;
    this.options.onError(cannotUse(this.options.path, error));
    this.whenIdle?.();
  }
}

function syncFlag({ durability, io = SYSTEM_IO }: WalOptions): number {
  return durability === 'fsync' && io.hasDsync === true ? constants.O_DSYNC : 0;
}

function openFile(path: string, flag: number): number {
  try {
    return openSync(path, constants.O_RDWR | constants.O_CREAT | flag, 0o600);
  } catch (error) {
    throw cannotUse(path, error);
  }
}

/** Flushes a directory to disk. Otherwise a power cut could remove a new file from it. */
function syncDirectory(path: string, io: WalIo): void {
  if (process.platform === 'win32') return; // Windows cannot sync a directory.
  const fd = openSync(path, 'r');
  try {
    io.syncNow(fd);
  } finally {
    closeSync(fd);
  }
}

function lacksSnapshot(path: string): LabError {
  return new LabError(
    'log-corrupt',
    `${path}: the log was compacted, and ${snapshotPath(path)}, which has the rest, is missing or older. Restore an intact ` +
      'copy of it, or wipe the disks of the whole cluster and start over.',
  );
}

function cannotUse(path: string, error: unknown): LabError {
  return new LabError(
    'io',
    `The write-ahead log ${path} cannot be used (${messageOf(error)}). Its folder must exist, be writable and have space.`,
    { cause: error },
  );
}
