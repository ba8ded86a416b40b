import type { Environment } from '../../shared/experiment/environment';
import type { NodeId } from '../../shared/basics/ids';
import type { Random } from '../../node/random';

export interface ServerClock {
  /** Clock speed: local milliseconds per true millisecond. */
  readonly rate: number;
  /** Timer granularity, ms: deadlines are noticed only at `phaseMs` plus multiples of it. 0 for exact timers. */
  readonly quantumMs: number;
  readonly phaseMs: number;
}

export const TRUE_CLOCK: ServerClock = { rate: 1, quantumMs: 0, phaseMs: 0 };

/** The true time at which a server sees that a deadline on its own clock has passed, ms. */
export function seenMs(deadlineMs: number, { rate, quantumMs, phaseMs }: ServerClock): number {
  const dueMs = deadlineMs / rate;
  return quantumMs === 0 ? dueMs : Math.ceil((dueMs - phaseMs) / quantumMs) * quantumMs + phaseMs;
}

/** Draws a clock for each server. Returns an empty array if there is neither drift nor timer granularity. */
export function drawClocks(
  servers: readonly NodeId[],
  { clockDriftPpm, timerQuantumMs, timerPhase }: Environment,
  random: Random,
): readonly ServerClock[] {
  if (clockDriftPpm === 0 && timerQuantumMs === 0) return [];
  const sharedMs = typeof timerPhase === 'number' ? timerPhase : random() * timerQuantumMs;
  return servers.map(() => ({
    rate: 1 + (2 * random() - 1) * clockDriftPpm * 1e-6,
    quantumMs: timerQuantumMs,
    phaseMs: timerPhase === 'own' ? random() * timerQuantumMs : sharedMs,
  }));
}
