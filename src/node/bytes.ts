import { isUtf8 } from 'node:buffer';

/** Largest unsigned 48-bit integer, the type used for terms, indexes and microsecond timestamps. */
export const MAX_UINT48 = 2 ** 48 - 1;

/** Returns a Buffer view of the bytes, without copying. */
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

  /** Writes a string as a u16 byte length followed by UTF-8. */
  text(value: string): void {
    const length = Buffer.byteLength(value);
    this.uint16(length);
    this.offset += this.buffer.write(value, this.offset, length);
  }
}

/**
 * Reads big-endian fields in order and never throws. After a missing or invalid field, `ok` stays false and all further
 * fields read as 0 or empty.
 */
export class ByteReader {
  private valid = true;

  constructor(
    private readonly buffer: Buffer,
    private offset = 0,
    private readonly end = buffer.length,
  ) {}

  get ok(): boolean {
    return this.valid;
  }

  /** True if all bytes have been read and every field was valid. */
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

  /** Reads a float64. Fails the reader unless the value is finite and positive. */
  duration(): number {
    const value = this.take(8) ? this.buffer.readDoubleBE(this.offset - 8) : 0;
    if (!(value > 0 && value < Infinity)) this.fail();
    return this.valid ? value : 0;
  }

  /** Reads one byte as a boolean. Fails the reader unless the byte is 0 or 1. */
  boolean(): boolean {
    const value = this.uint8();
    if (value > 1) this.fail();
    return value === 1;
  }

  /** Returns the next `length` bytes as a view, without copying. */
  bytes(length: number): Buffer {
    return this.take(length)
      ? this.buffer.subarray(this.offset - length, this.offset)
      : this.buffer.subarray(0, 0);
  }

  /** Reads a u16 byte length followed by a UTF-8 string. Fails the reader on invalid UTF-8. */
  text(): string {
    const length = this.uint16();
    if (!this.take(length)) return '';
    const { buffer, offset } = this;
    const text = buffer.toString('utf8', offset - length, offset);
    // Invalid UTF-8 decodes to U+FFFD, but valid text may contain that character too, so check the bytes.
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
