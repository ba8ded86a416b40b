import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  classifyPauses,
  PauseProbe,
  type MemberPauses,
  type Pause,
} from '../../../src/tools/watch/etcdPauses';
import type { HttpResponse } from '../../../src/tools/watch/httpConnection';

describe('the pause probe', () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  /** The pauses found if a first request takes 80 ms, and a second one ends as `respond` has it. */
  async function pausesAfter(respond: () => Partial<HttpResponse>): Promise<number[]> {
    const steps = [after(80), respond];
    const told: Pause[] = [];
    const probe = new PauseProbe(
      {
        send: () =>
          Promise.resolve().then(() => ({
            status: 200,
            text: '',
            dateMs: null,
            isReused: true,
            ...steps.shift()!(),
          })),
      },
      (pause) => told.push(pause),
    );
    while (steps.length > 0) await probe.probe(new AbortController().signal);
    expect(told).toEqual(probe.pauses);
    return probe.pauses.map(({ ms }) => ms);
  }

  const after =
    (ms: number, response: Partial<HttpResponse> = {}) =>
    () => {
      vi.advanceTimersByTime(ms);
      return response;
    };

  it('measures a pause excluding the round trip', async () => {
    expect(await pausesAfter(after(2080))).toEqual([2000]);
    expect(await pausesAfter(after(2080, { status: 404 }))).toEqual([2000]);
    expect(await pausesAfter(after(350))).toEqual([]);
  });

  it('does not count a crash or restart as a pause', async () => {
    const crash = (): never => {
      vi.advanceTimersByTime(2000);
      throw new Error('socket hang up');
    };
    expect(await pausesAfter(crash)).toEqual([]);
    expect(await pausesAfter(after(2000, { isReused: false }))).toEqual([]);
    expect(await pausesAfter(after(2000, { status: 502 }))).toEqual([]);
  });

  it('does not count a suspension of its own process as a pause', async () => {
    // The clock advances, and the probe's own timer does not fire.
    vi.useRealTimers();
    vi.useFakeTimers({ toFake: ['hrtime'] });
    expect(await pausesAfter(after(60_000))).toEqual([]);
  });
});

const slowSyncs = (count: number) => [{ fromMs: 2048, toMs: 4096, count }];
const member = (name: string, pauses: [startMs: number, ms: number][], newSlowSyncs = 0): MemberPauses => ({
  name,
  pauses: pauses.map(([startMs, ms]) => ({ startMs, ms })),
  syncs: { before: slowSyncs(5), after: slowSyncs(5 + newSlowSyncs) },
});
const exclusions = (...members: MemberPauses[]) => classifyPauses(members).map(({ excluded }) => excluded);

it('one pause is excluded for each new WAL sync of the same duration', () => {
  const pauses: [number, number][] = [
    [0, 400],
    [10_000, 2500],
    [20_000, 9000],
  ];
  expect(exclusions(member('A', pauses, 1))).toEqual([null, 'slow-sync', null]);
  expect(exclusions(member('A', pauses), member('B', [], 1))).toEqual([null, null, null]);
});

it('simultaneous pauses of all members are excluded', () => {
  const both = [member('A', [[0, 900]]), member('B', [[50, 900]])];
  expect(exclusions(...both)).toEqual(['all-members', 'all-members']);
  expect(exclusions(...both, member('C', [[5000, 900]]))).toEqual([null, null, null]);
});
