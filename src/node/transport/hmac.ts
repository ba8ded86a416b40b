import { hash } from 'node:crypto';

const BLOCK_BYTES = 64;
const DIGEST_BYTES = 32;

/**
 * HMAC-SHA256 (RFC 2104) from two one-shot hashes. `createHmac` builds native objects for each message, which costs more
 * than sending a small datagram.
 */
export class HmacSha256 {
  readonly #innerPad: Buffer;
  /** The outer pad, and room for the inner digest. */
  readonly #outer: Buffer;

  /** @param key at most 64 bytes */
  constructor(key: Uint8Array) {
    this.#innerPad = padded(key, 0x36, BLOCK_BYTES);
    this.#outer = padded(key, 0x5c, BLOCK_BYTES + DIGEST_BYTES);
  }

  of(message: Uint8Array): Buffer {
    // Digests as text: a native buffer costs more than the hash.
    this.#outer.write(
      hash('sha256', Buffer.concat([this.#innerPad, message]), 'binary'),
      BLOCK_BYTES,
      'binary',
    );
    return Buffer.from(hash('sha256', this.#outer, 'binary'), 'binary');
  }
}

function padded(key: Uint8Array, pad: number, length: number): Buffer {
  const block = Buffer.allocUnsafe(length).fill(pad);
  key.forEach((byte, at) => (block[at] = byte ^ pad));
  return block;
}
