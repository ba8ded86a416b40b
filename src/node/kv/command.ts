import { asBuffer, ByteReader, ByteWriter } from '../bytes';
import { unreachable } from '../../shared/basics/errors';

/**
 * A client's command, as bytes in the replicated log:
 *
 *     type u8 · clientId u48 · sequence u48 · key length u16 · key (UTF-8) [· value length u16 · value (UTF-8)]
 *
 * A client numbers its commands 1, 2, 3, … and has one in flight at a time. It retries a command with the same number
 * until it is answered, and the store applies each number once (§8).
 */
export type Command =
  | (ClientStamp & { readonly type: 'put'; readonly key: string; readonly value: string })
  | (ClientStamp & { readonly type: 'get' | 'delete'; readonly key: string })
  /** A command that changes no key, used to measure commit latency. */
  | (ClientStamp & { readonly type: 'noop' });

export interface ClientStamp {
  /** Client ID, from 0 to 2^48 − 1. */
  readonly clientId: number;
  /** The client's sequence number for the command, from 1 to 2^48 − 1. */
  readonly sequence: number;
}

const TYPE_CODES = { put: 1, get: 2, delete: 3, noop: 4 } as const;
const FIXED_BYTES = 1 + 6 + 6;

/** @throws RangeError for a number out of range, or a key or value of over 65,535 bytes */
export function encodeCommand(command: Command): Uint8Array<ArrayBuffer> {
  const texts = textsOf(command);
  const bytes = Buffer.allocUnsafe(
    texts.reduce((sum, text) => sum + 2 + Buffer.byteLength(text), FIXED_BYTES),
  );
  const writer = new ByteWriter(bytes);
  writer.uint8(TYPE_CODES[command.type]);
  writer.uint48(command.clientId);
  writer.uint48(command.sequence);
  for (const text of texts) writer.text(text);
  return bytes;
}

function textsOf(command: Command): string[] {
  switch (command.type) {
    case 'put':
      return [command.key, command.value];
    case 'get':
    case 'delete':
      return [command.key];
    case 'noop':
      return [];
    default:
      return unreachable(command);
  }
}

/** Decodes a command, or returns null if the bytes are malformed. */
export function decodeCommand(bytes: Uint8Array): Command | null {
  const reader = new ByteReader(asBuffer(bytes));
  const code = reader.uint8();
  const clientId = reader.uint48();
  const sequence = reader.uint48();
  if (sequence < 1) return null;
  const command = readRest(reader, code, { clientId, sequence });
  return reader.complete ? command : null;
}

function readRest(reader: ByteReader, code: number, { clientId, sequence }: ClientStamp): Command | null {
  switch (code) {
    case TYPE_CODES.put:
      return { type: 'put', clientId, sequence, key: reader.text(), value: reader.text() };
    case TYPE_CODES.get:
      return { type: 'get', clientId, sequence, key: reader.text() };
    case TYPE_CODES.delete:
      return { type: 'delete', clientId, sequence, key: reader.text() };
    case TYPE_CODES.noop:
      return { type: 'noop', clientId, sequence };
    default:
      return null;
  }
}
