import { expect, it } from 'vitest';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { pings, steady, withEpisode } from './pings';

const [HOST, OTHER] = ['192.0.2.1', '192.0.2.2'];
const read = (text: string, host?: string) => readDelayFile(text, 'latency', host);
const CUT = pings(HOST, withEpisode(2)).replaceAll(/.*time=2002.*\n/g, '');
const REPLY = `Reply from ${HOST}: bytes=32 time=15ms TTL=57\n`;
const sent = (count: number) => `Packets: Sent = ${count}, Received = ${count}, Lost = 0 (0% loss),\n`;

it.each([
  ['one run', CUT, 'counts 40 responses, but only 37'],
  ['a later run', pings(HOST, steady(2)) + CUT, 'counts 40 responses, but only 37'],
  ['one of two hosts', pings(OTHER, steady(2)) + CUT, 'counts 40 responses, but only 37'],
  [
    'Linux’s maximum',
    `${pings(HOST, steady(2))}rtt min/avg/max/mdev = 2.0/9.1/900.4/3.0 ms`,
    'maximum of 900 ms',
  ],
  [
    'Windows’ maximum',
    `${REPLY}${sent(1)}Minimum = 15ms, Maximum = 900ms, Average = 20ms`,
    'maximum of 900 ms',
  ],
])('ping output is refused if it lacks replies that a summary includes: %s', (_, text, words) => {
  expect(() => read(text)).toThrow(words);
});

it.each([
  ['a maximum with more digits', `${pings(HOST, [100])}rtt min/avg/max/mdev = 100.9/100.9/100.9/0 ms`, 1],
  ['an interim summary', REPLY + sent(1) + REPLY + sent(2), 2],
])('ping output is whole with %s', (_, text, count) => {
  expect(read(text).facts.count).toBe(count);
});

it('a whole host can be chosen beside one that lacks replies', () => {
  expect(read(pings(OTHER, steady(2)) + CUT, OTHER).facts.count).toBe(40);
});
