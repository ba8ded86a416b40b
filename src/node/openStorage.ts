import { LabError } from '../shared/basics/errors';
import type { NodeConfig } from '../shared/cluster/control/toNode';
import type { SharedSocket } from './hosting/sharedSocket';
import type { RestoredState } from './raft/types';
import type { SlowDisk } from './storage/slowDisk';
import { openMemory, type CompactingStorage } from './storage/storage';
import { blockingIo, openWal, type WalOptions } from './storage/wal';

export interface StorageParts extends Required<Pick<WalOptions, 'proceed' | 'onError'>> {
  readonly disk: SlowDisk;
  /** The process's shared socket. Set only if other nodes run in the same process. */
  readonly shared: SharedSocket | undefined;
}

export interface OpenedStorage {
  readonly storage: CompactingStorage;
  readonly restored: RestoredState | null;
  readonly tornBytes: number;
}

/** Opens the storage that a node's durability calls for. @throws LabError if the log cannot be opened or is unsafe */
export function openStorage(
  { durability, walPath }: NodeConfig,
  { disk, shared, proceed, onError }: StorageParts,
): OpenedStorage {
  if (durability === 'memory') {
    return { storage: disk.over(openMemory(disk.written)), restored: null, tornBytes: 0 };
  }
  if (walPath === null) {
    throw new LabError('bad-argument', `Durability ${durability} needs a path for the write-ahead log.`);
  }
  const { wal, restored, tornBytes } = openWal({
    path: walPath,
    durability,
    onDurable: disk.written,
    ...(shared && { io: blockingIo(durability === 'fsync' ? shared.flush : undefined) }),
    proceed,
    onError,
  });
  return { storage: disk.over(wal), restored, tornBytes };
}
