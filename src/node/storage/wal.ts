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

/** How a log writes its file. Tests give another. */
export interface WalIo {
  readonly write: (
    fd: number,
    bytes: Buffer,
    position: number,
    done: (error: Error | null, written: number) => void,
  ) => void;
  readonly sync: (fd: number, done: (error: Error | null) => void) => void;
  /** Makes a file, or a directory's names, durable before it returns. */
  readonly syncNow: (fd: number) => void;
  /** A file that is opened with O_DSYNC needs no `sync`, which saves each write a trip to a thread. */
  readonly hasDsync?: boolean;
}

const SYSTEM_IO: WalIo = {
  write: (fd, bytes, position, done) => {
    write(fd, bytes, 0, bytes.length, position, done);
  },
  sync: fdatasync,
  syncNow: fsyncSync,
  // Windows lacks it, and on macOS it leaves data in the drive's cache.
  hasDsync: process.platform === 'linux',
};

/**
 * Writes on the calling thread. In a process with many nodes, a write that goes to another thread would wait twice more
 * for a processor.
 *
 * @param beforeWrite does what must not wait for the disk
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
  /** Called with the highest durable sequence, each time it rises. */
  readonly onDurable: (sequence: number) => void;
  /** A write failed. Nothing becomes durable any more, so the node must end. Called at most once. */
  readonly onError: (error: LabError) => void;
  readonly io?: WalIo;
}

export interface RecoveredWal {
  readonly wal: CompactingStorage;
  /** Null for a log without records. */
  readonly restored: RestoredState | null;
  /** Length of the unfinished last write that was cut off. */
  readonly tornBytes: number;
}

/**
 * Opens a node's write-ahead log, creating it where there is none; reads what it holds, and cuts off a torn tail. With
 * durability `fsync`, all that it restores is on the disk by then, whatever became of the process that wrote it.
 * @throws LabError `log-corrupt` when it does not check (`recover` says when), `io` when it cannot be used.
 */
export function openWal(options: WalOptions): RecoveredWal {
  const { path, durability, io = SYSTEM_IO } = options;
  const fd = openFile(path, syncFlag(options));
  try {
    const { state, soundBytes, tornBytes, records } = recover(fd, path);
    if (tornBytes > 0) ftruncateSync(fd, soundBytes);
    const isNew = soundBytes === 0;
    if (isNew) writeSync(fd, fileHeader(), 0, FILE_HEADER_BYTES, 0);
    // A process that was killed may have written what it never synced, and the node is about to answer by it.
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

/** A file that is to take the log's place. */
interface NewFile {
  readonly log: Buffer[];
  /** To be durable before the log that follows on it. */
  readonly snapshot: Snapshot | null;
}

/**
 * Appends records to the file. Persists that come during a write wait for it, and then share one write and one fdatasync
 * (group commit).
 */
class WriteAheadLog implements CompactingStorage {
  private fd: number;
  /** False from the closing of a replaced file until the new one is in its place. */
  private isOpen = true;
  private position: number;
  private records: number;
  private readonly snapshots: SnapshotFile;
  private waiting: Buffer[] = [];
  /** To be written before what is waiting. */
  private newFile: NewFile | null = null;
  private waitingSequence = 0;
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

  /** What waits to be written is in `state`, too. */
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
      // Freeing the old file takes milliseconds, and nothing in it is needed any more.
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

  /** On a disk that is nearly full, a write can be cut short. The rest is written again until that fails. */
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
    // First the next write, so that the disk never waits for the node.
    if (this.waiting.length > 0 || this.newFile !== null) {
      this.writeWaiting();
    } else {
      this.writing = false;
      this.whenIdle?.();
    }
    this.options.onDurable(sequence);
  }

  private fail(error: unknown): void {
    // It stays `writing`, so nothing is written after the failed write.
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

/** Without this, a power cut can remove a new file's name from its directory. */
function syncDirectory(path: string, io: WalIo): void {
  if (process.platform === 'win32') return; // A directory cannot be opened there.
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
