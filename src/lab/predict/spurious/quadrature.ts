import { sumSimple as sum } from 'simple-statistics';
import { normalTail } from '../../../shared/delays/delayTail';
import { bisect } from '../../statistics/bisect';

/** Probabilities below this value are not calculated accurately, since no goal is that strict. */
export const NEGLIGIBLE = 1e-30;
/** Relative error at which `meanOfFalling` stops. */
const TOLERANCE = 0.01;
/**
 * Fraction of a cell's worst-case error that is added to its error estimate per factor of e by which the function
 * falls. This guards against steps, which can make two estimates agree by chance, especially in a steep cell.
 */
const DISTRUST = 0.04;
const MOST_CELLS = 200;
const HALVINGS = 24;

interface Cell {
  readonly from: number;
  readonly to: number;
  readonly first: number;
  readonly last: number;
  /** Natural logarithm of the ratio of the function's values at the cell's two ends. */
  readonly decay: number;
  readonly area: number;
  error: number;
}

/**
 * Integrates a non-negative, decreasing function over [0, 1] to within a few percent. Repeatedly bisects the cell with
 * the largest error, so it stays accurate if the function has steps or vanishes after the first millionth of the range.
 *
 * @param allowedError an absolute error that is also acceptable
 */
export function meanOfFalling(f: (share: number) => number, allowedError = NEGLIGIBLE): number {
  const first = f(0);
  if (first <= allowedError) return first / 2;
  let worst = cellOf(0, 1, first, f(1));
  let { area, error } = worst;
  const cells = [worst];
  while (error > TOLERANCE * area + allowedError && cells.length < MOST_CELLS) {
    const middle = (worst.from + worst.to) / 2;
    const value = f(middle);
    const left = cellOf(worst.from, middle, worst.first, value);
    const right = cellOf(middle, worst.to, value, worst.last);
    const change = Math.abs(left.area + right.area - worst.area);
    left.error = errorAfter(change, left);
    right.error = errorAfter(change, right);
    cells[cells.indexOf(worst)] = left;
    cells.push(right);
    area = error = 0;
    worst = left;
    for (const cell of cells) {
      area += cell.area;
      error += cell.error;
      if (cell.error > worst.error) worst = cell;
    }
  }
  return area;
}

/** Estimates a cell's error from the change in area caused by bisecting its parent. */
const errorAfter = (change: number, { error, decay }: Cell): number =>
  Math.min(error, change + Math.min(1, DISTRUST * decay) * error);

/** Creates a cell. Its area assumes exponential decay between the ends, and its error is the worst case. */
function cellOf(from: number, to: number, first: number, last: number): Cell {
  const decay = first === last ? 0 : Math.abs(Math.log(first / last));
  const fall = Math.abs(first - last);
  const mean = decay > 1e-6 && decay < Infinity ? fall / decay : (first + last) / 2;
  return { from, to, first, last, decay, area: (to - from) * mean, error: (to - from) * fall };
}

/** The least value between 0 and `high` at which a distribution function reaches `share`, by bisection. */
export function quantileOf(shareUpTo: (value: number) => number, share: number, high: number): number {
  return bisect((value) => shareUpTo(value) < share, high, HALVINGS);
}

const NORMAL_SCORES = Array.from({ length: 13 }, (_, i) => 0.75 * (i - 7));
const density = (z: number): number => Math.exp((-z * z) / 2);

/**
 * Quantile levels and weights for a mean over a distribution whose tails matter: the trapezoidal rule on normal scores,
 * from the earliest 1 in 10⁷ to the latest 1 in 10⁴. Heaviest first; the weights add up to 1.
 */
export const TAIL_GRID = NORMAL_SCORES.map((z) => ({
  score: z,
  share: normalTail(-z),
  weight: density(z) / sum(NORMAL_SCORES.map(density)),
})).sort((a, b) => b.weight - a.weight);
