/** Mantissas of the numbers that count as round. */
const ROUND = [1, 1.2, 1.5, 2, 2.5, 3, 3.5, 4, 4.5, 5, 6, 7, 8, 9];

/** Returns the round numbers (a mantissa times a power of ten) in [from, to], ascending. `from` must be positive. */
export function roundBetween(from: number, to: number, mantissas: readonly number[] = ROUND): number[] {
  const values: number[] = [];
  for (let size = 10 ** Math.floor(Math.log10(from)); size <= to; size *= 10) {
    for (const mantissa of mantissas) {
      const value = Number((mantissa * size).toPrecision(3));
      if (value >= from && value <= to) values.push(value);
    }
  }
  return values;
}
