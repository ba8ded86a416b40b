/** Monotonic milliseconds as a float, comparable between the processes of one machine (CLOCK_MONOTONIC). */
export function monotonicMs(): number {
  // Destructuring would allocate an iterator on each read, until V8 has compiled this function.
  const time = process.hrtime();
  return time[0] * 1e3 + time[1] / 1e6;
}

/** Time before the deadline at which a busy-wait starts reading the clock continuously, ms. */
const NEAR_MS = 0.03;
/** Target range for the spin between two clock reads, ms. */
const SHORTEST_PAUSE_MS = 0.005;
const LONGEST_PAUSE_MS = 0.01;
const MOST_ROUNDS = 65_536;
let rounds = 64;

/**
 * Busy-waits until `atMs` (monotonic ms) and returns the current time. Unless the thread is interrupted, it is accurate
 * to under a microsecond. It spins on a counter between clock reads, because each read allocates. Tens of thousands of
 * reads would trigger a garbage collection just before the deadline (measured: a 1 ms pause in every fourth 2 ms wait).
 */
export function watchUntil(atMs: number): number {
  let nowMs = monotonicMs();
  while (nowMs < atMs) nowMs = atMs - nowMs > NEAR_MS ? pause(nowMs) : monotonicMs();
  return nowMs;
}

/**
 * Spins briefly and returns the current time. It adapts the iteration count, because the loop's speed depends on whether
 * V8 has compiled it.
 */
function pause(fromMs: number): number {
  count(rounds);
  const nowMs = monotonicMs();
  const tookMs = nowMs - fromMs;
  if (tookMs < SHORTEST_PAUSE_MS) rounds = Math.min(MOST_ROUNDS, 2 * rounds);
  else if (tookMs > LONGEST_PAUSE_MS) rounds = Math.max(1, rounds >> 1);
  return nowMs;
}

const counted = new Int32Array(1);

function count(to: number): void {
  for (let i = 0; i < to; i += 1) counted[0] = i;
}
