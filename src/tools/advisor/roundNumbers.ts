/** Numbers that people would write down: ten to a decade. */
export const ROUND_NUMBERS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];

/** The next lower number that people would write down: two digits, in steps of 5 above 50. */
export function roundDown(value: number): number {
  const size = 10 ** Math.floor(Math.log10(value));
  const digits = value / size;
  const step = digits >= 5 ? 0.5 : 0.1;
  return Number((Math.floor(digits / step + 1e-9) * step * size).toPrecision(3));
}

/** All between two values whose digits are among these. */
export function roundBetween(from: number, to: number, mantissas: readonly number[]): number[] {
  const values: number[] = [];
  for (let size = 10 ** Math.floor(Math.log10(from)); size <= to; size *= 10) {
    for (const mantissa of mantissas) {
      const value = Number((mantissa * size).toPrecision(3));
      if (value >= from && value <= to) values.push(value);
    }
  }
  return values;
}
