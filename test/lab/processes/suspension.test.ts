import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../../src/lab/faults/actions';
import { passing } from '../fakeNodes';
import { LiveRun } from './liveRun';

let live: LiveRun;

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(async () => {
  await passing(live.cluster.stop());
  vi.useRealTimers();
});

/** From now on the monotonic clock is so much further, and no timer has fired meanwhile. */
function suspend(ms: number): void {
  const { hrtime } = process;
  const later = (): [number, number] => {
    const [seconds, nanoseconds] = hrtime();
    return [seconds + ms / 1000, nanoseconds];
  };
  process.hrtime = Object.assign(later, { bigint: () => hrtime.bigint() });
  // `useRealTimers` puts the real one back.
}

describe('a lab that was suspended', () => {
  it('retries the interrupted trial instead of recording it as capped', async () => {
    live = await new LiveRun().start();
    live.afterSignal('SIGKILL', 2, () => {
      suspend(65_000);
    });
    const summary = await passing(live.run());
    expect(live.trials.map(({ outcome, startedOver }) => [outcome, startedOver])).toEqual([
      ['recovered', 0],
      ['recovered', 1],
      ['recovered', 0],
    ]);
    expect(Math.max(...live.trials.map(({ downtimeMs }) => downtimeMs!))).toBeLessThan(200);
    expect(summary.startedOver).toBe(1);
    expect(live.texts).toContainEqual(
      expect.stringMatching(/^Retrying trial 1: the lab was suspended for 65/),
    );
  });

  it('does not abandon a run, however often one trial is interrupted', async () => {
    live = await new LiveRun().start();
    for (let nth = 1; nth <= 30; nth += 1) {
      live.afterSignal('SIGKILL', nth, () => {
        suspend(5000);
      });
    }
    await passing(live.run({ trials: 1 }));
    expect(live.trials).toMatchObject([{ outcome: 'recovered', startedOver: 30 }]);
  });

  it('does not time an election across the suspension', async () => {
    live = await new LiveRun().start();
    await passing(perform(live.cluster, { type: 'crashLeader' }));
    suspend(30_000);
    await vi.advanceTimersByTimeAsync(300);
    expect(live.texts).toContain('B elected in term 2 with 4 of 5 votes');
    expect(live.texts.filter((text) => text.startsWith('The lab was suspended for 30'))).toHaveLength(1);
  });

  it('does not send the commands that were due during the suspension', async () => {
    live = await new LiveRun({ clientLoadPerSecond: 20 }).start();
    const before = live.nodes.log.length;
    suspend(60_000);
    await vi.advanceTimersByTimeAsync(1000);
    expect(live.nodes.log.length - before).toBeGreaterThan(15);
    expect(live.nodes.log.length - before).toBeLessThan(25);
  });
});

describe('a stall too short to count as a suspension', () => {
  const timeline = [
    { atMs: 20, action: { type: 'pause', node: 5 } },
    { atMs: 100, action: { type: 'resume', node: 5 } },
  ];

  it.each([
    ['a scheduled pause', { kind: 'steady', observeMs: 3000, conditions: { timeline } }],
    ['the pause of a leader', { kind: 'leader-pause', outageMs: 80 }],
  ])('contaminates the trial in which it prolongs %s, and its length is recorded', async (_, wanted) => {
    live = await new LiveRun({ latency: { kind: 'fixed', ms: 5 } }).start();
    const stop = live.cluster.events.onEvent(({ action }) => {
      if (action !== 'pause') return;
      stop();
      setTimeout(suspend, 10, 1000);
    });
    await passing(live.run({ trials: 2, ...wanted }));
    expect(live.trials.map(({ clean }) => clean)).toEqual([false, true]);
    expect(live.trials[0]!.maxTimerLateMs).toBeCloseTo(1000, -1);
  });

  it('contaminates the trial in which it delays the clients', async () => {
    live = await new LiveRun({ latency: { kind: 'fixed', ms: 5 }, clientLoadPerSecond: 20 }).start();
    live.afterSignal('SIGKILL', 2, () => {
      suspend(1000);
    });
    await passing(live.run({ trialCapMs: 2000 }));
    expect(live.trials.map(({ clean }) => clean)).toEqual([true, false, true]);
  });
});
