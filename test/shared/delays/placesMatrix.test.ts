import { expect, it } from 'vitest';
import { readPlacesMatrix } from '../../../src/shared/delays/placesMatrix';
import { formatPlaces } from '../../../src/shared/delays/placesText';

const FULL = ',a,b,c\na,0,10,20.5\nb,10,0,30\nc,20.5,30,0\n';
const placesIn = (text: string, sites?: string[]): string =>
  formatPlaces(readPlacesMatrix(text, sites).places);

it.each([
  ['a full matrix', FULL],
  ['semicolons and decimal commas', 'from/to;a;b;c\r\na;-;10;20,5\r\nb;10;-;30\r\nc;20,5;30;-'],
  ['an upper triangle', 'site,a,b,c\na,,10,20.5\nb,,,30\nc,,,'],
  ['a lower triangle filled with zeros', ',a,b,c\na,0,0,0\nb,10,0,0\nc,20.5,30,0'],
  ['an upper triangle without its diagonal', ',b,c\na,10,20.5\nb,,30'],
  ['a lower triangle without its diagonal', ',a,b\nb,10\nc,20.5,30'],
  ['rows in another order and letter case', ',A,B,C\nc,20.5,30,\na,,10,\nb,,,'],
  ['a unit in the corner', 'rtt_us,a,b,c\na,,10000,20500\nb,,,30000'],
  ['a unit in the title', 'Round trips (seconds)\n\n,a,b,c\na,,0.01,0.0205\nb,,,0.03'],
  ['units in the header', ',a (s),b (s),c (ms)\na,,0.01,20.5\nb,,,30'],
  ['units in the cells', ',a,b,c\na,,10 ms,20500us\nb,,,0.03s'],
  ['one-way delays', 'one-way ms,a,b,c\na,,5,10.25\nb,,,15'],
  ['no corner, as R writes it', '"a" "b" "c"\n"a" 0 10 20.5\n"b" 10 0 30\n"c" 20.5 30 0'],
  ['Markdown', '| | a | b | c |\n|---|---|---|---|\n| a | | 10 | 20.5 |\n| b | | | 30 |'],
])('readPlacesMatrix reads %s', (_what, text) => {
  expect(placesIn(text)).toBe('a+b+c@a:b=10@a:c=20.5@b:c=30');
});

it('readPlacesMatrix keeps asymmetric directions and the round trip within a site', () => {
  const text = ',a,b\na,0.5,70\nb,74,0';
  expect(placesIn(text)).toBe('a+b@a:a=0.5@a:b=70@b:a=74');
  expect(readPlacesMatrix(text).readAs).toContain('the two directions differ for 1 pair');
});

it('readPlacesMatrix places the nodes in the named sites', () => {
  expect(placesIn(FULL, ['c', 'C', 'a'])).toBe('c+c+a@c:a=20.5');
  expect(() => placesIn(FULL, ['a', 'd'])).toThrow('There is no site d. Available sites: a, b and c.');
});

it.each([
  [',london,paris\nlondon,,\nparis,,', 'There is no round trip between london and paris'],
  [',a,b\na,,fast', 'Line 2 has "fast" instead of a round trip'],
  [',a,b\na,,-3', 'Line 2 has "-3"'],
  [',a,b\na,,"1,200"', 'Line 2 has "1,200", which could be 1.2 or 1200.'],
  [',a,b\na,0,20,5', 'Line 2 has "5" in a column without a site'],
  [',a,b\na,,1\na,,2', 'Two rows are named a'],
  [',a,b:1\na,,1', 'Line 1 has "b:1" instead of a site name, which must'],
  ['0,10,20\n10,0,30\n20,30,0', 'The first row and the first column name the sites'],
  [`${FULL}Average,15,20,25`, 'Line 5 has "Average", which is not a site'],
  ['', 'This is not a round-trip matrix'],
])('readPlacesMatrix refuses %j', (text, words) => {
  expect(() => placesIn(text)).toThrow(words);
});
