import { expect, it } from 'vitest';
import { timingsToTry } from '../../../src/lab/predict/choice/timingsToTry';

const heartbeatsAt = (newMs, minMs, heartbeatMs) =>
  timingsToTry(newMs, { minMs, heartbeatMs }).map((timing) => timing.heartbeatMs);

it.each([1, 12, 25])(
  'a rejected minimum of %d ms does not shorten the heartbeats that are tried',
  (minMs) => {
    expect(heartbeatsAt(80, minMs, 75)).toEqual([75, 40, 25, 20, 15, 12, 8]);
  },
);

it.each([
  [150, [75, 50, 30, 25, 15]],
  [400, [75, 50, 40]],
  [2500, [75, 50]],
])('at a minimum of %d ms, no heartbeat is below both 50 ms and a tenth of it', (newMs, expected) => {
  expect(heartbeatsAt(newMs, 150, 75)).toEqual(expected);
});

it('a heartbeat that suited only the rejected minimum grows with the new one', () => {
  expect(heartbeatsAt(80, 12, 6)[0]).toBe(40);
  expect(heartbeatsAt(300, 25, 12.5)).toEqual([50, 30]);
});

it('a heartbeat that was frequent by choice stays', () => {
  expect(heartbeatsAt(600, 150, 10)).toEqual([10]);
});
