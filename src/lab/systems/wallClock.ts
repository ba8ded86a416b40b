import { monotonicMs } from '../../shared/basics/time';

/** A log's times are rounded down to a whole ms: on average they are half of one later. */
const ROUNDED_MS = 0.5;
/** More than rounding and a slow read explain, ms. */
const JUMP_MS = 20;

/**
 * Turns recent times of the wall clock, such as those of logs, into monotonic ms. It follows the wall clock when that is
 * set, or runs on while the machine sleeps. Making one takes up to a ms, until the next whole one begins.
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
