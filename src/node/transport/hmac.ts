import { hash } from 'node:crypto';

const BLOCK_BYTES = 64;
const DIGEST_BYTES = 32;

/** Scratch space for the inner pad and a message. */
let input = new Uint8Array(0);

/**
 * HMAC-SHA256 (RFC 2104) from two one-shot hashes. `createHmac` builds native objects for each message, which costs more
 * than sending a small datagram.
 */
export class HmacSha256 {
  readonly #innerPad: Buffer;
  /** The outer pad, followed by room for the inner digest. */
  readonly #outer: Buffer;

  /** @param key at most 64 bytes */
  constructor(key: Uint8Array) {
    this.#innerPad = padded(key, 0x36, BLOCK_BYTES);
    this.#outer = padded(key, 0x5c, BLOCK_BYTES + DIGEST_BYTES);
  }

  /** Returns the HMAC of the first `length` bytes as a binary string, as a Buffer would cost more than the hash. */
  of(message: Uint8Array, length = message.length): string {
    if (input.length < BLOCK_BYTES + message.length) input = new Uint8Array(BLOCK_BYTES + message.length);
    input.set(this.#innerPad);
    input.set(message, BLOCK_BYTES);
    const inner = hash('sha256', input.subarray(0, BLOCK_BYTES + length), 'binary');
    for (let at = 0; at < DIGEST_BYTES; at += 1) this.#outer[BLOCK_BYTES + at] = inner.charCodeAt(at);
    return hash('sha256', this.#outer, 'binary');
  }
}

function padded(key: Uint8Array, pad: number, length: number): Buffer {
  const block = Buffer.allocUnsafe(length).fill(pad);
  key.forEach((byte, at) => (block[at] = byte ^ pad));
  return block;
}
