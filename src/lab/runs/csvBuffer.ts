import { AMBIGUOUS_DECIMALS, csvText, withSafeDecimals } from '../../shared/basics/csv';
import { toMicroseconds } from './csvLines';

const COMMA = 0x2c;
const PERIOD = 0x2e;
const ZERO = 0x30;
const MAX_INT32 = 0x7fff_ffff;
const INT32_DIGITS = 10;

/**
 * Builds CSV as UTF-8 bytes. Long simulated runs write millions of numbers, and making a string of each costs several
 * times as much. Methods whose names end in `Field` write a comma and then their value, which is empty for null.
 */
export class CsvBuffer {
  #bytes: Buffer;
  #length = 0;

  constructor(capacity: number) {
    this.#bytes = Buffer.allocUnsafe(capacity);
  }

  get content(): Buffer {
    return this.#bytes.subarray(0, this.#length);
  }

  /** Appends bytes that are already valid CSV. */
  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Appends ASCII text that needs no escaping. */
  ascii(text: string): void {
    this.#reserve(text.length);
    const bytes = this.#bytes;
    const start = this.#length;
    for (let i = 0; i < text.length; i += 1) bytes[start + i] = text.charCodeAt(i);
    this.#length = start + text.length;
  }

  number(value: number): void {
    let rest = value | 0;
    if (rest !== value || rest < 0) {
      this.ascii(withSafeDecimals(String(value)));
      return;
    }
    this.#reserve(INT32_DIGITS);
    const bytes = this.#bytes;
    let end = this.#length + 1;
    for (let higher = rest; higher >= 10; higher = (higher / 10) | 0) end += 1;
    this.#length = end;
    do {
      end -= 1;
      bytes[end] = ZERO + (rest % 10);
      rest = (rest / 10) | 0;
    } while (rest > 0);
  }

  numberField(value: number | null): void {
    this.#byte(COMMA);
    if (value !== null) this.number(value);
  }

  /** Appends a comma and a time in ms, rounded to the microsecond, in the form that `csvRows` gives it. */
  timeField(ms: number | null): void {
    this.#byte(COMMA);
    if (ms !== null) this.#time(ms);
  }

  booleanField(value: boolean | null): void {
    this.#byte(COMMA);
    if (value !== null) this.ascii(value ? 'true' : 'false');
  }

  /** Appends a comma and `word`, which must be ASCII that needs no escaping. */
  wordField(word: string): void {
    this.#byte(COMMA);
    this.ascii(word);
  }

  textField(text: string | null): void {
    this.#byte(COMMA);
    if (text !== null) this.raw(Buffer.from(csvText(text)));
  }

  #time(ms: number): void {
    if (!(ms >= 0 && ms < MAX_INT32)) {
      this.number(toMicroseconds(ms));
      return;
    }
    const us = Math.round(ms * 1000);
    const whole = (us / 1000) | 0;
    this.number(whole);
    let fraction = (us - whole * 1000) | 0;
    if (fraction > 0) this.#byte(PERIOD);
    const decimalsFrom = this.#length;
    for (; fraction > 0; fraction = (fraction % 100) * 10) this.#byte(ZERO + ((fraction / 100) | 0));
    if (this.#length - decimalsFrom === AMBIGUOUS_DECIMALS) this.#byte(ZERO);
  }

  #byte(byte: number): void {
    this.#reserve(1);
    this.#bytes[this.#length++] = byte;
  }

  #reserve(count: number): void {
    if (this.#length + count > this.#bytes.length) this.#grow(count);
  }

  #grow(count: number): void {
    this.#bytes = Buffer.concat([this.content], 2 * (this.#length + count));
  }
}
