import { describe, expect, it } from 'vitest';
import { plainLine } from '../../../src/shared/basics/plainLine';

describe('a plain line', () => {
  it.each([
    ['\u001B[31mred\u001B[0m', '[31mred [0m'],
    ['\u009B2Jcleared', '2Jcleared'],
    ['one\r\ntwo\tthree\u2028four', 'one two three four'],
    ['\u202Eabc\u202C', 'abc'],
    ['\u0007bell\u0000', 'bell'],
  ])('has no terminal control characters: %j', (text, line) => {
    expect(plainLine(text)).toBe(line);
  });

  it('keeps ordinary text unchanged', () => {
    expect(plainLine('Größe 1.10 · 三 ✓')).toBe('Größe 1.10 · 三 ✓');
  });
});
