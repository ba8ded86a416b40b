/**
 * This file chooses the points that a predicted curve passes through. Each comes from a sample, and a line through all
 * of them would show the chance in small samples as a trend.
 */

/** A simulated figure with its 95% confidence interval. */
export interface Estimate {
  readonly x: number;
  readonly y: number;
  readonly low: number;
  readonly high: number;
  /** Whether the table shows this figure, so that the curve must pass through it. */
  readonly isMarked: boolean;
  /** Whether the sample is large enough for its error not to show. */
  readonly isPrecise: boolean;
}

/** Intervals are widened by this factor, because one of a curve's many 95% intervals often misses by chance. */
const WIDER = 1.5;

interface Shape {
  /** Whether the true curve is expected to fall from left to right. */
  readonly isFalling?: boolean;
  readonly isLogarithmic?: boolean;
}

/**
 * Returns the marked and the precise estimates, and each other one whose interval misses the line without it, from left
 * to right. A falling curve rises only between two marked estimates, or between precise ones that differ beyond chance.
 */
export function trendOf(
  estimates: readonly Estimate[],
  { isFalling, isLogarithmic }: Shape = {},
): Estimate[] {
  const scaled = isLogarithmic ? Math.log : (y: number) => y;
  const drawn = estimates.filter(({ isMarked }) => isMarked).sort((a, b) => a.x - b.x);
  const around = ({ x }: Estimate) => [drawn.findLast((one) => one.x < x), drawn.find((one) => one.x > x)];
  const fits = (one: Estimate): boolean => {
    const [left, right] = around(one);
    return !isFalling || (mayFollow(left, one) && mayFollow(one, right));
  };
  /** Returns the distance from the interval to the line so far, which is level beyond its ends. */
  const missOf = (one: Estimate): number => {
    const [before, after] = around(one);
    const [left, right] = [before ?? after, after ?? before];
    if (left === undefined || right === undefined) return Infinity;
    const share = left === right ? 0 : (one.x - left.x) / (right.x - left.x);
    const y = (1 - share) * scaled(left.y) + share * scaled(right.y);
    const widened = (end: number): number => scaled(one.y) + WIDER * (scaled(end) - scaled(one.y));
    return Math.max(widened(one.low) - y, y - widened(one.high));
  };
  const draw = (one: Estimate): void => {
    drawn.push(one);
    drawn.sort((a, b) => a.x - b.x);
  };

  for (const one of estimates) if (one.isPrecise && !one.isMarked && fits(one)) draw(one);
  for (;;) {
    const missed = estimates.filter((one) => !drawn.includes(one) && fits(one) && missOf(one) > 0);
    const [farthest] = missed.sort((a, b) => missOf(b) - missOf(a));
    if (farthest === undefined) return drawn;
    draw(farthest);
  }
}

function mayFollow(left: Estimate | undefined, right: Estimate | undefined): boolean {
  if (left === undefined || right === undefined) return true;
  return right.y <= left.y || (left.isPrecise && right.isPrecise && right.low > left.high);
}
