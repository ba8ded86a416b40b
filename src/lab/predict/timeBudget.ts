/** With fewer simulated elections there is no result: a handful of them may all be split. */
const FEWEST_ELECTIONS = 100;
/** A busy machine may take this many times the budget to reach that number. */
const MOST_BUDGETS = 5;

/** Should a simulation that began at `startedMs` (of `performance.now`) stop after this many elections? */
export function isOutOfTime(startedMs: number, budgetMs: number, elections: number): boolean {
  const budgets = elections < FEWEST_ELECTIONS ? MOST_BUDGETS : 1;
  return performance.now() - startedMs > budgets * budgetMs;
}

/** Why so few elections give no result, as an assumption; null when they are enough. */
export function whyTooFew(elections: number, wanted: number): string | null {
  return elections >= Math.min(wanted, FEWEST_ELECTIONS)
    ? null
    : `no simulation (too few elections finished in time: ${elections})`;
}
