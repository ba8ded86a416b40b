import type { AdviceEnvironment } from '../../shared/predict/advice';
import type { NodeId } from '../../shared/basics/ids';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { DEFAULT_SETTINGS, type Timing } from '../../shared/cluster/settings';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { simulateTrials } from '../../lab/simulation/simulateTrials';

/** A simulated election that takes as many timeouts as this is given up. */
const LONGEST_IN_TIMEOUTS = 60;

export interface CrashRun {
  readonly trials: number;
  readonly seed: number;
}

/** Leader crashes of this timing in this environment, in virtual time. @param leader absent: any */
export function crashExperiment(
  timing: Pick<Timing, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs' | 'heartbeatMs'>,
  { nodes, latency, places, persist, loss, preVote, checkQuorum }: AdviceEnvironment,
  run: CrashRun,
  leader?: NodeId,
): Experiment {
  return experimentSchema.parse({
    name: 'advice',
    engine: 'simulation',
    cluster: { ...DEFAULT_SETTINGS, ...timing, nodes, latency, places, loss, preVote, checkQuorum },
    environment: { persist },
    conditions: { leader },
    ...run,
    trialCapMs: Math.min(3_600_000, Math.max(1000, LONGEST_IN_TIMEOUTS * timing.electionTimeoutMaxMs)),
  });
}

/**
 * Crashes with one width of the range, stored so that they serve any minimum timeout and any heartbeat. A longer
 * minimum delays every round of timeouts by the same time; of the heartbeat interval only the moment of the crash
 * matters. This holds while a round of votes is short compared with the minimum; `verify` checks it.
 */
export class WidthSample {
  readonly widthMs: number;
  readonly trials: number;
  readonly withSplit: number;
  /** From the last heartbeat that was sent until the cluster had recovered, as if the minimum were 0; Infinity: given up. */
  readonly #recoveredMs: Float64Array;
  /** Rounds of timeouts that were waited for. */
  readonly #rounds: Float64Array;
  /** When in the heartbeat interval the leader crashed, 0 to 1. */
  readonly #phases: Float64Array;
  readonly #sorted: Float64Array;

  /**
   * @param experiment any minimum and heartbeat; the width is its range's
   * @param crashes its trials, or the first of them
   */
  constructor(experiment: Experiment, crashes: readonly TrialRecord[] = simulated(experiment)) {
    const { electionTimeoutMinMs: minMs, heartbeatMs } = experiment.cluster;
    const trials = crashes.length;
    this.widthMs = widthOf(experiment.cluster);
    this.trials = trials;
    this.#recoveredMs = new Float64Array(trials);
    this.#rounds = new Float64Array(trials);
    this.#phases = new Float64Array(trials);
    this.#sorted = new Float64Array(trials);
    let withSplit = 0;
    for (const trial of crashes) {
      const sinceHeartbeatMs = trial.scheduledCrashMs % heartbeatMs;
      const rounds = trial.termsUsed ?? 1;
      this.#phases[trial.trial] = sinceHeartbeatMs / heartbeatMs;
      this.#rounds[trial.trial] = rounds;
      this.#recoveredMs[trial.trial] =
        trial.downtimeMs === null ? Infinity : trial.downtimeMs + sinceHeartbeatMs - rounds * minMs;
      if (trial.splitTerms > 0) withSplit += 1;
    }
    this.withSplit = withSplit;
  }

  /** Downtime quantiles with this minimum and heartbeat, ms; null among those that were given up. */
  downtimes(
    minMs: number,
    heartbeatMs: number,
  ): { readonly p50: number | null; readonly p99: number | null } {
    const sorted = this.#sorted;
    for (let i = 0; i < sorted.length; i++) {
      sorted[i] =
        (this.#recoveredMs[i] ?? 0) + (this.#rounds[i] ?? 0) * minMs - (this.#phases[i] ?? 0) * heartbeatMs;
    }
    sorted.sort();
    const at = (share: number): number | null => {
      const value = sorted[Math.floor(share * (sorted.length - 1))];
      return value === undefined || value === Infinity ? null : value;
    };
    return { p50: at(0.5), p99: at(0.99) };
  }
}

const simulated = (experiment: Experiment): TrialRecord[] =>
  Array.from(simulateTrials({ experiment }), ({ trial }) => trial);

/** 29.3 + 0.7 − 29.3 is not 0.7, and people read it. */
function widthOf({
  electionTimeoutMinMs,
  electionTimeoutMaxMs,
}: Pick<Timing, 'electionTimeoutMinMs' | 'electionTimeoutMaxMs'>): number {
  return Number((electionTimeoutMaxMs - electionTimeoutMinMs).toPrecision(6));
}
