import { monotonicMs } from '../../shared/basics/time';

/** Average error of log timestamps that are rounded down to whole milliseconds. */
const ROUNDED_MS = 0.5;
/** Drift between wall clock and monotonic clock that counts as a clock jump rather than measurement noise, ms. */
const JUMP_MS = 20;

/**
 * Returns a function that converts recent wall-clock times, such as log timestamps, to monotonic ms. It recalibrates
 * after a clock change or system sleep. Calibration busy-waits for up to 1 ms.
 */
export function wallClock(): (wallMs: number) => number {
  let offsetMs = exactOffsetMs();
  return (logMs) => {
    if (Math.abs(monotonicMs() - Date.now() - offsetMs) > JUMP_MS) offsetMs = exactOffsetMs();
    return logMs + ROUNDED_MS + offsetMs;
  };
}

function exactOffsetMs(): number {
  const from = Date.now();
  let wallMs = from;
  while (wallMs === from) wallMs = Date.now();
  return monotonicMs() - wallMs;
}
