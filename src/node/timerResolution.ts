import { randomFill } from 'node:crypto';
import { monotonicMs } from '../shared/basics/time';
import type { TimerResolution } from '../shared/cluster/control/toLab';

/**
 * Resolution of a system with accurate timers. Other systems end a wait only at the next tick of a coarse clock (every
 * 15.6 ms on Windows), so a punctual process must wake one tick early and poll.
 */

const FINE: TimerResolution = { tickMs: 0, canNap: true };
/**
 * Assumed timer resolution on Windows. It is not measured, because Windows can change it while a process runs. Blocking
 * waits take whole ms there: a shorter one spins, or lasts until the next tick.
 */
const WINDOWS: TimerResolution = { tickMs: 15.625, canNap: false };
/** Timers count as coarse if a 1 ms timeout takes at least this long, ms. */
const COARSE_FROM_MS = 3.5;
/** Two consecutive waits that differ by less than this indicate clock ticks, not the delays of a busy machine, ms. */
const JITTER_MS = 0.5;
const MAX_SAMPLES = 12;
export const NAP_MS = 0.1;
const LONGEST_NAP_MS = 0.9;

let resolution = process.platform === 'win32' ? WINDOWS : FINE;

export function timerResolution(): TimerResolution {
  return resolution;
}

export function setTimerResolution(measured: TimerResolution): void {
  resolution = measured;
}

/** The system calls used to measure timer resolution. Tests substitute a fake. */
export interface Waits {
  readonly platform: NodeJS.Platform;
  readonly nowMs: () => number;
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

/**
 * Measures the system's timer resolution in about 3 ms, or a few ticks. Call it without pending I/O, which ends waits
 * early.
 */
export async function measureTimerResolution(waits = SYSTEM_WAITS): Promise<TimerResolution> {
  if (waits.platform === 'win32') return WINDOWS;
  const tickMs = await measureTick(waits);
  return tickMs === 0 ? FINE : { tickMs, canNap: napsAreShort(waits) };
}

async function measureTick({ nowMs, sleep }: Waits): Promise<number> {
  // Discard the first wait, which starts at an arbitrary point between two ticks.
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

/** True if two consecutive sub-millisecond sleeps end on time. A single one could end at a tick by chance. */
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
 * Yields the CPU for about `ms` plus 0.07 ms, then calls `wake` in a later turn of the event loop. On systems without
 * short sleeps, a round trip to the thread pool yields the CPU instead.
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
    return () => undefined; // The runtime forbids `Atomics.wait` here.
  }
}
