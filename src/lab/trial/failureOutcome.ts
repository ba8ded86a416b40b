import type { FailureName } from '../../shared/cluster/failures';
import type { Experiment } from '../../shared/experiment/experiment';
import { lastStepMs, mayEndEarly, timeoutSpanOf } from '../../shared/experiment/failureTrials';
import type { Availability } from '../../shared/results/availability';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { Acknowledgement } from '../cluster/clusterEvents';
import type { Period } from './steadyObserver';

/** The commits and the leaderless periods from the start of a failure until `untilMs`. */
export interface FailureRecord extends Period {
  /** The acknowledgements in order. Those after `untilMs` show which writes were waiting before. */
  readonly acknowledged: readonly Acknowledgement[];
  /** When the oldest write without an acknowledgement was due, or null if there is none. */
  readonly oldestOpenMs: number | null;
  readonly leaderless: readonly Period[];
}

/** The shortest outage in which a leader is lost, in minimum timeouts. A handover is quicker. */
const ELECTION_OUTAGE = 0.5;
/** The share of the time after a failure's last step in which a cluster that recovers has no further outage. */
const LAST_PART = 1 / 3;
/** Maximum timeouts within which a node that can depose a leader does so. The second allows for its messages. */
const QUIET_TIMEOUTS = 2;
/** Decimals of the share of time without commits, with which it equals its field in trials.csv. */
const SHARE_DECIMALS = 6;

/** Judges the trials of a named failure by their outages, on both engines and for other systems. */
export class FailureJudge {
  readonly #observeMs: number;
  readonly #lastStepMs: number;
  readonly #timeouts: { readonly minMs: number; readonly maxMs: number };
  readonly #mayEndEarly: boolean;

  constructor(name: FailureName, experiment: Experiment) {
    this.#observeMs = experiment.observeMs ?? 0;
    this.#lastStepMs = lastStepMs(name, experiment);
    this.#timeouts = timeoutSpanOf(experiment);
    this.#mayEndEarly = mayEndEarly(experiment);
  }

  /** Returns the time at which a trial ends if nothing happens after `record`. */
  endMs(record: FailureRecord): number {
    const { fromMs, leaderless } = record;
    if (!this.#mayEndEarly) return fromMs + this.#observeMs;
    const quietSinceMs = Math.max(
      fromMs + this.#lastStepMs,
      leaderless.at(-1)?.untilMs ?? -Infinity,
      this.#outages(record).at(-1)?.untilMs ?? -Infinity,
    );
    return Math.min(fromMs + this.#observeMs, quietSinceMs + QUIET_TIMEOUTS * this.#timeouts.maxMs);
  }

  /** Returns the time at which a trial that began at `fromMs` ends at the earliest. */
  earliestEndMs(fromMs: number): number {
    return this.endMs({ fromMs, untilMs: fromMs, acknowledged: [], oldestOpenMs: null, leaderless: [] });
  }

  /** Returns the outcome of a trial that has reached its `endMs`. The time that it did not need has no outage. */
  columns(record: FailureRecord): Pick<TrialRecord, 'availability' | 'shareWithoutCommits'> {
    const outages = this.#outages(record);
    const outMs = outages.reduce((sum, outage) => sum + lengthOf(outage), 0);
    return {
      availability: this.#availability(record, outages),
      shareWithoutCommits: Number(Math.min(1, outMs / this.#observeMs).toFixed(SHARE_DECIMALS)),
    };
  }

  #availability({ fromMs, untilMs }: Period, outages: readonly Period[]): Availability {
    const last = outages.at(-1);
    if (last === undefined) return 'unaffected';
    const lastPartMs = LAST_PART * (this.#observeMs - this.#lastStepMs);
    if (last.untilMs === untilMs && lengthOf(last) >= 2 * lastPartMs) return 'stuck';
    const isLate = last.untilMs > fromMs + this.#observeMs - lastPartMs;
    return isLate && outages.length > 1 ? 'repeats' : 'recovers';
  }

  /**
   * Finds the outages among the gaps between commits. The time without a leader counts even if no write was waiting, so
   * that a light load misses no outage. A leader that stays must keep a write waiting for longer than a maximum timeout,
   * so that one slow write is no outage.
   */
  #outages({ fromMs, untilMs, acknowledged, oldestOpenMs, leaderless }: FailureRecord): Period[] {
    const { minMs, maxMs } = this.#timeouts;
    const outages: Period[] = [];
    let waitingSinceMs = oldestOpenMs ?? Infinity;
    let nextCommitMs = untilMs;
    const addGapFrom = (commitMs: number): void => {
      if (nextCommitMs - commitMs <= ELECTION_OUTAGE * minMs) return;
      const lost = leaderless.filter((period) => period.fromMs < nextCommitMs && period.untilMs > commitMs);
      const isWaiting = waitingSinceMs < nextCommitMs;
      const outage = {
        fromMs: Math.max(commitMs, Math.min(waitingSinceMs, lost[0]?.fromMs ?? Infinity)),
        untilMs: isWaiting ? nextCommitMs : Math.min(nextCommitMs, lost.at(-1)?.untilMs ?? -Infinity),
      };
      if (lengthOf(outage) > (lost.length > 0 ? ELECTION_OUTAGE * minMs : maxMs)) outages.unshift(outage);
    };
    for (const { atMs, latencyMs, forChecks } of acknowledged.toReversed()) {
      if (atMs <= fromMs) break;
      if (forChecks) continue;
      if (atMs < untilMs) {
        addGapFrom(atMs);
        nextCommitMs = atMs;
      }
      waitingSinceMs = Math.min(waitingSinceMs, atMs - latencyMs);
    }
    addGapFrom(fromMs);
    return outages;
  }
}

function lengthOf({ fromMs, untilMs }: Period): number {
  return untilMs - fromMs;
}
