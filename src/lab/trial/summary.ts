import type { RunSummary, TrialStatistics } from '../../shared/results/runStatistics';
import type { DowntimeIntervals, Proportion } from '../../shared/basics/estimates';
import type { FailedTermClass, StoredTrial, TrialPoint, TrialRecord } from '../../shared/results/trialRecord';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { SkippedFaultTally } from '../../shared/experiment/skippedFaults';
import { proportionOf } from '../../shared/basics/proportion';
import { isFirstTermUnknown, isOutcomeUnknown } from '../../shared/results/unknownOutcomes';
import { hasSplitVote } from '../../shared/results/trialColumns';
import { WinTally } from '../../shared/results/wins';
import { RateLine } from './rateLine';
import { SortedSamples } from '../statistics/sortedSamples';
import type { TrialCounts } from '../../shared/results/stopRule';
import { downtimeInterval, downtimeIntervals, downtimeQuantiles } from './downtimeQuantiles';
import { TrialSample } from './trialSample';
import { AvailabilityTally, ClientTally, OldLeaderTally, RejoinTally, SpuriousTally } from './kindStatistics';
import { BoundedMean } from '../statistics/boundedMean';

/** A condensed form of a run for display and comparison: its summary, sorted downtimes and a sample of its trials. */
export interface RunDigest {
  readonly summary: RunSummary;
  /** Downtimes of the trials that did not hit their time cap, in ascending order, ms. */
  readonly downtimesMs: Float64Array;
  /** Downtimes of the clean trials that did not hit their time cap, in ascending order, ms. */
  readonly cleanDowntimesMs: Float64Array;
  /** The cumulative split-vote rate at increasing trial counts. */
  readonly rates: readonly Proportion[];
  /** All trials of a short run, or a sample of a long run that includes its slowest trials. */
  readonly trials: readonly TrialPoint[];
}

const UNKNOWN_TERMS = { split: null, preempted: null, refused: null, noQuorum: null, lost: null };

class TrialTally {
  readonly #downtimesMs = new SortedSamples();
  readonly #failedTerms: Record<FailedTermClass, number> = {
    split: 0,
    preempted: 0,
    refused: 0,
    noQuorum: 0,
    lost: 0,
  };
  /** False once a trial lacks its failed terms and leaders. Figures of the other trials alone would pass for all. */
  #knowsTerms = true;
  #trials = 0;
  /** Number of trials whose kind requires an election: the denominator of the split-vote rate. */
  #electing = 0;
  #capped = 0;
  #withSplit = 0;
  #firstTermSplit = 0;
  #unknown = 0;
  #firstTermUnknown = 0;
  #termsUsed = 0;
  #mostTermsUsed: number | null = null;
  readonly #spurious = new SpuriousTally();
  readonly #rejoin = new RejoinTally();
  readonly #oldLeader = new OldLeaderTally();
  readonly #clients = new ClientTally();
  readonly #availability = new AvailabilityTally();

  add(trial: StoredTrial): void {
    this.#trials += 1;
    if (trial.downtimeMs === null) this.#capped += 1;
    else this.#downtimesMs.add(trial.downtimeMs);
    if (KIND_TRAITS[trial.kind].elects) {
      this.#electing += 1;
      if (hasSplitVote(trial)) this.#withSplit += 1;
      if (isOutcomeUnknown(trial)) this.#unknown += 1;
    }
    if (trial.termsUsed !== null) {
      this.#termsUsed += trial.termsUsed;
      this.#mostTermsUsed = Math.max(this.#mostTermsUsed ?? 0, trial.termsUsed);
    }
    this.#clients.add(trial);
    if (trial.splitTerms === null) this.#knowsTerms = false;
    else this.#addDetails(trial);
  }

  /** Counts what a trial from a compact CSV lacks. */
  #addDetails(trial: TrialRecord): void {
    if (KIND_TRAITS[trial.kind].elects) {
      if (trial.firstTermSplit) this.#firstTermSplit += 1;
      if (isFirstTermUnknown(trial)) this.#firstTermUnknown += 1;
    }
    const failed = this.#failedTerms;
    failed.split += trial.splitTerms;
    failed.preempted += trial.preemptedTerms;
    failed.refused += trial.refusedTerms;
    failed.noQuorum += trial.noQuorumTerms;
    failed.lost += trial.lostTerms;
    this.#spurious.add(trial);
    this.#rejoin.add(trial);
    this.#oldLeader.add(trial);
    this.#availability.add(trial);
  }

  /** Returns the downtimes of the trials that did not hit their time cap, in ascending order, ms. */
  downtimesMs(): Float64Array {
    return this.#downtimesMs.toArray();
  }

  intervals(): DowntimeIntervals {
    return downtimeIntervals(this.#downtimesMs, this.#capped);
  }

  get counts(): TrialCounts {
    return {
      trials: this.#trials,
      splits: this.#withSplit,
      unknown: this.#unknown,
      interval: (quantile) => downtimeInterval(this.#downtimesMs, quantile, this.#capped),
    };
  }

  statistics(): TrialStatistics {
    const samples = this.#downtimesMs;
    const capped = this.#capped;
    const recovered = this.#trials - capped;
    const n = this.#electing;
    // With capped trials, even 0 unknown outcomes are stored, or `lacksUnknownOutcomes` would have them counted again.
    const rateOf = (successes: number, unknown: number): Proportion =>
      proportionOf({ successes, n, ...(capped > 0 && n > 0 && { unknown }) });
    return {
      trials: this.#trials,
      splitVoteRate: rateOf(this.#withSplit, this.#unknown),
      firstTermSplitRate: this.#knowsTerms
        ? rateOf(this.#firstTermSplit, this.#firstTermUnknown)
        : proportionOf({ successes: 0, n: 0 }),
      downtimeMs: downtimeQuantiles(samples, capped),
      termsUsed: {
        mean: recovered === 0 ? null : this.#termsUsed / recovered,
        max: this.#mostTermsUsed,
      },
      failedTerms: { ...(this.#knowsTerms ? this.#failedTerms : UNKNOWN_TERMS) },
      capped,
      ...this.#spurious.statistics(),
      ...this.#rejoin.statistics(),
      ...this.#oldLeader.statistics(),
      ...this.#clients.statistics(),
      ...this.#availability.statistics(),
    };
  }
}

/** Builds the summary of a run from its trials, one by one. The summary so far is available at any time. */
export class SummaryBuilder {
  readonly #all = new TrialTally();
  readonly #clean = new TrialTally();
  readonly #rates = new RateLine();
  readonly #sample = new TrialSample();
  /** Total number of trial retries. Undefined if the trials' CSV lacks that column. */
  #startedOver: number | undefined;
  readonly #addedDelay = new BoundedMean();
  readonly #skipped = new SkippedFaultTally();
  readonly #wins = new WinTally();

  add(trial: StoredTrial): void {
    this.#all.add(trial);
    if (trial.startedOver !== null) this.#startedOver = (this.#startedOver ?? 0) + trial.startedOver;
    if (trial.skippedFaults !== null) this.#skipped.add(trial.skippedFaults);
    if (trial.addedDelayMs !== null) this.#addedDelay.add(trial.addedDelayMs);
    this.#sample.add(trial);
    if (KIND_TRAITS[trial.kind].elects) {
      this.#rates.add(isOutcomeUnknown(trial) ? null : hasSplitVote(trial));
      if (trial.splitTerms !== null) this.#wins.add(trial.nodes, trial.oldLeader, trial.newLeader);
    }
    if (trial.clean) this.#clean.add(trial);
  }

  /** The trial counts and confidence intervals from which the stopping rule decides whether to end the run. */
  get counted(): TrialCounts {
    return this.#all.counts;
  }

  /** @param runFolder the run's folder, or null if the run is not stored */
  summary(runFolder: string | null): RunSummary {
    const cleanOnly = this.#clean.statistics();
    const { skipped } = this.#skipped;
    const addedDelayMs = this.#addedDelay.meanMs;
    return {
      ...this.#all.statistics(),
      clean: cleanOnly.trials,
      cleanOnly,
      ...this.#wins.statistics(),
      startedOver: this.#startedOver,
      ...(skipped.length > 0 && { skippedFaults: skipped }),
      ...(addedDelayMs !== null && { addedDelayMs }),
      downtimeIntervals: this.#all.intervals(),
      runFolder,
    };
  }

  /** @param runFolder the run's folder, or null if the run is not stored */
  digest(runFolder: string | null): RunDigest {
    return {
      summary: this.summary(runFolder),
      downtimesMs: this.#all.downtimesMs(),
      cleanDowntimesMs: this.#clean.downtimesMs(),
      rates: this.#rates.points,
      trials: this.#sample.points,
    };
  }
}

export function summarise(trials: Iterable<StoredTrial>, runFolder: string | null): RunSummary {
  const builder = new SummaryBuilder();
  for (const trial of trials) builder.add(trial);
  return builder.summary(runFolder);
}
