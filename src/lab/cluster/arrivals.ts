import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';

/**
 * Returns the time until the next command: exponentially distributed (Poisson arrivals), or constant if `random` is
 * null.
 */
export function betweenMs(perSecond: number, random: Random | null): number {
  const meanMs = 1000 / perSecond;
  return random === null ? meanMs : drawDelayMs({ kind: 'exponential', meanMs }, random);
}
