import { closeSync, readFileSync, statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { LabError } from '../../shared/basics/errors';
import type { Durability } from '../../shared/cluster/settings';
import { ByteReader, ByteWriter } from '../bytes';
import { configurationBytes, readConfiguration } from '../configurationBytes';
import { CONFIGURATION_BYTES } from '../raft/configuration';
import type { Snapshot } from '../raft/types';
import { snapshotPath } from './paths';
import { replaceFile } from './replaceFile';

/**
 * This file reads and writes a node's snapshot, which is stored next to the write-ahead log. Layout, big-endian:
 *
 *     magic "RaftSnap" · version u32 · index u48 · term u48 · length u48 · body CRC-32 u32 · header CRC-32 u32
 *     [configuration 8 bytes] · data
 *
 * Version 1 has no configuration.
 */
const MAGIC = Buffer.from('RaftSnap', 'latin1');
const VERSION = 2;
const VERSION_WITHOUT_CONFIGURATION = 1;
const HEADER_BYTES = MAGIC.length + 4 + 3 * 6 + 2 * 4;

export class SnapshotFile {
  readonly #path: string;
  readonly #durability: Exclude<Durability, 'memory'>;
  #savedIndex = 0;
  /** The last queued save. Saves run one at a time, so that an older snapshot never replaces a newer one. */
  #last: Promise<void> = Promise.resolve();

  constructor(walPath: string, durability: Exclude<Durability, 'memory'>) {
    this.#path = snapshotPath(walPath);
    this.#durability = durability;
  }

  /** Reads the snapshot, or returns null if there is no file. @throws LabError `log-corrupt` if the file is damaged */
  read(): Snapshot | null {
    if (statSync(this.#path, { throwIfNoEntry: false }) === undefined) return null;
    const snapshot = decodeSnapshot(readFileSync(this.#path));
    if (snapshot === null) {
      throw new LabError(
        'log-corrupt',
        `${this.#path}: this snapshot does not match its checksums. Restore an intact copy of the file, or wipe the ` +
          'disks of the whole cluster and start over.',
      );
    }
    this.#savedIndex = snapshot.index;
    return snapshot;
  }

  /** Resolves when this snapshot, or a newer one, is written and, with durability `fsync`, synced to disk. */
  save(snapshot: Snapshot): Promise<void> {
    this.#last = this.#last.then(async () => {
      if (snapshot.index <= this.#savedIndex) return;
      const fd = await replaceFile(this.#path, encodeSnapshot(snapshot), this.#durability);
      closeSync(fd);
      this.#savedIndex = snapshot.index;
    });
    return this.#last;
  }

  /** Resolves when no snapshot is being written, also after a failure. */
  async idle(): Promise<void> {
    await this.#last.catch(() => undefined);
  }
}

function encodeSnapshot({ index, term, configuration, data }: Snapshot): Buffer[] {
  const servers = configuration === undefined ? Buffer.alloc(0) : configurationBytes(configuration);
  const header = Buffer.alloc(HEADER_BYTES);
  const writer = new ByteWriter(header);
  writer.bytes(MAGIC);
  writer.uint32(configuration === undefined ? VERSION_WITHOUT_CONFIGURATION : VERSION);
  writer.uint48(index);
  writer.uint48(term);
  writer.uint48(servers.length + data.length);
  writer.uint32(crc32(data, crc32(servers)));
  writer.uint32(crc32(header.subarray(0, HEADER_BYTES - 4)));
  return [header, servers, Buffer.from(data.buffer, data.byteOffset, data.byteLength)];
}

function decodeSnapshot(bytes: Buffer): Snapshot | null {
  const reader = new ByteReader(bytes);
  const magic = reader.bytes(MAGIC.length);
  const version = reader.uint32();
  const index = reader.uint48();
  const term = reader.uint48();
  const length = reader.uint48();
  const dataCrc = reader.uint32();
  const headerCrc = reader.uint32();
  const data = reader.bytes(length);
  const checks =
    reader.complete &&
    magic.equals(MAGIC) &&
    (version === VERSION || version === VERSION_WITHOUT_CONFIGURATION) &&
    headerCrc === crc32(bytes.subarray(0, HEADER_BYTES - 4)) &&
    dataCrc === crc32(data);
  if (!checks) return null;
  if (version === VERSION_WITHOUT_CONFIGURATION) return { index, term, data };
  const content = new ByteReader(data);
  const configuration = readConfiguration(content);
  return content.ok ? { index, term, configuration, data: data.subarray(CONFIGURATION_BYTES) } : null;
}
