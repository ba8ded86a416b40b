import { comparedTrials } from '../../shared/results/timeLimits';
import type { Counts } from '../../shared/basics/estimates';
import type { Experiment } from '../../shared/experiment/experiment';
import { timeoutsOf } from '../../shared/predict/advice';
import {
  bestMeasured,
  exchangeIn,
  isWorthMedian,
  measuredFigures,
  type Loser,
  type RangesVerdict,
} from '../../shared/predict/measuredRanges';
import type { Risks } from '../../shared/predict/stability';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { hasHigherRate, hasLongerP99, type Downtimes } from '../statistics/sequentialDifference';
import type { SummaryBuilder } from '../trial/summary';

export interface Contestant {
  readonly experiment: Experiment;
  readonly risks: Risks;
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
  /** The range that a sequential test has shown to be better. Later trials can undo its win. */
  #proven: Contestant | undefined;
  #isDecided = false;
  #lacksTrials = true;

  /**
   * @param target the highest acceptable split-vote rate, or null
   * @param isLate whether the usual time limit has passed
   */
  constructor(
    private readonly ranges: readonly Contestant[],
    private readonly target: number | null,
    private readonly isLate: () => boolean = () => false,
  ) {}

  /** Whether each range has its minimum of trials, and one loses by a sequential test and by all trials since. */
  get isDecided(): boolean {
    return this.#isDecided;
  }

  /**
   * Whether no further trial should start. After the usual time limit, an undecided comparison ends only with a tie that
   * more trials are unlikely to change. Ending at a win without proof would pick the luckiest of many looks.
   */
  get isOver(): boolean {
    return this.#isDecided || (this.isLate() && !this.#lacksTrials);
  }

  add(range: Pick<Contestant, 'trials'>, trials: readonly TrialRecord[]): void {
    for (const trial of trials) range.trials.add(trial);
    this.#sinceLook += trials.length;
    // Once the comparison is over, any of the trials that are still running can be its last.
    if (this.#sinceLook < (this.isOver ? 1 : LOOK_EVERY)) return;
    this.#sinceLook = 0;
    this.#look();
  }

  /** Returns the better range, or undefined if the ranges tie or the trials are too few for a verdict. */
  get winner(): Contestant | undefined {
    return this.#winnerOf(this.#verdict());
  }

  #winnerOf(verdict: RangesVerdict | null): Contestant | undefined {
    const [best, tied] = verdict?.best ?? [];
    return best === undefined || tied !== undefined ? undefined : this.ranges[Number(best.id)];
  }

  #verdict(): RangesVerdict | null {
    return bestMeasured(
      this.ranges.map(({ experiment, risks, trials }, at) => ({
        id: String(at),
        timeouts: timeoutsOf(experiment.cluster),
        ...risks,
        ...measuredFigures(trials.summary(null), this.target),
      })),
    );
  }

  #look(): void {
    const isShort = ({ trials, experiment }: Contestant): boolean =>
      trials.counted.trials < comparedTrials(experiment.fast);
    if (this.ranges.some(isShort)) return;
    const verdict = this.#verdict();
    const winner = this.#winnerOf(verdict);
    const [lost] = verdict?.losers ?? [];
    if (winner !== undefined && lost !== undefined && winner !== this.#proven && this.#isProven(lost, winner))
      this.#proven = winner;
    // If both ranges lose, it is for being unstable or fragile, which no trial changes.
    this.#isDecided = winner === undefined ? verdict?.best.length === 0 : winner === this.#proven;
    const mayFindBest = verdict !== null && exchangeIn(verdict)?.isTradeOff === false;
    this.#lacksTrials = winner !== undefined || this.#proven !== undefined || mayFindBest;
  }

  #isProven(lost: Loser, winner: Contestant): boolean {
    const loser = this.ranges[Number(lost.range.id)];
    // A fragile range cannot become the best, whatever further trials show.
    if (loser === undefined || lost.range.isFragile) return true;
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
