import { z } from 'zod';
import type { Experiment } from '../../experiment/experiment';
import { labelChangeSchema, type Labelled } from '../labels';
import type { RunSummary } from '../runStatistics';
import type { Proportion } from '../../basics/estimates';
import type { DowntimeSpread } from '../spread';
import type { TrialPoint } from '../trialRecord';

export const runIdSchema = z.string().min(1).max(200);

/** What a run has lost of its files, and what is left. */
export interface Damage {
  /** For people: `trials.csv is cut off: 22 of 300 trials are left.` */
  readonly words: string;
  readonly trialsLeft: number;
  /** `rebuilt`: from the trials, as far as possible; `lost`: the experiment shown is not the run's. */
  readonly settings: 'whole' | 'rebuilt' | 'lost';
}

/** The machine and system version that recorded a run or sweep. */
export interface Origin {
  /** The processor model, core count and platform. No file has a host name, so machines of one model are alike. */
  readonly machine: string;
  /** "etcd 3.4.23"; absent: the built-in nodes. */
  readonly system?: string | undefined;
}

export interface RunInfo extends Labelled {
  readonly runId: string;
  /** UTC, ISO 8601. */
  readonly startedAt: string;
  readonly experiment: Experiment;
  /**
   * Paths in `experiment`, such as `cluster.durability` or `conditions`, that hold placeholders: the run was imported or
   * rebuilt from a CSV that lacks them. Absent: none.
   */
  readonly unknownSettings?: readonly string[] | undefined;
  readonly summary: RunSummary | null;
  /** Absent: unknown, as for an imported run. */
  readonly origin?: Origin | undefined;
  /** From which file it came, and as which run that was exported; null for a run of this lab. */
  readonly imported: { readonly fileName: string; readonly runId: string } | null;
  /** Null where all of its files are whole. */
  readonly damage: Damage | null;
}

export function hasUnknownSettings({ unknownSettings = [] }: Pick<RunInfo, 'unknownSettings'>): boolean {
  return unknownSettings.length > 0;
}

/** A run as a screen shows it: of a size that does not depend on how many trials it has. */
export interface RunData extends RunInfo {
  readonly summary: RunSummary;
  readonly spread: DowntimeSpread;
  /** The split-vote rate as the run filled, by n. */
  readonly rates: readonly Proportion[];
  /** All trials of a short run; of a long one some, the slowest among them. */
  readonly trials: readonly TrialPoint[];
}

/** Several runs with the same settings, as one sample. */
export type PooledTrials = Pick<RunData, 'summary' | 'spread'>;

/** Absent fields stay unchanged. */
export const relabelSchema = z.strictObject({ runId: runIdSchema, ...labelChangeSchema.shape });
export type Relabel = z.infer<typeof relabelSchema>;

/** A trials CSV that becomes a run. */
export const importSchema = z.strictObject({ fileName: z.string().max(300), text: z.string() });
export type ImportRequest = z.infer<typeof importSchema>;
