import { z } from 'zod';
import { resultIdSchema, startIn } from '../resultId';
import type { Experiment } from '../../experiment/experiment';
import { labelChangeSchema, type Labelled } from '../labels';
import type { RunSummary } from '../runStatistics';
import type { Proportion } from '../../basics/estimates';
import type { DowntimeSpread } from '../spread';
import type { TrialPoint } from '../trialRecord';

export const runIdSchema = resultIdSchema;

export interface Damage {
  /** Message for the user, such as `trials.csv is cut off: 22 of 300 trials are left.` */
  readonly words: string;
  readonly trialsLeft: number;
  /** Whether the run's settings are intact (`whole`), inferred from its trials (`rebuilt`) or placeholders (`lost`). */
  readonly settings: 'whole' | 'rebuilt' | 'lost';
}

export interface Origin {
  /** Processor model, core count and platform. Host names are not stored, so machines of one model look the same. */
  readonly machine: string;
  /** The measured system and version, such as "etcd 3.4.23". Undefined for the built-in nodes. */
  readonly system?: string | undefined;
  readonly labVersion?: string | undefined;
}

export interface RunInfo extends Labelled {
  readonly runId: string;
  /** Start time in UTC, ISO 8601, or the time of the import if the start is unknown. Show `knownStart` instead. */
  readonly startedAt: string;
  readonly experiment: Experiment;
  /**
   * Paths in `experiment`, such as `cluster.durability` or `conditions`, that hold placeholders because the run was
   * imported or rebuilt from a CSV that lacks them. Undefined if all settings are known.
   */
  readonly unknownSettings?: readonly string[] | undefined;
  /** Set if the measured delays in `experiment` are approximate, because they come from a CSV's thinned copy. */
  readonly thinned?: true | undefined;
  readonly summary: RunSummary | null;
  /** The machine that recorded the run. Undefined if unknown, as for an imported run. */
  readonly origin?: Origin | undefined;
  /** The source file and original run id of an imported run. Null for a run recorded by this lab. */
  readonly imported: {
    readonly fileName: string;
    readonly runId: string;
    readonly sweepId?: string | undefined;
  } | null;
  readonly damage: Damage | null;
}

/** The facts about a run that are known without reading its results. */
export type RunHead = Omit<RunInfo, 'summary' | 'damage'>;

/** Returns the start of an imported run, which only its original id or that of its sweep can tell. */
export function startOfImport({
  runId,
  sweepId = '',
}: Omit<NonNullable<RunInfo['imported']>, 'fileName'>): string | null {
  return startIn(runId.trim()) ?? startIn(sweepId);
}

/** Returns a run's start in UTC, ISO 8601. Null if it was imported from a file that does not say. */
export function knownStart({ startedAt, imported }: Pick<RunInfo, 'startedAt' | 'imported'>): string | null {
  return imported === null ? startedAt : startOfImport(imported);
}

export function hasUnknownSettings({ unknownSettings = [] }: Pick<RunInfo, 'unknownSettings'>): boolean {
  return unknownSettings.length > 0;
}

/** A run's data for display. Its size is bounded regardless of the number of trials. */
export interface RunData extends RunInfo {
  readonly summary: RunSummary;
  readonly spread: DowntimeSpread;
  /** The cumulative split-vote rate at increasing trial counts. */
  readonly rates: readonly Proportion[];
  /** Every trial of a short run, or a sample of a long run that includes the slowest trials. */
  readonly trials: readonly TrialPoint[];
}

/** The trials of several runs with the same settings, pooled into one sample. */
export type PooledTrials = Pick<RunData, 'summary' | 'spread'>;

/** Request to update a run's labels. Omitted fields are unchanged. */
export const relabelSchema = z.strictObject({ runId: runIdSchema, ...labelChangeSchema.shape });
export type Relabel = z.infer<typeof relabelSchema>;

export const importSchema = z.strictObject({ fileName: z.string().max(300), text: z.string() });
export type ImportRequest = z.infer<typeof importSchema>;
