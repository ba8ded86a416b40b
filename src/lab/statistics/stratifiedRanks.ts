export interface GroupedValue {
  readonly group: string;
  readonly value: number;
}

/**
 * Returns a z-score per group for how far its values rank above all values: Wilcoxon rank sums, added over strata that
 * are not comparable with each other (van Elteren 1960, with equal weights). The score is standard normal if all values
 * come from one distribution, and 0 if there is nothing to compare.
 */
export function stratifiedRanks(strata: readonly (readonly GroupedValue[])[]): Map<string, number> {
  const sums = new Map<string, { excess: number; variance: number }>();
  for (const values of strata) {
    const n = values.length;
    const { ranks, ties } = ranksOf(values);
    const counts = new Map<string, number>();
    for (const [i, { group }] of values.entries()) {
      counts.set(group, (counts.get(group) ?? 0) + 1);
      const sum = sums.get(group) ?? { excess: 0, variance: 0 };
      sums.set(group, { ...sum, excess: sum.excess + (ranks[i] ?? 0) - (n + 1) / 2 });
    }
    for (const [group, count] of counts) {
      const sum = sums.get(group);
      if (sum !== undefined && n > 1) {
        sum.variance += ((count * (n - count)) / 12) * (n + 1 - ties / (n * (n - 1)));
      }
    }
  }
  return new Map(
    [...sums].map(([group, { excess, variance }]) => [
      group,
      variance === 0 ? 0 : excess / Math.sqrt(variance),
    ]),
  );
}

/** Ranks the values, giving ties their mean rank. `ties` is the sum of t³ − t over all groups of t equal values. */
function ranksOf(values: readonly GroupedValue[]): {
  readonly ranks: readonly number[];
  readonly ties: number;
} {
  const order = [...values.keys()].sort((a, b) => (values[a]?.value ?? 0) - (values[b]?.value ?? 0));
  const ranks = new Array<number>(values.length).fill(0);
  let ties = 0;
  for (let from = 0, to = 0; from < order.length; from = to) {
    const { value } = values[order[from] ?? 0] ?? { value: 0 };
    while (to < order.length && values[order[to] ?? 0]?.value === value) to += 1;
    for (const at of order.slice(from, to)) ranks[at] = (from + 1 + to) / 2;
    ties += (to - from) ** 3 - (to - from);
  }
  return { ranks, ties };
}
