/** How many leader crashes a prediction simulates. */
export interface SampleSize {
  /** The most crashes to simulate. */
  readonly elections: number;
  readonly seed: number;
  /**
   * The work after which the simulation stops, in events of the failover model. Defaults to `MOST_EVENTS`, with at least
   * `FEWEST_CRASHES`. A limit on time would make the result depend on how busy the machine is.
   */
  readonly budgetEvents?: number | undefined;
}

export interface Progress {
  readonly crashes: number;
  /** Number of failovers that hit the time cap. */
  readonly capped: number;
  /** The cost so far, in events of the failover model. */
  readonly events: number;
}

/** Time limit of a predicted failover, in maximum election timeouts. A longer failover counts as capped. */
export const LONGEST_IN_TIMEOUTS = 40;
/** Limit on the work for one setting: under a second. It allows 20,000 crashes of five nodes that mostly split. */
const MOST_EVENTS = 1_600_000;
/** Minimum crashes of a sample whose work is limited. With fewer, the interval of the p99 has no upper bound. */
export const FEWEST_CRASHES = 400;
/**
 * A simulation stops once this many elections, and at least half of all, are capped. Continuing would take minutes and
 * yield no further quantile.
 */
const MOST_CAPPED = 500;
/** Simulated elections needed for a result, unless fewer were requested. A tiny sample may be all split votes. */
const FEWEST_ELECTIONS = 100;
/** Multiple of the budget that a simulation may use to reach `FEWEST_ELECTIONS`. */
const MOST_BUDGETS = 5;

/** Events that a simulation may spend on leaders that do not last until their crash: at first, and for each that does. */
const MOST_WASTED = { atFirst: 150_000, perCrash: 10_000 };

/** Whether so few leaders last until their crash that a simulation should give up. */
export function isFutile(wastedEvents: number, crashes: number): boolean {
  return wastedEvents > MOST_WASTED.atFirst + MOST_WASTED.perCrash * crashes;
}

/** Events that a simulation may spend in all. Beyond this cost, `FEWEST_CRASHES` would take minutes. */
const MOST_SPENT = { atFirst: MOST_EVENTS, perCrash: 50_000 };

export function isTooCostly(events: number, crashes: number): boolean {
  return events > MOST_SPENT.atFirst + MOST_SPENT.perCrash * crashes;
}

/** Returns the test that ends a simulation of this size. */
export function stopRule({ elections, budgetEvents }: SampleSize): (progress: Progress) => boolean {
  return ({ crashes, capped, events }) => {
    if (crashes >= elections || capped >= Math.max(MOST_CAPPED, crashes / 2)) return true;
    // If most crashes elect nobody, there is no p99 whose interval would need more of them.
    const fewest = capped > crashes / 2 ? FEWEST_ELECTIONS : FEWEST_CRASHES;
    if (budgetEvents === undefined) return events >= MOST_EVENTS && crashes >= fewest;
    const budgets = crashes < FEWEST_ELECTIONS ? MOST_BUDGETS : 1;
    return events > budgets * budgetEvents;
  };
}

/** Returns a note for the prediction's assumptions if too few elections were simulated, or null if there are enough. */
export function whyTooFew(elections: number, wanted: number): string | null {
  return elections >= Math.min(wanted, FEWEST_ELECTIONS)
    ? null
    : `no simulation (too few elections finished within the limit on work: ${elections})`;
}
