import { expect, it } from 'vitest';
import { predictCurve } from '../../../src/lab/predict/predictCurve';
import { recommendRange } from '../../../src/lab/predict/recommendRange';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { usualSettings } from '../../../src/shared/systems/measured';

const fixed = (ms) => ({ latency: { kind: 'fixed', ms } as const });
const curveOf = (settings, more = {}) => predictCurve({ settings, target: null, untilMs: 300, ...more });

it.each([{}, { nodes: 3 }, fixed(1), { nodes: 3, ...fixed(80) }])(
  'with %o the curve passes through the recommended range, and does not zigzag',
  (changed) => {
    const settings = { ...FIRST_SETTINGS, ...changed };
    const { minMs, maxMs, outlook } = recommendRange(clusterQuestion(settings, null)).recommended;
    const lines = curveOf(settings);
    expect(lines.map(([first]) => first!.minMs)).toEqual([...new Set([150, minMs])]);
    const line = lines.at(-1)!;
    expect(line.find((sample) => sample.maxMs === maxMs)).toMatchObject({
      p99Ms: outlook.p99DowntimeMs,
      splitVotes: { value: outlook.splitVotes },
    });
    const rates = line.map(({ splitVotes }) => splitVotes.value);
    expect(rates).toEqual(rates.toSorted((a, b) => b - a));
    // The p99 may have a shoulder where 1% of the crashes need another term, but no spike.
    const peaks = line
      .slice(1, -1)
      .map(({ p99Ms }, i) => p99Ms! / Math.max(line[i]!.p99Ms!, line[i + 2]!.p99Ms!));
    expect(Math.max(...peaks)).toBeLessThan(1.01);
  },
);

it('the curve reaches a long timeout with a bounded number of samples', () => {
  const line = curveOf(FIRST_SETTINGS, { untilMs: 15_000 })[0]!;
  expect(line.at(-1)!.maxMs).toBeGreaterThanOrEqual(15_000);
  expect(line.length).toBeLessThanOrEqual(25);
});

it('etcd’s curve has only timeouts that etcd accepts', () => {
  const line = curveOf(usualSettings('etcd'), { system: 'etcd', untilMs: 1000 })[0]!;
  expect([line[0]!.minMs, line.at(-1)!.minMs]).toEqual([500, 2000]);
});

it('there is no line where the heartbeat interval exceeds the minimum timeout', () => {
  expect(curveOf({ ...FIRST_SETTINGS, heartbeatMs: 200 })[0]).toEqual([]);
});
