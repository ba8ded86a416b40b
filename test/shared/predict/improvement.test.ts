import { expect, it } from 'vitest';
import { improvementSentence } from '../../../src/shared/predict/improvement';

const point = (splitVotes, crashes, p99DowntimeMs, heartbeatMs = 500) => ({
  ...{ minMs: 1000, maxMs: 2000, heartbeatMs },
  outlook: { splitVotes, crashes, p99DowntimeMs, p50DowntimeMs: 1000 },
});
const sentence = (from, recommended) =>
  improvementSentence({ change: { kind: 'voter', nodes: 5, added: 2 }, recommended }, from);

it.each([
  ['a bound above the rate', [0.002, 1000], [0, 1000]],
  ['a bound beside the rate of a larger sample', [0.003, 20_000], [0, 1000]],
  ['a fall within chance', [0.006, 1000], [0.003, 1000]],
  ['a rise from a bound', [0, 1000], [0.002, 1000]],
])('%s is neither a gain nor a cost in split votes', (_, from, to) => {
  expect(sentence(point(...from, 1800), point(...to, 1500))).toBe(
    'Use 5 nodes to cut p99 downtime from 1800 ms to 1500 ms, for two more servers.',
  );
});

it('a bound far below the rate is a gain', () => {
  expect(sentence(point(0.03, 1000, 1800), point(0, 1000, 1800))).toBe(
    'Use 5 nodes to cut split votes from 3.0% to <0.38%, for two more servers.',
  );
});

it('a heartbeat that differs is named, and no gain is invented', () => {
  expect(sentence(point(0, 1000, 1800), point(0, 1000, 1800, 300))).toBe(
    'Use 5 nodes at 1000–2000 ms, heartbeat 300 ms, for two more servers.',
  );
});
