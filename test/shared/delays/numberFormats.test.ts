import { describe, expect, it } from 'vitest';
import { foreignCsv } from '../../../src/lab/runs/foreignCsv';
import { numberInField } from '../../../src/shared/basics/quantity';
import { delayColumnIn } from '../../../src/shared/delays/delayTable';
import { readPlacesMatrix } from '../../../src/shared/delays/placesMatrix';
import { stallLinesIn } from '../../../src/shared/delays/stallLines';

const valuesOf = (lines: string) => delayColumnIn(lines.replaceAll(' / ', '\r\n')).valuesMs;

describe('a column of delays', () => {
  it.each([
    ['ms / 0,6 / 1 / 0,89', [0.6, 1, 0.89]],
    ['1,6 / 7 / 2,89', [1.6, 7, 2.89]],
    ['ms / 0,6 / 2,500 / lost / 1', [0.6, 2.5, 1]],
    ['ms / 0,6 ms / 4 ms / 2,25 ms', [0.6, 4, 2.25]],
    ['ms / 2.5 / 2,500 / 3', [2.5, 2500, 3]],
    ['ms / 2.5 / 1,234.5 / 3', [2.5, 1234.5, 3]],
    ['ms / "2,500.25" / "3,100" / 3', [2500.25, 3100, 3]],
    ['ms / 0,5 / 2.500 / 1.234,5', [0.5, 2500, 1234.5]],
    ['ms / 1.234 / 2.500 / 1.100', [1.234, 2.5, 1.1]],
    ['ms / 1.234 / 2 / 1.117', [1.234, 2, 1.117]],
    ['seq;ms / 1;1,234 / 2;2,500', [1.234, 2.5]],
    ['load;ms / 0,5;3 / 0,7;2,513', [3, 2.513]],
    ['host\tms / 192.168.100.200\t1.234 / 192.168.100.200\t1.117', [1.234, 1.117]],
    ['seq latency / 1 0,6 / 2 4 / 3 0,75', [0.6, 4, 0.75]],
    ['seq,ms / 1,500 / 2,600 / 3,200', [500, 600, 200]],
    ['1,12 / 2,15 / 3 / 4,11', [12, 15, 11]],
  ])('reads %j', (text, values) => {
    expect(valuesOf(text)).toEqual(values);
  });

  it.each([
    ['ms / 2 / 3 / 2,500', 'Line 4 has "2,500", which could be 2.5 or 2500'],
    ['2 / 7 / 2,500', 'Line 3 has "2,500"'],
    ['ms / 1,200 / 2,500', 'Line 2 has "1,200"'],
    ['ms / 2 / "2,500 ms"', '"2,500 ms"'],
    ['seq\tms / 1\t2 / 2\t2,500', '"2,500"'],
    ['seq;ms / 1;2 / 2;2,500', '"2,500"'],
    ['seq;ms / 1;2 / 2;2.513', '"2.513"'],
    ['ms / 2 / 3 / 2.500', '"2.500"'],
    ['ms / 0,5 / 0,6 / 0.7 / 2.500', '"2.500"'],
    ['seq,ms / 1,2 / 2,2,500', 'Line 3 has "2,500", which could be one number or two'],
    ['seq,ms / 1,0,6 / 2,0,7', '"0,6"'],
    ['ms / 0,6 / 0,7 / 0,8o', '"0,8o"'],
  ])('refuses %j and quotes the cell', (text, words) => {
    expect(() => valuesOf(text)).toThrow(words);
  });
});

it('a matrix has one number format', () => {
  const longest = (cells: string) =>
    JSON.stringify(readPlacesMatrix(`;a;b;c\na;0;${cells}\nb;;0;30\n`).places.roundTrips);
  expect(longest('12,5;1.200')).toContain('1200');
  expect(longest('12.5;1,200')).toContain('1200');
  expect(longest('12,5;1,200')).toContain('1.2}');
  expect(() => longest('12;1,200')).toThrow('"1,200"');
});

it('a re-saved trials file has one number format', () => {
  const rewritten = (text: string) => foreignCsv(text)!(text).split('\n')[1];
  expect(rewritten('a,b,c\nTRUE,"1,204",153.25')).toBe('true,1204,153.25');
  expect(rewritten('a;b;c\nWAHR;1,204;153,25')).toBe('true,1.204,153.25');
  expect(rewritten('a;b;c\nWAHR;1.204;153,25')).toBe('true,1204,153.25');
});

it('a log has one number format, and the JVM writes its locale’s decimal comma', () => {
  const msOf = (...lines: string[]) => stallLinesIn(lines).map(({ ms }) => ms);
  expect(msOf('GC(7) Pause Young (Normal) 24M->4M(256M) 2,500ms')).toEqual([2.5]);
  expect(() => msOf('Unreasonably long 2,500ms poll interval')).toThrow('"2,500ms"');
});

it('a field accepts a decimal comma, but not an ambiguous number', () => {
  expect(['2,5', '0,125', '2.500', '2,500'].map((text) => numberInField(text, 'ms'))).toEqual([
    2.5,
    0.125,
    2.5,
    null,
  ]);
});
