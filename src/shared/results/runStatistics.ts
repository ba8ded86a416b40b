import type { DowntimeIntervals, HourlyRate, Proportion } from '../basics/estimates';
import { plural } from '../basics/format';
import type { MachineDelays } from '../delays/machineDelays';
import type { SkippedFault } from '../experiment/skippedFaults';
import type { RunSafety } from '../safety/safetyReport';
import type { FailedTermClass, SpuriousCause } from './trialRecord';

/** Statistics of a run's trials. */

/** Quantiles of downtime, ms. Null where they are not known: no trials, or a censored tail. */
export interface DowntimeQuantiles {
  readonly min: number | null;
  readonly p50: number | null;
  readonly p90: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
  readonly max: number | null;
  readonly mean: number | null;
}

export const DOWNTIME_QUANTILES = [
  'min',
  'p50',
  'p90',
  'p95',
  'p99',
  'max',
  'mean',
] as const satisfies readonly (keyof DowntimeQuantiles)[];

export interface SpuriousStatistics {
  readonly elections: number;
  readonly observedMs: number;
  /** Null when nothing was observed. */
  readonly perHour: HourlyRate | null;
  readonly causes: Readonly<Record<SpuriousCause | 'unknown', number>>;
}

export interface RejoinStatistics {
  /** Trials whose isolated server came back with a higher term than the leader's. */
  readonly inflated: Proportion;
  readonly termInflation: { readonly mean: number | null; readonly max: number | null };
  readonly leaderDeposed: Proportion;
}

export interface ClientStatistics {
  readonly downtimeMs: DowntimeQuantiles;
  /** Null where only downtime is measured. */
  readonly acknowledged: number | null;
  readonly commandsPerSecond: number | null;
  /** Of the commands of all trials together, to about 1%; null where some trial's latencies are not known. */
  readonly commitP50Ms: number | null;
  readonly commitP99Ms: number | null;
}

export interface TrialStatistics {
  readonly trials: number;
  readonly splitVoteRate: Proportion;
  readonly firstTermSplitRate: Proportion;
  readonly downtimeMs: DowntimeQuantiles;
  readonly termsUsed: { readonly mean: number | null; readonly max: number | null };
  readonly failedTerms: Readonly<Record<FailedTermClass, number>>;
  /** Trials that hit the time cap. */
  readonly capped: number;
  /** Where trials are watched for it. */
  readonly spurious?: SpuriousStatistics;
  /** Of `rejoin-after-partition`. */
  readonly rejoin?: RejoinStatistics;
  /** Where there are clients. */
  readonly clients?: ClientStatistics;
}

/** summary.json: all trials, and the clean ones on their own. Nothing is dropped silently. */
export interface RunSummary extends TrialStatistics {
  readonly clean: number;
  readonly cleanOnly: TrialStatistics;
  /** Attempts at trials that were given up before they counted; absent where that was not recorded. */
  readonly startedOver?: number | undefined;
  /** Absent where every scheduled fault was possible, or where that was not recorded. */
  readonly skippedFaults?: readonly SkippedFault[] | undefined;
  /** The mean of the trials' `addedDelayMs`; absent where none has one. */
  readonly addedDelayMs?: number | undefined;
  /** Absent in what was written down before it was there. */
  readonly downtimeIntervals?: DowntimeIntervals | undefined;
  /** Null until the run has a folder. */
  readonly runFolder: string | null;
  /** Of real nodes, once the run has ended. */
  readonly machine?: MachineDelays | undefined;
  /** Of real nodes, once the run has ended: whether they kept Raft's promises. */
  readonly safety?: RunSafety | undefined;
  /**
   * Of a sweep's cells, and not from their trials: elections a day against a healthy leader, calculated for the
   * settings. Null where they cannot be; absent without trials.
   */
  readonly calculatedSpuriousPerDay?: number | null;
  /** How long the stalls in `calculatedSpuriousPerDay` were measured, ms; absent where they are only assumed. */
  readonly stallsObservedMs?: number;
}

/** How many attempts at trials did not count; null for none. */
export function startedOverInWords({ startedOver = 0 }: Pick<RunSummary, 'startedOver'>): string | null {
  if (startedOver === 0) return null;
  const were = startedOver === 1 ? 'was' : 'were';
  return `${plural(startedOver, 'trial attempt')} ${were} invalidated, for example by an early election or a suspended machine, and retried.`;
}
