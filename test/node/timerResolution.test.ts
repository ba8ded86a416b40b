import { afterEach, describe, expect, it, vi } from 'vitest';
import { setFineTimeout } from '../../src/node/fineTimeout';
import {
  measureTimerResolution,
  setTimerResolution,
  timerResolution,
  type Waits,
} from '../../src/node/timerResolution';
import { monotonicMs } from '../../src/shared/basics/time';

/** Waits in virtual time. Each function answers when a wait that begins at a time ends. */
function waits(sleep: (nowMs: number) => number, nap = (nowMs: number) => nowMs + 0.17, startMs = 3): Waits {
  let nowMs = startMs;
  return {
    platform: 'linux',
    nowMs: () => nowMs,
    sleep: () => {
      nowMs = sleep(nowMs);
      return Promise.resolve();
    },
    nap: () => {
      nowMs = nap(nowMs);
    },
  };
}

const atTick = (tickMs: number, ms: number) => (nowMs: number) => Math.ceil((nowMs + ms) / tickMs) * tickMs;

function lasting(...ms: number[]): (nowMs: number) => number {
  return (nowMs) => nowMs + (ms.shift() ?? 1.1);
}

describe('the resolution of timers', () => {
  it('is fine where a timeout of 1 ms takes about that', async () => {
    expect(await measureTimerResolution(waits(lasting()))).toEqual({ tickMs: 0, canNap: true });
  });

  it('is fine on a machine that is only busy', async () => {
    expect((await measureTimerResolution(waits(lasting(9, 6, 14, 1.2, 22, 5)))).tickMs).toBe(0);
  });

  it.each([0, 7, 14.5])('equals the tick when measured from %f ms after a tick', async (startMs) => {
    const measured = await measureTimerResolution(waits(atTick(15.625, 1), undefined, startMs));
    expect(measured).toEqual({ tickMs: 15.625, canNap: true });
  });

  it('rules out sub-millisecond sleeps if they also end at a tick', async () => {
    expect(await measureTimerResolution(waits(atTick(10, 1), atTick(10, 0.1)))).toEqual({
      tickMs: 10,
      canNap: false,
    });
  });

  it('is the default tick on Windows, even while another resolution is in effect', async () => {
    expect((await measureTimerResolution({ ...waits(lasting()), platform: 'win32' })).tickMs).toBe(15.625);
  });
});

describe('a fine timeout', () => {
  const own = timerResolution();
  afterEach(() => {
    setTimerResolution(own);
    vi.restoreAllMocks();
  });

  it('gives Node no negative delay, of which it warns', () => {
    setTimerResolution({ tickMs: 0, canNap: true });
    const set = vi.spyOn(globalThis, 'setTimeout');
    setFineTimeout(() => undefined, -3)();
    expect(set.mock.calls.map(([, ms]) => ms)).toEqual([0]);
  });

  it('sleeps a tick less than its delay where timers are coarse, and is never early', async () => {
    setTimerResolution({ tickMs: 15.625, canNap: false });
    const set = vi.spyOn(globalThis, 'setTimeout');
    const fromMs = monotonicMs();
    const fired = new Promise<void>((resolve) => setFineTimeout(resolve, 40));
    expect(set.mock.calls.map(([, ms]) => ms)).toEqual([24]);
    await fired;
    expect(monotonicMs() - fromMs).toBeGreaterThanOrEqual(40);
  });

  it.each([5, 20])('of %i ms can be cancelled', async (ms) => {
    setTimerResolution({ tickMs: 15.625, canNap: true });
    const action = vi.fn();
    setFineTimeout(action, ms)();
    await new Promise<void>((resolve) => setFineTimeout(resolve, ms + 5));
    expect(action).not.toHaveBeenCalled();
  });
});
