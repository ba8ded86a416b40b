import { expect, it } from 'vitest';
import { CommitWaitGauge } from '../../../src/lab/cluster/commitWait';

const about = (ms: number) => expect.closeTo(ms, -Math.log10(0.04 * ms));

/** Returns a gauge that has seen a command of 30 ms every half second, the last one at 10 s. */
function steady(): CommitWaitGauge {
  const gauge = new CommitWaitGauge();
  for (let atMs = 500; atMs <= 10_000; atMs += 500) gauge.acknowledged(atMs, 30);
  return gauge;
}

it('the wait holds between the commands of a light load, and ends some seconds after the load', () => {
  expect(steady().read(10_490, 10_470)).toEqual({ medianMs: about(30), longestMs: about(30) });
  expect(steady().read(16_000, null)).toBeNull();
});

it.each([1000, 20_000])(
  'after %d ms of an outage, the longest wait is that long, and there is no median',
  (ms) => {
    expect(steady().read(10_500 + ms, 10_500)).toEqual({ medianMs: null, longestMs: ms });
  },
);

it('the first command after the backlog of an outage brings both figures back to normal', () => {
  const gauge = steady();
  for (let issuedMs = 10_500; issuedMs <= 13_500; issuedMs += 500)
    gauge.acknowledged(13_800, 13_800 - issuedMs);
  expect(gauge.read(13_800, null)).toEqual({ medianMs: about(1800), longestMs: about(3300) });
  gauge.acknowledged(14_030, 30);
  expect(gauge.read(14_030, null)).toEqual({ medianMs: about(30), longestMs: about(30) });
});

it('one command that hangs while others commit leaves the median', () => {
  expect(steady().read(10_050, 8000)).toEqual({ medianMs: about(30), longestMs: 2050 });
});
