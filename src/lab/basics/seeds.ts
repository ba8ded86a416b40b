import { seededRandom } from '../../node/random';

/**
 * Derives an unsigned 32-bit seed for one part of a run, so that one part's random draws never affect another's.
 *
 * @param place a path of integers that identifies the part
 */
export function derivedSeed(seed: number, ...place: readonly number[]): number {
  return place.reduce((from, step) => Math.floor(seededRandom(from, step)() * 2 ** 32), seed);
}
