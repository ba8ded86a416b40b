import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SuspensionWatch } from '../../../src/lab/basics/suspension';
import { wallClock } from '../../../src/lab/systems/wallClock';
import { monotonicMs } from '../../../src/shared/basics/time';

describe('a suspension', () => {
  let clocks: { monotonic: number; wall: number; uptime: number };
  let resumed: number[];
  let watch: SuspensionWatch;

  function pass(ms: number, ...which: (keyof typeof clocks)[]): void {
    for (const clock of which) clocks[clock] += ms;
    watch.check();
  }

  beforeEach(() => {
    clocks = { monotonic: 100, wall: 1e12, uptime: 5000 };
    resumed = [];
    watch = new SuspensionWatch((forMs) => resumed.push(forMs), {
      monotonicMs: () => clocks.monotonic,
      wallMs: () => clocks.wall,
      uptimeMs: () => clocks.uptime,
    });
  });
  afterEach(() => {
    watch.stop();
  });

  it('is detected once if all clocks keep running: a stopped process, or sleep on Windows or macOS', () => {
    pass(31_000, 'monotonic', 'wall', 'uptime');
    pass(400, 'monotonic', 'wall', 'uptime');
    expect(resumed).toEqual([31_000]);
    expect([watch.resumedMs, watch.awakeMs]).toEqual([31_100, 500]);
  });

  it('is detected each time if the monotonic clock stops during sleep, as on Linux', () => {
    pass(60_000, 'wall', 'uptime');
    pass(5000, 'wall', 'uptime');
    expect(resumed).toEqual([60_000, 5000]);
    expect(watch.awakeMs).toBe(100);
  });

  it('is not reported for a clock change, a busy machine, or after the watch has stopped', () => {
    pass(3_600_000, 'wall');
    pass(-7_200_000, 'wall');
    for (let i = 0; i < 5; i += 1) pass(1900, 'monotonic', 'wall', 'uptime');
    watch.stop();
    pass(31_000, 'monotonic', 'wall', 'uptime');
    expect(resumed).toEqual([]);
    expect(watch.resumedMs).toBe(-Infinity);
  });
});

it('log times stay right after a sleep that only the wall clock counted', () => {
  const monotonicOf = wallClock();
  const realNow = Date.now;
  const now = vi.spyOn(Date, 'now').mockImplementation(() => realNow() + 600_000);
  const errorMs = monotonicOf(Date.now()) - monotonicMs();
  now.mockRestore();
  expect(Math.abs(errorMs)).toBeLessThan(60_000);
});
