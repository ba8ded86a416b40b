import { comparedTrials } from '../../shared/results/timeLimits';
import type { Counts } from '../../shared/basics/estimates';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Experiment } from '../../shared/experiment/experiment';
import { areRivals } from '../../shared/pools/design';
import { judgedRange } from '../../shared/pools/rangeRows';
import type { Goals } from '../../shared/predict/goals';
import { isWorthMedian, type JudgedRange, type Loser } from '../../shared/predict/measuredRanges';
import type { Risks } from '../../shared/predict/stability';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { isContested, reachVerdict, type Verdict } from '../../shared/verdict/verdict';
import { hasHigherRate, hasLongerP99, type Downtimes } from '../statistics/sequentialDifference';
import type { SummaryBuilder } from '../trial/summary';

export interface Contestant {
  readonly settings: ClusterSettings;
  readonly experiment: Experiment;
  readonly risks: Risks;
  /** The design's trials so far, including those of earlier runs. */
  readonly trials: SummaryBuilder;
}

/** Number of new trials between two looks at the results, which keeps the looks cheap. */
const LOOK_EVERY = 10;
/** The share of the minimum of trials from which a decision is foreseen. In fast mode, the rest may be running. */
const FORESEEN_FROM = 0.5;
/**
 * A win on split votes ends a comparison only if it holds with this multiple of the winner's median. The trials that are
 * still running would often turn a narrower win into a tie.
 */
const MEDIAN_MARGIN = 1.02;

/**
 * The running comparison of designs: which is best on the hardware of the first, and whether more trials are needed to
 * say so. A design with other hardware cannot win, and only has to be told apart from the first.
 */
export class RangeContest {
  #sinceLook = 0;
  readonly #rivals: readonly Contestant[];
  /** The designs with other hardware that no sequential test has told apart from the first design yet. */
  #untold: readonly Contestant[];
  /** The design that sequential tests have shown to beat every rival. Later trials can undo its win. */
  #proven: Contestant | undefined;
  #isDecided = false;
  /** Whether the trials so far would decide the comparison, if each design had its minimum. */
  #isForeseen = false;
  #lacksTrials = true;

  /** @param isLate whether the usual time limit has passed */
  constructor(
    private readonly ranges: readonly Contestant[],
    private readonly goals: Goals,
    private readonly isLate: () => boolean = () => false,
  ) {
    this.#rivals = ranges.filter(({ settings }) => areRivals(settings, ranges[0]?.settings ?? settings));
    this.#untold = ranges.filter((range) => !this.#rivals.includes(range));
  }

  /**
   * Whether each design has its minimum of trials, all rivals but one lose by a sequential test and by all trials since,
   * and other hardware is told apart.
   */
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

  /**
   * Whether a design needs no further trial. Slowed trials take seconds, so a foreseen decision does not wait for the
   * minimum to finish, but only to start.
   *
   * @param started the design's trials including the running ones
   */
  hasEnough(range: Contestant, started: number): boolean {
    return this.isOver || (this.#isForeseen && started >= fewestTrialsOf(range));
  }

  add(range: Pick<Contestant, 'trials'>, trials: readonly TrialRecord[]): void {
    for (const trial of trials) range.trials.add(trial);
    this.#sinceLook += trials.length;
    // Once the comparison is over, any of the trials that are still running can be its last.
    if (this.#sinceLook < (this.isOver || this.#isForeseen ? 1 : LOOK_EVERY)) return;
    this.#sinceLook = 0;
    this.#look();
  }

  /** Returns the best rival, or undefined if several tie, or the trials are too few or in doubt. */
  get winner(): Contestant | undefined {
    const verdict = this.#verdict();
    return verdict?.doubts.length === 0 ? this.#winnerOf(verdict) : undefined;
  }

  #winnerOf(verdict: Verdict | null): Contestant | undefined {
    return verdict?.reason.kind === 'best' ? this.#rivals[Number(verdict.winner?.id)] : undefined;
  }

  #verdict(): Verdict | null {
    const judged = this.#rivals.map(({ experiment, risks, trials }, at) =>
      judgedRange({ id: String(at), experiment, summary: trials.summary(null) }, risks, this.goals),
    );
    // Live compares its current design with the recommended one first.
    const verdict = reachVerdict(judged, { currentId: '0', recommendedId: '1' });
    return isContested(verdict) ? verdict : null;
  }

  #look(): void {
    const share = Math.min(
      ...this.ranges.map((range) => range.trials.counted.trials / fewestTrialsOf(range)),
    );
    if (share < FORESEEN_FROM) return;
    const verdict = this.#verdict();
    const winner = this.#winnerOf(verdict);
    // If all rivals lose, it is for being unstable or fragile, which no trial changes.
    const isSettled =
      winner === undefined
        ? verdict?.reason.kind === 'none'
        : winner === this.#proven || verdict?.losers.every((lost) => this.#isProven(lost)) === true;
    this.#untold = this.#untold.filter((other) => !this.#differsFromFirst(other));
    this.#isForeseen = (isSettled || this.#rivals.length === 1) && this.#untold.length === 0;
    if (share < 1) return;
    if (isSettled) this.#proven = winner ?? this.#proven;
    this.#isDecided = this.#isForeseen;
    const mayFindBest = verdict?.reason.kind === 'undecided';
    this.#lacksTrials = !isSettled && (winner !== undefined || this.#proven !== undefined || mayFindBest);
  }

  #differsFromFirst(other: Contestant): boolean {
    const [first = other] = this.ranges;
    const tests = this.ranges.length - this.#rivals.length;
    const isWorse = (a: Contestant, b: Contestant): boolean =>
      hasHigherRate(splitsOf(a), splitsOf(b), tests) || hasLongerP99(downtimesOf(a), downtimesOf(b), tests);
    return first.risks.risk !== other.risks.risk || isWorse(first, other) || isWorse(other, first);
  }

  #isProven(lost: Loser): boolean {
    const loser = this.#rivals[Number(lost.range.id)];
    // Each of the other rivals could beat the best design by chance, so their tests share the risk.
    const tests = this.#rivals.length - 1;
    const winnersAmong = (ranges: readonly JudgedRange[]) =>
      ranges.flatMap(({ id }) => this.#rivals[Number(id)] ?? []);
    // A fragile range cannot become the best, whatever further trials show.
    if (loser === undefined || lost.range.isFragile) return true;
    switch (lost.loss) {
      case 'splits':
        return winnersAmong(
          lost.to.filter((rival) =>
            isWorthMedian(lost.range, { ...rival, p50Ms: MEDIAN_MARGIN * rival.p50Ms }),
          ),
        ).some((winner) => hasHigherRate(splitsOf(loser), splitsOf(winner), tests));
      case 'p99':
        return winnersAmong(lost.to).some((winner) =>
          hasLongerP99(downtimesOf(loser), downtimesOf(winner), tests),
        );
      // A loss for stability or a goal needs no further test: it rests on predictions, or on the goal's own sequential test.
      case 'unstable':
      case 'unproven':
      case 'goal':
      case 'pause':
      case 'fragile':
        return true;
    }
  }
}

/** A design that is unstable with any traits loses whatever its trials show, and those can be very slow. */
function fewestTrialsOf({ experiment, risks }: Contestant): number {
  const isLost = risks.risk === 'unstable' && risks.traits === undefined && risks.forGoal === undefined;
  return comparedTrials(experiment.fast === true && !isLost);
}

function splitsOf({ trials: { counted } }: Contestant): Counts {
  return { successes: counted.splits, n: counted.trials, unknown: counted.unknown };
}

function downtimesOf({ trials }: Contestant): Downtimes {
  return { n: trials.counted.trials, ascendingMs: trials.digest(null).downtimesMs };
}
