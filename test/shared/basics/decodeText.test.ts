import { describe, expect, it } from 'vitest';
import { decodeText } from '../../../src/shared/basics/decodeText';

const TEXT = 'rtt_ms;Größe\n0,5;µ';
const utf16 = (text: string, isBig = false): Uint8Array => {
  const bytes = Buffer.from(text, 'utf16le');
  return isBig ? bytes.swap16() : bytes;
};

describe('the text of a file', () => {
  it.each([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a mark', Buffer.from(`\uFEFF${TEXT}`)],
    ['UTF-16 as Excel writes it', utf16(`\uFEFF${TEXT}`)],
    ['UTF-16 with the large byte first', utf16(`\uFEFF${TEXT}`, true)],
    ['the code page of western Windows', Buffer.from(TEXT, 'latin1')],
  ])('is read from %s', (_encoding, bytes) => {
    expect(decodeText(bytes)).toBe(TEXT);
  });

  it('keeps a single µ in a long English text, which a statistical guess takes for Latin-1', () => {
    const text = `the latency of the disk in µs\n${'123\n'.repeat(500)}`;
    expect([Buffer.from(text), Buffer.from(text, 'latin1')].map(decodeText)).toEqual([text, text]);
  });

  it('may be empty', () => {
    expect(decodeText(new Uint8Array())).toBe('');
  });
});
