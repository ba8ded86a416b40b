import { slowWriteMs } from '../../shared/cluster/contamination';
import type { Durability } from '../../shared/cluster/settings';
import type { Experiment } from '../../shared/experiment/experiment';
import { rateWithDelay } from '../../shared/predict/addedDelay';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { Governor } from './concurrency';

const FIRST_CLUSTERS = 8;
const FEWEST_CLUSTERS = 2;
/** Each cluster takes a socket and a file in every host. */
const MOST_CLUSTERS = 256;
/** A decision rests on one trial per cluster, and on at least this many. */
const FEWEST_TRIALS = 12;
/** One stall counts as this many allowances at most: it spoils one trial, not the mean of all. */
const MOST_EXCESS = 10;
/** Nine trials in ten may use this share of the lateness that clocks absorb, so that nearly all stay within it. */
const LATENESS_SHARE = 0.7;
const LATENESS_QUANTILE = 0.9;
const IDLE_FACTOR = 2;
/** The user is told once that the run is slow when this many decisions in a row have found no room for more clusters. */
const SLOW_AFTER = 3;

/** What sharing the machine may add to the split-vote rate: 5% of the rate, within these bounds. */
const RATE_ALLOWANCE = { relative: 0.05, least: 0.0002, most: 0.004 };
/** Four messages in a row each add the delay to a downtime, which may grow by 2% of the shortest timeout. */
const TIMEOUT_SHARE = 0.005;
/** No process wakes more punctually, ms. */
const LEAST_ALLOWANCE_MS = 0.1;

/** How much later than on an idle machine a vote request may leave on average, ms. */
export function allowanceMs(experiment: Experiment): number {
  const { relative, least, most } = RATE_ALLOWANCE;
  const idealRate = rateWithDelay(experiment, 0);
  const mostRate = idealRate + Math.min(most, Math.max(least, relative * idealRate));
  let ms = TIMEOUT_SHARE * experiment.cluster.electionTimeoutMinMs;
  while (ms > LEAST_ALLOWANCE_MS && rateWithDelay(experiment, ms) > mostRate) ms *= 0.95;
  return Math.max(LEAST_ALLOWANCE_MS, ms);
}

interface Observed {
  readonly addedMs: number;
  readonly allowanceMs: number;
  /** The trial's timer lateness, as a share of what the governor tolerates. */
  readonly lateness: number;
  readonly durability: Durability;
}

/**
 * Runs as many hosted clusters as keep the mean added delay within its allowance, and timers within what their clocks
 * absorb. The allowance counts from the delay that a single cluster has too, which the first round of trials shows.
 */
export class DelayGovernor implements Governor {
  #clusters = FIRST_CLUSTERS;
  #round: Observed[] = [];
  /** Per durability, because a sweep can mix trials with and without writes. */
  readonly #ownMs = new Map<Durability, number>();
  readonly #allowancesMs = new WeakMap<Experiment, number>();
  #slowRounds = 0;
  #hasToldSlow = false;

  /** @param absorbedMs see `Hosting` */
  constructor(private readonly absorbedMs: number) {}

  get clusters(): number {
    return Math.round(this.#clusters);
  }

  observe(
    trial: Pick<TrialRecord, 'addedDelayMs' | 'maxTimerLateMs'>,
    experiment: Experiment,
  ): string | null {
    if (trial.addedDelayMs === null) return null;
    const allowedMs = this.#allowancesMs.get(experiment) ?? allowanceMs(experiment);
    this.#allowancesMs.set(experiment, allowedMs);
    this.#round.push({
      addedMs: trial.addedDelayMs,
      allowanceMs: allowedMs,
      lateness:
        trial.maxTimerLateMs / Math.max(LATENESS_SHARE * this.absorbedMs, slowWriteMs(experiment.cluster)),
      durability: experiment.cluster.durability,
    });
    if (this.#round.length < Math.max(FEWEST_TRIALS, this.#clusters)) return null;
    const lateness = quantileOf(
      this.#round.map((observed) => observed.lateness),
      LATENESS_QUANTILE,
    );
    const used = Math.max(this.#usedAllowance(), lateness ** 2);
    this.#round = [];
    this.#clusters = Math.min(MOST_CLUSTERS, Math.max(FEWEST_CLUSTERS, this.#clusters * growth(used)));
    this.#slowRounds = this.#clusters < FIRST_CLUSTERS ? this.#slowRounds + 1 : 0;
    if (this.#slowRounds < SLOW_AFTER || this.#hasToldSlow) return null;
    this.#hasToldSlow = true;
    return `Only ${this.clusters} clusters can run at once without delaying their elections, so trials are slow. The cause is a busy machine, a slow disk, a heavy load or a narrow range.`;
  }

  /** The mean share of its allowance that a trial of this round has used. */
  #usedAllowance(): number {
    let sum = 0;
    for (const durability of new Set(this.#round.map((trial) => trial.durability))) {
      const trials = this.#round.filter((trial) => trial.durability === durability);
      const delaysMs = trials.map(({ addedMs }) => addedMs);
      // A busy disk answers sooner than an idle one, but not by much: a far lower value shows that the start was disturbed.
      const ownMs = Math.min(
        this.#ownMs.get(durability) ?? quantileOf(delaysMs, 0.5),
        IDLE_FACTOR * quantileOf(delaysMs, 0.25),
      );
      this.#ownMs.set(durability, ownMs);
      for (const trial of trials) sum += Math.min(MOST_EXCESS, (trial.addedMs - ownMs) / trial.allowanceMs);
    }
    return sum / this.#round.length;
  }
}

function quantileOf(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? 0;
}

/** The factor for the number of clusters. Near the allowance the steps are small, because a round's mean is noisy. */
function growth(usedAllowance: number): number {
  return Math.min(1.4, Math.max(0.7, Math.max(0.01, usedAllowance) ** -0.2));
}
