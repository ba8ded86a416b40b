import { gammaln } from 'simple-statistics';
import { Z_95 } from '../../shared/basics/proportion';
import { bisect } from './bisect';

/** The interval is exact up to this many events; beyond, Byar's approximation differs by less than 0.1%. */
const EXACT_UP_TO = 100;

/**
 * Returns the 95% confidence interval of a Poisson mean from one observed count (Garwood 1936: 2.5% in each tail,
 * conservative). With no events the bounds are exactly 0 and about 3.69.
 */
export function poissonInterval(events: number): { readonly low: number; readonly high: number } {
  if (events > EXACT_UP_TO) return { low: byar(events, -Z_95), high: byar(events + 1, Z_95) };
  return {
    low: events === 0 ? 0 : meanWithTail(events - 1, 0.975),
    high: meanWithTail(events, 0.025),
  };
}

/** The mean at which a Poisson variable is `most` or less with the given probability. */
function meanWithTail(most: number, probability: number): number {
  return bisect((mean) => atMost(most, mean) > probability, 2 * most + 20);
}

function atMost(most: number, mean: number): number {
  let sum = 0;
  for (let k = 0; k <= most; k++) sum += Math.exp(k * Math.log(mean) - mean - gammaln(k + 1));
  return sum;
}

/** Byar's approximation of a Poisson confidence bound (Breslow & Day 1987, formula 2.13). */
function byar(events: number, z: number): number {
  return events * (1 - 1 / (9 * events) + z / (3 * Math.sqrt(events))) ** 3;
}
