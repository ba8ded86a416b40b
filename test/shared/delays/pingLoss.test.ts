import { expect, it } from 'vitest';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { sampleInput } from '../../testData';

const PING = sampleInput('predict/ping/ping-with-loss.txt');
const answers = (numbers: readonly number[], host = '10.0.0.2', key = 'icmp_seq'): string =>
  numbers.map((number) => `64 bytes from ${host}: ${key}=${number} ttl=64 time=1.5 ms\n`).join('');
const REPLY = 'Reply from 10.0.0.2: bytes=32 time=15ms TTL=57\r\n';
const FPING = 'a : [0], 64 bytes, 1.5 ms (1.5 avg, 0% loss)\na : [1], timed out (1.5 avg, 50% loss)\n';

it.each<[string, string, number, number, number]>([
  ['the summary of Linux', PING, 14, 6, 20],
  ['gaps, without a summary', PING.slice(0, PING.indexOf('---')), 14, 6, 20],
  [
    'the summary, where the last pings were lost',
    `${answers([1, 2])}4 packets transmitted, 2 received, +2 errors, 50% packet loss`,
    2,
    2,
    4,
  ],
  ['a translated summary', `${answers([1, 2])}3 Pakete übertragen, 2 empfangen, 33,3% Paketverlust`, 2, 1, 3],
  [
    'BusyBox',
    `${answers([0, 2], 'b', 'seq')}4 packets transmitted, 2 packets received, 50% packet loss`,
    2,
    2,
    4,
  ],
  [
    'timeouts on macOS, one answered late',
    `Request timeout for icmp_seq 0\n${answers([0, 1])}Request timeout for icmp_seq 2`,
    2,
    1,
    3,
  ],
  ['errors from a router', `${answers([1])}From 10.0.0.1 icmp_seq=2 Destination Host Unreachable`, 1, 1, 2],
  ['duplicates', `${answers([1, 3])}${answers([3]).replace('ms', 'ms (DUP!)')}`, 2, 1, 3],
  [
    'two runs',
    `${PING.replaceAll(/time=[\d.]+/g, 'time=1.5').replace(/rtt .*/, '')}PING b (192.0.2.12)\n${answers([1, 2, 4], '192.0.2.12')}`,
    17,
    7,
    24,
  ],
  [
    'two hosts at once',
    answers([1], 'a') + answers([1], 'b') + answers([3], 'a') + answers([2, 3], 'b'),
    5,
    1,
    6,
  ],
  ['sequence numbers that wrap', answers([65_533, 65_535, 0, 1]), 4, 1, 5],
  [
    'Windows, which counts errors as received',
    `${REPLY}Request timed out.\r\nReply from 10.0.0.1: Destination host unreachable.\r\n${REPLY}    Packets: Sent = 4, Received = 3, Lost = 1 (25% loss),`,
    2,
    2,
    4,
  ],
  ['Windows without a summary', `${REPLY}Request timed out.\r\n${REPLY}`, 2, 1, 3],
  ['fping', FPING, 1, 1, 2],
  [
    'fping -c',
    `${FPING}\na : xmt/rcv/%loss = 3/1/66%, min/avg/max = 1.5/1.5/1.5\nb : xmt/rcv/%loss = 3/3/0%`,
    1,
    2,
    3,
  ],
  ['fping -C, which prints each answer twice', `${FPING}\na : 1.5 -`, 1, 1, 2],
  [
    'tcping',
    'Probing a:80/tcp - Port is open - time=15ms\nProbing a:80/tcp - No response - time=2001ms',
    1,
    1,
    2,
  ],
])('readDelayFile counts lost pings from %s', (_what, text, count, lost, sent) => {
  const { facts, readAs } = readDelayFile(text, 'latency');
  expect(facts.count).toBe(count);
  expect((1 - (facts.loss ?? 0)) ** 2).toBeCloseTo(1 - lost / sent, 9);
  expect(readAs).toContain(`${lost} of ${sent} lost`);
});

it('readDelayFile distinguishes zero loss from unknown loss', () => {
  expect(readDelayFile(answers([1, 2]), 'latency').facts).toEqual({ count: 2, loss: 0 });
  expect(readDelayFile(REPLY, 'latency').facts).toEqual({ count: 1 });
});

it('readDelayFile reports when no ping was answered', () => {
  const text = '--- a ping statistics ---\n5 packets transmitted, 0 received, 100% packet loss, time 4077ms';
  expect(() => readDelayFile(text, 'latency')).toThrow('None of the 5 pings was answered');
});
