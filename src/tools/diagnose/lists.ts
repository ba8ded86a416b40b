export function sumOf<T>(items: readonly T[], valueOf: (item: T, place: number) => number): number {
  return items.reduce((sum, item, place) => sum + valueOf(item, place), 0);
}

// `least` and `greatest` take long lists, which overflow the stack if they are spread into `Math.min` or `Math.max`.
export const least = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Infinity);
/** Returns the greatest value, but at least 0. */
export const greatest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

export const distinctSorted = (names: readonly string[]): string[] => [...new Set(names)].sort();
