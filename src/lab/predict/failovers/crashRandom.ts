import { seededRandom } from '../../../node/random';

/**
 * This file holds the random numbers of the crash that is being simulated. They belong to no object, because V8 inlines
 * a function only if there is a single one of it.
 */

let random = seededRandom(0);

/** Makes `crashRandom` return the numbers of this crash, from the first. They are the same under every setting. */
export function beginCrash(seed: number, crash: number): void {
  random = seededRandom(seed, crash);
}

export const crashRandom = (): number => random();
