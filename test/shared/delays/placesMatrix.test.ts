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
  [
    'Markdown with emphasis',
    '| | `a` | __b__ | *c* (ms) |\n|:-|:-:|-:|--|\n| [**a**](#a) | * | **10**ms | _20.5_ |\n| <b>`b`</b> | | **-** | ***30*** |',
  ],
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
  ['Median RTT over 60 s', 20.5, 'assumed to be ms'],
  ['RTT (60 s), every five seconds', 20.5, 'assumed to be ms'],
  ['Latency in us east', 20.5, 'assumed to be ms'],
  ['Latency: us to eu', 20.5, 'assumed to be ms'],
  ['Latency in US', 20.5, 'assumed to be ms'],
  ['Latency (eu; us)', 20.5, 'assumed to be ms'],
  ['U.S. site(s) near us', 20.5, 'assumed to be ms'],
  ['RTT to us-east-1 at a 100 µs resolution', 20.5, 'assumed to be ms'],
  ['Latency (ms) to us east', 20.5, 'in ms, as the file says'],
  ['RTT in milliseconds over 10 seconds', 20.5, 'in milliseconds,'],
  ['RTT in us over 60 s', 0.0205, 'in us,'],
  ['March 2024 [us]', 0.0205, 'in us,'],
  ['RTT_P50_US', 0.0205, 'in us,'],
  ['µs between our sites', 0.0205, 'in µs,'],
  ['RTT, us', 0.0205, 'in us,'],
])('readPlacesMatrix reads 20.5 under the title %j as %d ms', (title, ms, note) => {
  const { places, readAs } = readPlacesMatrix(`${title}\n${FULL}`);
  expect(places.roundTrips['a']?.['c']).toEqual({ kind: 'fixed', ms });
  expect(readAs).toContain(note);
});

it('readPlacesMatrix does not take a country or province for a unit', () => {
  expect(placesIn(',a (de),b (us),c (NS)\na (de),,90,80\nb (us),,,30', ['a', 'b', 'c'])).toBe(
    'a+b+c@a:b=90@a:c=80@b:c=30',
  );
});

it('readPlacesMatrix reads the zones 1d and 2d as names', () => {
  expect(placesIn(',1d,2d\n1d,0,1.1\n2d,1.1,0')).toBe('1d+2d@1d:2d=1.1');
});

/** The round trip between two labels is the sum of their indexes. */
const matrixOf = (labels: readonly string[]): string =>
  [['', ...labels], ...labels.map((label, i) => [label, ...labels.map((_, j) => (i === j ? 0 : i + j))])]
    .map((cells) => cells.join(','))
    .join('\n');

it('readPlacesMatrix chooses the only label that contains a name as whole words', () => {
  const long = 'Asia Pacific (New Zealand) ap-southeast-6';
  const text = matrixOf(['Ohio us-east-10', 'Virginia us-east-1', long, 'York', 'New York']);
  expect(placesIn(text, ['us-east-1', 'ap-southeast-6', 'virginia'])).toBe(
    'us-east-1+ap-southeast-6+us-east-1@us-east-1:ap-southeast-6=3',
  );
  expect(placesIn(text, ['york', 'ohio'])).toBe('York+ohio@York:ohio=3');
  expect(readPlacesMatrix(text, ['us-east-1', 'york']).readAs).toContain('us-east-1 is "Virginia us-east-1"');
  expect(() => placesIn(text, ['us-east', 'york'])).toThrow(
    'Several sites match us-east. Choose one of Ohio us-east-10 and Virginia us-east-1.',
  );
  expect(() => placesIn(text, ['virgin', 'york'])).toThrow('There is no site virgin.');
});

it('readPlacesMatrix chooses among hundreds of cities, whatever the others are called', () => {
  const text = matrixOf([
    ...Array.from({ length: 400 }, (_, i) => `city${i}`),
    'Portland',
    'Portland',
    'a:b',
  ]);
  expect(placesIn(text, ['city1', 'city399'])).toBe('city1+city399@city1:city399=400');
  expect(() => placesIn(text)).toThrow('There are 402 sites');
  expect(() => placesIn(text, ['city1', 'portland'])).toThrow('Two rows are named Portland');
  expect(() => placesIn(text, ['city1', 'oslo'])).toThrow('city9 and 392 more.');
});

it.each([
  [`RTT (ms) in seconds\n${FULL}`, 'The title names two units, ms and seconds'],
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
