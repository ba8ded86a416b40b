import { ByteReader, ByteWriter } from '../bytes';

/** A client's last write and its result, so that a retry is answered without being executed again. */
export interface Session {
  readonly sequence: number;
  readonly result: Uint8Array<ArrayBuffer>;
}

export interface StoreContent {
  readonly values: ReadonlyMap<string, string>;
  /** Each client's last write, by client ID. Prevents a retried command from being applied twice. */
  readonly sessions: ReadonlyMap<number, Session>;
}

/**
 * Encodes the store's content, big-endian:
 *
 *     sessions u32 · [client u48 · sequence u48 · result length u16 · result] · values u32 · [key · value]
 *
 * Each key and value is a u16 length followed by UTF-8.
 */
export function encodeStore({ values, sessions }: StoreContent): Buffer {
  let size = 8;
  for (const { result } of sessions.values()) size += 14 + result.length;
  for (const [key, value] of values) size += 4 + Buffer.byteLength(key) + Buffer.byteLength(value);
  const writer = new ByteWriter(Buffer.allocUnsafe(size));
  writer.uint32(sessions.size);
  for (const [client, { sequence, result }] of sessions) {
    writer.uint48(client);
    writer.uint48(sequence);
    writer.uint16(result.length);
    writer.bytes(result);
  }
  writer.uint32(values.size);
  for (const [key, value] of values) {
    writer.text(key);
    writer.text(value);
  }
  return writer.buffer;
}

/** @throws Error on malformed bytes; the snapshot passed its checksums, so another version must have written it */
export function decodeStore(bytes: Uint8Array): {
  values: Map<string, string>;
  sessions: Map<number, Session>;
} {
  const reader = new ByteReader(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
  const sessions = new Map<number, Session>();
  for (let left = reader.uint32(); left > 0 && reader.ok; left -= 1) {
    const client = reader.uint48();
    const sequence = reader.uint48();
    sessions.set(client, { sequence, result: Uint8Array.from(reader.bytes(reader.uint16())) });
  }
  const values = new Map<string, string>();
  for (let left = reader.uint32(); left > 0 && reader.ok; left -= 1) values.set(reader.text(), reader.text());
  if (!reader.complete) throw new Error('the snapshot holds no store that this version can read');
  return { values, sessions };
}
