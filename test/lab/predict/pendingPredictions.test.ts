import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isCancelled } from '../../../src/lab/predict/cancellation';
import { PendingPredictions } from '../../../src/lab/predict/pendingPredictions';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function endless(flag) {
  while (!isCancelled(flag)) await new Promise((resolve) => setTimeout(resolve, 100));
  throw new Error('from the thread');
}

it.each([
  ['a measurement', (pending) => pending.untilQuiet(new AbortController().signal), 2000, 'cancelled'],
  ['Stop', (pending) => pending.untilQuiet(AbortSignal.abort()), 100, 'cancelled'],
  ['its own limit', () => undefined, 90_000, 'unsupported'],
])('an endless prediction is ended by %s', async (_, act, afterMs, code) => {
  const [pending, failed] = [new PendingPredictions(), vi.fn()];
  void pending.run(endless).catch(failed);
  void act(pending);
  await vi.advanceTimersByTimeAsync(afterMs - 1);
  expect(failed).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(101);
  expect(failed).toHaveBeenCalledWith(expect.objectContaining({ code }));
});

it('a prediction for a measurement starts once the others are cancelled', async () => {
  const [pending, answered] = [new PendingPredictions(), vi.fn()];
  const other = expect(pending.run(endless)).rejects.toMatchObject({ code: 'cancelled' });
  const own = (flag) => Promise.resolve({ isCancelled: isCancelled(flag) });
  void pending.runAlone(own, new AbortController().signal).then(answered);
  await vi.advanceTimersByTimeAsync(1999);
  expect(answered).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(101);
  expect(answered).toHaveBeenCalledWith({ isCancelled: false });
  await other;
});

it.each([
  ['another prediction', (pending, predict) => void pending.run(predict)],
  ['its own', () => undefined],
])('Stop does not wait for %s that has yet to notice its cancellation', async (_, begin) => {
  const [pending, stop, flags] = [new PendingPredictions(), new AbortController(), []];
  const unresponsive = (flag) => new Promise(() => flags.push(flag));
  begin(pending, unresponsive);
  const answer = pending.runAlone(unresponsive, stop.signal);
  await vi.advanceTimersByTimeAsync(10);
  stop.abort();
  expect(await answer).toBeNull();
  expect(flags.map(isCancelled)).toEqual([true]);
});
