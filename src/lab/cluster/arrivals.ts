import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';

/** Draws an exponential (Poisson) gap until the next command, or returns a constant one if `random` is null. */
export function betweenMs(perSecond: number, random: Random | null): number {
  const meanMs = 1000 / perSecond;
  return random === null ? meanMs : drawDelayMs({ kind: 'exponential', meanMs }, random);
}
