import { expect, it } from 'vitest';
import { medianOf, p99Of } from '../../../src/shared/delays/delayTail';
import { measuredFiles } from '../../../src/tools/diagnose/remedy/measuredFiles';

const pingsTo = (name: string, msOf: (at: number) => number) => ({
  name,
  text: Array.from(
    { length: 100 },
    (_, at) => `64 bytes from ${name}: icmp_seq=${at + 1} ttl=64 time=${msOf(at)} ms\n`,
  ).join(''),
});
const SPIKY = pingsTo('192.0.2.1', (at) => (at % 25 === 0 ? 400 : 1));
const FAR = pingsTo('192.0.2.2', () => 80);

it('the spikes in one ping file do not hide a distant host in another', () => {
  const { network, uses } = measuredFiles('etcd', [SPIKY, FAR]);
  expect([medianOf(network!.delay), p99Of(network!.delay)]).toEqual([40, 200]);
  expect(uses.map(({ usedAs }) => usedAs)).toEqual(['network', 'network']);
});

it('one file of both hosts is named as unused, with a remedy that diagnose accepts', () => {
  const { uses } = measuredFiles('etcd', [{ name: 'both', text: SPIKY.text + FAR.text }]);
  expect(uses).toMatchObject([{ usedAs: null, detail: expect.stringContaining('a file of their own') }]);
});
