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
  ['a measurement', (pending) => pending.untilQuiet(), 2000, 'cancelled'],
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
