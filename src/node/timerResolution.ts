import { randomFill } from 'node:crypto';
import { monotonicMs } from '../shared/basics/time';
import type { TimerResolution } from '../shared/cluster/control/toLab';

/**
 * Some systems end a wait only at the next tick of a coarse clock: Windows every 15.6 ms. A process that must be on time
 * there wakes one tick early and polls for the rest.
 */

const FINE: TimerResolution = { tickMs: 0, canNap: true };
/**
 * Windows changes a process's resolution while it runs, so a finer measurement would not last. Its blocking waits take
 * whole ms: a shorter one spins, or lasts until the tick.
 */
const WINDOWS: TimerResolution = { tickMs: 15.625, canNap: false };
/** A 1 ms timeout that takes less than this is as accurate as Node's timers get, ms. */
const COARSE_FROM_MS = 3.5;
/** A clock's ticks are this regular; the delays of a busy machine are not, ms. */
const JITTER_MS = 0.5;
const MAX_SAMPLES = 12;
export const NAP_MS = 0.1;
const LONGEST_NAP_MS = 0.9;

let resolution = process.platform === 'win32' ? WINDOWS : FINE;

export function timerResolution(): TimerResolution {
  return resolution;
}

/** Applies to all timers of this process from now on. */
export function setTimerResolution(measured: TimerResolution): void {
  resolution = measured;
}

/** What a measurement uses of the system. Tests give another. */
export interface Waits {
  readonly platform: NodeJS.Platform;
  readonly nowMs: () => number;
  /** A timeout of 1 ms. */
  readonly sleep: () => Promise<void>;
  readonly nap: () => void;
}

const block = blockingWait();

const SYSTEM_WAITS: Waits = {
  platform: process.platform,
  nowMs: monotonicMs,
  sleep: () => new Promise((resolve) => setTimeout(resolve, 1)),
  nap: () => {
    block(NAP_MS);
  },
};

/** Takes about 3 ms, or a few ticks. Call it while the process has no I/O, which would end its waits early. */
export async function measureTimerResolution(waits = SYSTEM_WAITS): Promise<TimerResolution> {
  if (waits.platform === 'win32') return WINDOWS;
  const tickMs = await measureTick(waits);
  return tickMs === 0 ? FINE : { tickMs, canNap: napsAreShort(waits) };
}

async function measureTick({ nowMs, sleep }: Waits): Promise<number> {
  // The first wait starts anywhere between two ticks.
  await sleep();
  const samples: number[] = [];
  for (let fromMs = nowMs(); samples.length < MAX_SAMPLES;) {
    await sleep();
    const wokeMs = nowMs();
    const [lastMs, tookMs] = [samples.at(-1) ?? Infinity, wokeMs - fromMs];
    if (Math.max(lastMs, tookMs) < COARSE_FROM_MS) return 0;
    if (Math.abs(lastMs - tookMs) < JITTER_MS) return Math.max(lastMs, tookMs);
    samples.push(tookMs);
    fromMs = wokeMs;
  }
  const medianMs = samples.toSorted((a, b) => a - b)[MAX_SAMPLES / 2] ?? 0;
  return medianMs < COARSE_FROM_MS ? 0 : medianMs;
}

/** Two in a row, as a single one may end at a tick by chance. */
function napsAreShort({ nowMs, nap: napOnce }: Waits): boolean {
  let wasShort = false;
  for (let naps = 0; naps < 4; naps += 1) {
    const fromMs = nowMs();
    napOnce();
    const isShort = nowMs() - fromMs < LONGEST_NAP_MS;
    if (isShort === wasShort && naps > 0) return isShort;
    wasShort = isShort;
  }
  return false;
}

const SPARE_BYTE = new Uint8Array(1);

/**
 * Leaves the core to others for a moment, and calls `wake` in a later turn of the event loop. A nap takes about
 * 0.07 ms longer than `ms`. Where naps are coarse, a round trip to the thread pool gives up the core without a timer.
 */
export function rest(ms: number, wake: () => void): void {
  if (resolution.canNap) {
    block(ms);
    setImmediate(wake);
  } else randomFill(SPARE_BYTE, wake);
}

function blockingWait(): (ms: number) => void {
  try {
    const cell = new Int32Array(new SharedArrayBuffer(4));
    Atomics.wait(cell, 0, 0, 0);
    return (ms) => void Atomics.wait(cell, 0, 0, ms);
  } catch {
    return () => undefined; // The host forbids it.
  }
}
