import { AVAILABILITIES, trialsIn, type Availability } from '../../shared/results/availability';
import type { TrialStatistics } from '../../shared/results/runStatistics';
import {
  SPURIOUS_CAUSES,
  SPURIOUS_COLUMN,
  type SpuriousCause,
  type StoredTrial,
  type TrialRecord,
} from '../../shared/results/trialRecord';
import { leaderReturns } from '../../shared/experiment/experimentKinds';
import { wilson } from '../../shared/basics/proportion';
import { poissonInterval } from '../statistics/poisson';
import { innerQuantile } from '../../shared/basics/quantile';
import { SortedSamples } from '../statistics/sortedSamples';
import { CommitLatencies } from './commitLatencies';
import { downtimeQuantiles } from './downtimeQuantiles';

/** This file tallies the metrics that only some experiment kinds measure. Runs without those metrics omit them. */

const HOUR_MS = 3_600_000;

export class SpuriousTally {
  #trials = 0;
  #elections = 0;
  #observedMs = 0;
  readonly #causes: Record<SpuriousCause, number> = {
    lateHeartbeat: 0,
    lostDatagrams: 0,
    stall: 0,
    paused: 0,
    asymmetricLink: 0,
  };

  add(trial: TrialRecord): void {
    if (trial.spuriousElections === null || trial.observedMs === null) return;
    this.#trials += 1;
    this.#elections += trial.spuriousElections;
    this.#observedMs += trial.observedMs;
    for (const cause of SPURIOUS_CAUSES) this.#causes[cause] += trial[SPURIOUS_COLUMN[cause]] ?? 0;
  }

  statistics(): Pick<TrialStatistics, 'spurious'> {
    if (this.#trials === 0) return {};
    const elections = this.#elections;
    const explained = SPURIOUS_CAUSES.reduce((sum, cause) => sum + this.#causes[cause], 0);
    return {
      spurious: {
        elections,
        observedMs: this.#observedMs,
        perHour: this.#observedMs === 0 ? null : perHour(elections, this.#observedMs),
        causes: { ...this.#causes, unknown: elections - explained },
      },
    };
  }
}

function perHour(events: number, observedMs: number): { value: number; low: number; high: number } {
  const hours = observedMs / HOUR_MS;
  const { low, high } = poissonInterval(events);
  return { value: events / hours, low: low / hours, high: high / hours };
}

export class RejoinTally {
  #trials = 0;
  #inflated = 0;
  #inflation = 0;
  #most = 0;
  #deposed = 0;

  add({ termInflation, leaderDeposed }: TrialRecord): void {
    if (termInflation === null) return;
    this.#trials += 1;
    this.#inflation += termInflation;
    this.#most = Math.max(this.#most, termInflation);
    if (termInflation > 0) this.#inflated += 1;
    if (leaderDeposed === true) this.#deposed += 1;
  }

  statistics(): Pick<TrialStatistics, 'rejoin'> {
    const trials = this.#trials;
    if (trials === 0) return {};
    return {
      rejoin: {
        inflated: wilson(this.#inflated, trials),
        termInflation: { mean: this.#inflation / trials, max: this.#most },
        leaderDeposed: wilson(this.#deposed, trials),
      },
    };
  }
}

export class OldLeaderTally {
  #trials = 0;
  #replaced = 0;
  #reelected = 0;

  add({ kind, oldLeader, newLeader, oldTerm, newTerm }: TrialRecord): void {
    if (!leaderReturns(kind)) return;
    this.#trials += 1;
    if (newLeader !== oldLeader) this.#replaced += 1;
    else if (newTerm !== oldTerm) this.#reelected += 1;
  }

  statistics(): Pick<TrialStatistics, 'oldLeader'> {
    if (this.#trials === 0) return {};
    return { oldLeader: { replaced: wilson(this.#replaced, this.#trials), reelected: this.#reelected } };
  }
}

export class ClientTally {
  readonly #downtimesMs = new SortedSamples();
  readonly #latenciesMs = new CommitLatencies();
  /** False if a trial's row has latency quantiles without their histogram. Quantiles cannot be pooled. */
  #knowsLatencies = true;
  /** Number of trials with no client downtime value, because clients were not served again or there were none. */
  #unserved = 0;
  #acknowledged: number | null = null;
  #observedMs = 0;

  add(trial: StoredTrial): void {
    if (trial.clientDowntimeMs === null) this.#unserved += 1;
    else this.#downtimesMs.add(trial.clientDowntimeMs);
    if (trial.acknowledgedCommands === null || trial.observedMs === null) return;
    if (trial.commitMsCounts !== null) this.#latenciesMs.add(trial.commitMsCounts);
    else if (trial.commitP50Ms !== null) this.#knowsLatencies = false;
    this.#acknowledged = (this.#acknowledged ?? 0) + trial.acknowledgedCommands;
    this.#observedMs += trial.observedMs;
  }

  statistics(): Pick<TrialStatistics, 'clients'> {
    const acknowledged = this.#acknowledged;
    if (acknowledged === null && this.#downtimesMs.size === 0) return {};
    return {
      clients: {
        downtimeMs: downtimeQuantiles(this.#downtimesMs, this.#unserved),
        acknowledged,
        commandsPerSecond: acknowledged === null ? null : (acknowledged * 1000) / this.#observedMs,
        commitP50Ms: this.#knowsLatencies ? innerQuantile(this.#latenciesMs, 0.5) : null,
        commitP99Ms: this.#knowsLatencies ? innerQuantile(this.#latenciesMs, 0.99) : null,
      },
    };
  }
}

export class AvailabilityTally {
  readonly #trials: Record<Availability, number> = { unaffected: 0, recovers: 0, repeats: 0, stuck: 0 };
  #shares = 0;

  add({ availability, shareWithoutCommits }: TrialRecord): void {
    if (availability === null) return;
    this.#trials[availability] += 1;
    this.#shares += shareWithoutCommits ?? 0;
  }

  statistics(): Pick<TrialStatistics, 'availability'> {
    const trials = { ...this.#trials };
    const all = trialsIn({ trials });
    let atLeastAsGood = 0;
    for (const outcome of AVAILABILITIES) {
      atLeastAsGood += trials[outcome];
      if (atLeastAsGood > all / 2)
        return { availability: { outcome, trials, shareWithoutCommits: this.#shares / all } };
    }
    return {};
  }
}
