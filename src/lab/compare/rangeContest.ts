import { comparedTrials } from '../../shared/results/timeLimits';
import type { Counts } from '../../shared/basics/estimates';
import type { Experiment } from '../../shared/experiment/experiment';
import { timeoutsOf } from '../../shared/predict/advice';
import {
  bestMeasured,
  isWorthMedian,
  measuredFigures,
  type RangesVerdict,
} from '../../shared/predict/measuredRanges';
import type { Stability } from '../../shared/predict/stability';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { hasHigherRate, hasLongerP99, type Downtimes } from '../statistics/sequentialDifference';
import type { SummaryBuilder } from '../trial/summary';

export interface Contestant {
  readonly experiment: Experiment;
  readonly stability: Stability;
  /** The range's trials so far, including those of earlier runs. */
  readonly trials: SummaryBuilder;
}

/** Number of new trials between two looks at the results, which keeps the looks cheap. */
const LOOK_EVERY = 10;
/**
 * A win on split votes ends a comparison only if it holds with this multiple of the winner's median. The trials that are
 * still running would often turn a narrower win into a tie.
 */
const MEDIAN_MARGIN = 1.02;

/** The running comparison of two timeout ranges: which is better, and whether more trials are needed to say so. */
export class RangeContest {
  #sinceLook = 0;
  #isDecided = false;

  /** @param target the highest acceptable split-vote rate, or null */
  constructor(
    private readonly ranges: readonly Contestant[],
    private readonly target: number | null,
  ) {}

  /** Whether each range has its minimum of trials, and a sequential test has confirmed that one loses. Stays true. */
  get isDecided(): boolean {
    return this.#isDecided;
  }

  add(range: Contestant, trials: readonly TrialRecord[]): void {
    for (const trial of trials) range.trials.add(trial);
    this.#sinceLook += trials.length;
    if (this.#isDecided || this.#sinceLook < LOOK_EVERY) return;
    this.#sinceLook = 0;
    this.#isDecided = this.#look();
  }

  /** Returns the better range, or undefined if the ranges tie or the trials are too few for a verdict. */
  get winner(): Contestant | undefined {
    const [best, tied] = this.#verdict()?.best ?? [];
    return best === undefined || tied !== undefined ? undefined : this.ranges[Number(best.id)];
  }

  #verdict(): RangesVerdict | null {
    return bestMeasured(
      this.ranges.map(({ experiment, stability, trials }, at) => ({
        id: String(at),
        timeouts: timeoutsOf(experiment.cluster),
        ...stability,
        ...measuredFigures(trials.summary(null), this.target),
      })),
    );
  }

  #look(): boolean {
    const isShort = ({ trials, experiment }: Contestant): boolean =>
      trials.counted.trials < comparedTrials(experiment.fast);
    if (this.ranges.some(isShort)) return false;
    const [lost] = this.#verdict()?.losers ?? [];
    const loser = this.ranges[Number(lost?.range.id)];
    const winner = this.ranges.find((range) => range !== loser);
    if (lost === undefined || loser === undefined || winner === undefined) return false;
    // A fragile range cannot become the best, whatever further trials show.
    if (lost.range.isFragile && this.winner === winner) return true;
    switch (lost.loss) {
      case 'splits':
        return (
          hasHigherRate(splitsOf(loser), splitsOf(winner)) &&
          lost.to.some((rival) => isWorthMedian(lost.range, { ...rival, p50Ms: MEDIAN_MARGIN * rival.p50Ms }))
        );
      case 'p99':
        return hasLongerP99(downtimesOf(loser), downtimesOf(winner));
      // Stability does not depend on the trials, and the verdict on a target is a sequential test itself.
      case 'unstable':
      case 'unproven':
      case 'target':
      case 'fragile':
        return true;
    }
  }
}

function splitsOf({ trials: { counted } }: Contestant): Counts {
  return { successes: counted.splits, n: counted.trials, unknown: counted.unknown };
}

function downtimesOf({ trials }: Contestant): Downtimes {
  return { n: trials.counted.trials, ascendingMs: trials.digest(null).downtimesMs };
}
