/** Simulated elections needed for a result, unless fewer were requested. A tiny sample may be all split votes. */
const FEWEST_ELECTIONS = 100;
/** Multiple of the time budget that a simulation may use to reach `FEWEST_ELECTIONS` on a busy machine. */
const MOST_BUDGETS = 5;

/** Whether a simulation started at `startedMs` (a `performance.now` time) should stop after this many elections. */
export function isOutOfTime(startedMs: number, budgetMs: number, elections: number): boolean {
  const budgets = elections < FEWEST_ELECTIONS ? MOST_BUDGETS : 1;
  return performance.now() - startedMs > budgets * budgetMs;
}

/** Returns a note for the prediction's assumptions if too few elections were simulated, or null if there are enough. */
export function whyTooFew(elections: number, wanted: number): string | null {
  return elections >= Math.min(wanted, FEWEST_ELECTIONS)
    ? null
    : `no simulation (too few elections finished in time: ${elections})`;
}
