import { monotonicMs } from '../shared/basics/time';
import { NAP_MS, rest, timerResolution } from './timerResolution';

/**
 * `setTimeout` with an accuracy of about 1 ms on every system, for delays that are part of a measurement. On systems
 * with coarse timers, it polls during the last tick. A negative delay counts as 0.
 *
 * @returns a function that cancels the timeout
 */
export function setFineTimeout(action: () => void, ms: number): () => void {
  const { tickMs } = timerResolution();
  if (tickMs === 0) {
    const timeout = setTimeout(action, Math.max(0, ms));
    return () => {
      clearTimeout(timeout);
    };
  }
  const dueMs = monotonicMs() + ms;
  let isCancelled = false;
  const poll = (): void => {
    if (isCancelled) return;
    const leftMs = dueMs - monotonicMs();
    if (leftMs <= 0) action();
    else rest(Math.min(NAP_MS, leftMs), poll);
  };
  const sleepMs = Math.floor(ms - tickMs);
  const timeout = sleepMs > 0 ? setTimeout(poll, sleepMs) : undefined;
  if (timeout === undefined) setImmediate(poll);
  return () => {
    isCancelled = true;
    clearTimeout(timeout);
  };
}
