import { isUtf8 } from 'node:buffer';

/** Unsigned 48-bit integers: terms, indexes, microseconds. */
export const MAX_UINT48 = 2 ** 48 - 1;

/** The same bytes, not a copy. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Writes big-endian fields in order. Throws `RangeError` for a value that its field cannot hold. */
export class ByteWriter {
  private offset = 0;

  constructor(readonly buffer: Buffer) {}

  uint8(value: number): void {
    this.offset = this.buffer.writeUInt8(value, this.offset);
  }

  uint16(value: number): void {
    this.offset = this.buffer.writeUInt16BE(value, this.offset);
  }

  uint32(value: number): void {
    this.offset = this.buffer.writeUInt32BE(value, this.offset);
  }

  uint48(value: number): void {
    this.offset = this.buffer.writeUIntBE(value, this.offset, 6);
  }

  int48(value: number): void {
    this.offset = this.buffer.writeIntBE(value, this.offset, 6);
  }

  float64(value: number): void {
    this.offset = this.buffer.writeDoubleBE(value, this.offset);
  }

  boolean(value: boolean): void {
    this.uint8(value ? 1 : 0);
  }

  bytes(value: Uint8Array): void {
    if (value.length > this.buffer.length - this.offset) throw new RangeError('the bytes do not fit');
    this.buffer.set(value, this.offset);
    this.offset += value.length;
  }

  /** A length u16 and UTF-8. */
  text(value: string): void {
    const length = Buffer.byteLength(value);
    this.uint16(length);
    this.offset += this.buffer.write(value, this.offset, length);
  }
}

/**
 * Reads big-endian fields in order and never throws. After a field that is missing or not allowed, `ok` is false for good
 * and all fields read as 0 or empty.
 */
export class ByteReader {
  private valid = true;

  /** Reads `buffer` from `offset` up to `end`. */
  constructor(
    private readonly buffer: Buffer,
    private offset = 0,
    private readonly end = buffer.length,
  ) {}

  get ok(): boolean {
    return this.valid;
  }

  /** Is everything read, with every field as it should be? */
  get complete(): boolean {
    return this.valid && this.offset === this.end;
  }

  fail(): void {
    this.valid = false;
  }

  uint8(): number {
    return this.take(1) ? this.buffer.readUInt8(this.offset - 1) : 0;
  }

  uint16(): number {
    return this.take(2) ? this.buffer.readUInt16BE(this.offset - 2) : 0;
  }

  uint32(): number {
    return this.take(4) ? this.buffer.readUInt32BE(this.offset - 4) : 0;
  }

  uint48(): number {
    return this.take(6) ? this.buffer.readUIntBE(this.offset - 6, 6) : 0;
  }

  int48(): number {
    return this.take(6) ? this.buffer.readIntBE(this.offset - 6, 6) : 0;
  }

  /** A float64 that is finite and above 0. */
  duration(): number {
    const value = this.take(8) ? this.buffer.readDoubleBE(this.offset - 8) : 0;
    if (!(value > 0 && value < Infinity)) this.fail();
    return this.valid ? value : 0;
  }

  /** One byte, 0 or 1. */
  boolean(): boolean {
    const value = this.uint8();
    if (value > 1) this.fail();
    return value === 1;
  }

  /** A view, not a copy. */
  bytes(length: number): Buffer {
    return this.take(length)
      ? this.buffer.subarray(this.offset - length, this.offset)
      : this.buffer.subarray(0, 0);
  }

  /** A length u16 and UTF-8. */
  text(): string {
    const length = this.uint16();
    if (!this.take(length)) return '';
    const { buffer, offset } = this;
    const text = buffer.toString('utf8', offset - length, offset);
    // Bytes that are no UTF-8 become U+FFFD, which a text may have, too.
    if (text.includes('\uFFFD') && !isUtf8(buffer.subarray(offset - length, offset))) this.fail();
    return this.valid ? text : '';
  }

  private take(length: number): boolean {
    if (!this.valid || length > this.end - this.offset) {
      this.valid = false;
      return false;
    }
    this.offset += length;
    return true;
  }
}
