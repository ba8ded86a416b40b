import { rateWithDelay } from '../../../shared/predict/addedDelay';
import { experimentOf, type Setup } from '../cluster/setup';
import type { CurveAxis } from './curveAxis';
import type { Estimate } from './estimate';

/** A suggested range is predicted at this share of the target. Closer to it, confirmation takes many times the trials. */
const MARGIN = 1 / 4;
/** A simulation overrules the formula when its whole interval is above this share of the target. */
const REJECTED_FROM = 0.3;
/** No real node sends its vote request sooner after a timeout, ms. Without this, any range would do on loopback. */
const MACHINE_MS = 1;
/** Each candidate takes a simulation. */
const MOST_CANDIDATES = 8;

const ROUND_MS = [1, 10, 100, 1000, 10_000].flatMap((unit) =>
  [1, 1.2, 1.5, 2, 2.5, 3, 3.5, 4, 4.5, 5, 5.5, 6, 6.5, 7, 7.5, 8, 9].map((step) =>
    Number((step * unit).toFixed(1)),
  ),
);

/** The round values of the axis that meet the target with a margin according to the formula, narrowest first. */
export function candidatesFor(axis: CurveAxis, target: number): Setup[] {
  const meeting = ROUND_MS.flatMap((ms) => axis.at(ms) ?? []).filter(
    (setup) => rateWithDelay(experimentOf(setup), MACHINE_MS) <= MARGIN * target,
  );
  return meeting.filter((_, at) => at % 2 === 0).slice(0, MOST_CANDIDATES);
}

/**
 * The first candidate that neither a simulation nor a measurement rules out; null if all are ruled out. The formula
 * ignores loss, unequal links and other systems' rules, so the result counts only once it has been simulated.
 */
export function narrowest(
  candidates: readonly Setup[],
  target: number,
  known: (setup: Setup) => { readonly estimate: Estimate | undefined; readonly wasMissed: boolean },
): Setup | null {
  return (
    candidates.find((setup) => {
      const { estimate, wasMissed } = known(setup);
      return !wasMissed && (estimate?.splitVotes.low ?? 0) <= REJECTED_FROM * target;
    }) ?? null
  );
}
