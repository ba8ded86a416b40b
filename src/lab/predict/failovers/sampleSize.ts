import { PREDICTED_ELECTIONS } from '../../../shared/predict/prediction';
import type { ElectionRules } from '../../../shared/systems/elections';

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
  /** The sample ends once at least this count and this share of its failovers hit the time cap. */
  readonly mostCapped?: { readonly count: number; readonly share: number };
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
/** The default of `SampleSize.mostCapped`. Continuing would take minutes and yield no further quantile. */
const MOST_CAPPED = { count: 500, share: 1 / 2 };
/** Simulated elections needed for a result, unless fewer were requested. A tiny sample may be all split votes. */
export const FEWEST_ELECTIONS = 100;
/** Multiple of the budget that a simulation may use to reach its fewest crashes. */
const MOST_BUDGETS = 5;

/** The sample behind every shown figure, which also decides between a search's finalists. Its seed is fixed. */
export const USUAL_SAMPLE: SampleSize = { elections: PREDICTED_ELECTIONS, seed: 1 };

/** The sample of a bad day. Each of its crashes costs more than one of a usual day, and more of them split. */
export const BAD_DAY_SAMPLE: SampleSize = {
  ...USUAL_SAMPLE,
  elections: Math.min(USUAL_SAMPLE.elections, 6000),
};

const partOfUsual = (share: number): SampleSize => ({
  ...USUAL_SAMPLE,
  elections: share * USUAL_SAMPLE.elections,
  budgetEvents: share * MOST_EVENTS,
  // The p99 is then clearly beyond the time cap.
  mostCapped: { count: 5, share: 1 / 20 },
});

/** The samples on which a search explores. Each is used only for what the previous one has not ruled out. */
export const ROUGH = partOfUsual(1 / 20);
export const MEDIUM = partOfUsual(1 / 5);

/**
 * Standard errors by which a small sample must clear a limit to decide alone. All ranges share their random numbers, so
 * one unlucky start would misjudge every one of them.
 */
export const BEYOND_CHANCE = 3.5;

/** Returns the largest sample on which a search of this size explores. */
export const explorerOf = (size: SampleSize): SampleSize => (size === ROUGH ? ROUGH : MEDIUM);

/** Returns the exploring samples that are smaller than this one, and then itself. */
export function stagesUpTo(size: SampleSize): SampleSize[] {
  return [...[ROUGH, MEDIUM].filter(({ elections }) => elections < size.elections), size];
}

/** Returns the work that an event counts as. It is more in a large cluster, which needs fewer crashes for its p99. */
export const eventCostIn = (nodes: number): number => Math.max(1, nodes / 10);

/** The usual events of the model that take about two seconds. */
const PATIENCE = 10_000_000;

/**
 * Returns how many usual events of the model take as long as one under these rules.
 *
 * @param rules null for a step of the Raft core
 */
export function slownessOf(rules: ElectionRules | null, loss = 0): number {
  return rules === null || (rules.retransmits && loss > 0) ? 4 : 1;
}

/** Returns the budget of a setting whose figures the user has asked for, and so waits for. */
export function patientBudget(
  { nodes, loss }: Record<'nodes' | 'loss', number>,
  rules: ElectionRules | null,
): number {
  return (PATIENCE * (rules === null ? 1 : eventCostIn(nodes))) / slownessOf(rules, loss);
}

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
export function stopRule(size: SampleSize): (progress: Progress) => boolean {
  const { elections, budgetEvents, mostCapped = MOST_CAPPED } = size;
  return ({ crashes, capped, events }) => {
    if (crashes >= elections || (capped >= mostCapped.count && capped >= mostCapped.share * crashes))
      return true;
    // If most crashes elect nobody, there is no p99 whose interval would need more of them.
    const fewest = capped > crashes / 2 ? FEWEST_ELECTIONS : FEWEST_CRASHES;
    if (budgetEvents === undefined) return events >= (crashes < fewest ? MOST_BUDGETS : 1) * MOST_EVENTS;
    const overdraft =
      crashes < FEWEST_ELECTIONS ? (MOST_BUDGETS - 1) * Math.min(budgetEvents, MOST_EVENTS) : 0;
    return events > budgetEvents + overdraft;
  };
}

/** Returns a note for the prediction's assumptions if too few elections were simulated, or null if there are enough. */
export function whyTooFew(elections: number, wanted: number): string | null {
  return elections >= Math.min(wanted, FEWEST_ELECTIONS)
    ? null
    : `no simulation (too few elections finished within the limit on work: ${elections})`;
}
