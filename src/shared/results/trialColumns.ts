import { z } from 'zod';
import { columnOf } from '../basics/csv';
import { nodeIdSchema } from '../basics/ids';
import { recordedCrashSchema } from '../experiment/experiment';
import { engineSchema } from '../experiment/fields';
import { experimentKindSchema, KIND_TRAITS } from '../experiment/experimentKinds';
import { SKIPPED_FAULTS_COLUMN } from '../experiment/skippedFaults';
import { availabilitySchema } from './availability';

/**
 * This file defines the trials.csv columns that come from a trial's record; `lab/runs/settingColumns.ts` defines the
 * rest. A new column needs a default for files without it, a value in `lab/trial/finishedTrial.ts` and a position in
 * `lab/runs/trialWriter.ts`. docs/files.md describes each column.
 */

const ms = z.number();
/** A count that is null if the experiment kind does not measure it, or if the file lacks the column. */
const countIfMeasured = z.int().nullable().default(null);
const msIfMeasured = ms.nullable().default(null);

/** How a trial ended. `observed` means that it ran for a fixed time instead of waiting for recovery. */
export const outcomeKindSchema = z.enum(['recovered', 'capped', 'observed']);

const measuredByKind = {
  /** How long the cluster was observed. Null for kinds that wait for recovery. */
  observedMs: msIfMeasured,
  /**
   * Number of higher terms started while the leader was alive and connected to a majority. The fields after it count
   * them by cause.
   */
  spuriousElections: countIfMeasured,
  spuriousLateHeartbeat: countIfMeasured,
  spuriousLostDatagrams: countIfMeasured,
  spuriousStall: countIfMeasured,
  spuriousPaused: countIfMeasured,
  spuriousAsymmetricLink: countIfMeasured,
  /** Number of terms by which the isolated server was ahead of the leader when it rejoined. */
  termInflation: countIfMeasured,
  /** Whether the isolated server's rejoin forced the leader to step down. */
  leaderDeposed: z.boolean().nullable().default(null),
  /**
   * The longest gap between acknowledged commands, from the last one before the disturbance or within the observation.
   * Null if there were no clients or they were not served again.
   */
  clientDowntimeMs: msIfMeasured,
  /** Number of commands acknowledged during the observation. */
  acknowledgedCommands: countIfMeasured,
  /** Commit latency: the time from a client's command to its acknowledgement, including any wait for a leader. */
  commitP50Ms: msIfMeasured,
  commitP99Ms: msIfMeasured,
  /**
   * Commit latency histogram as COUNTxMS pairs, accurate to about 1%: `480x10 15x10.2`. Allows pooling across trials.
   */
  commitMsCounts: z
    .string()
    .regex(/^\d+x[\d.]+( \d+x[\d.]+)*$/, 'counts and milliseconds such as 480x10 15x10.2')
    .nullable()
    .default(null),
};

/** The outcome of a named failure, or null without one. In the file, these columns follow the column `failure`. */
const measuredInFailure = {
  availability: availabilitySchema.nullable().default(null),
  /** The share of the experiment's observation time that outages took. */
  shareWithoutCommits: z.number().min(0).max(1).nullable().default(null),
};

/**
 * One row of trials.csv, in column order. Column names are these keys in snake_case. Unless noted, times are monotonic
 * ms since the start of the run.
 */
export const trialRecordSchema = z.object({
  runId: z.string(),
  trial: z.int(),
  seed: z.int(),
  nodes: z.int(),
  alive: z.int(),
  electionTimeoutMinMs: ms,
  electionTimeoutMaxMs: ms,
  heartbeatMs: ms,
  latency: z.string(),
  loss: z.number(),
  preVote: z.boolean(),
  checkQuorum: z.boolean(),
  crashMode: recordedCrashSchema,
  scheduledCrashMs: ms,
  crashMs: ms,
  detectedMs: ms.nullable(),
  electedMs: ms.nullable(),
  recoveredMs: ms.nullable(),
  /** `recoveredMs` − `scheduledCrashMs`, or the total time without a leader in an observation. Null if capped. */
  downtimeMs: ms.nullable(),
  /** The leader before the disturbance. Null for a cold start. */
  oldLeader: z.nullable(nodeIdSchema),
  newLeader: z.nullable(nodeIdSchema),
  oldTerm: z.int(),
  newTerm: z.int().nullable(),
  termsUsed: z.int().nullable(),
  splitTerms: z.int(),
  preemptedTerms: z.int(),
  refusedTerms: z.int(),
  noQuorumTerms: z.int(),
  lostTerms: z.int(),
  maxTimerLateMs: ms,
  clean: z.boolean(),
  outcome: outcomeKindSchema,
  /** Whether the trial's first term with a candidate ended in a split vote. */
  firstTermSplit: z.boolean(),
  engine: engineSchema.default('processes'),
  kind: experimentKindSchema.default('leader-crash'),
  ...measuredByKind,
  /** Number of abandoned attempts at this trial, such as after an early election or a node's death. */
  startedOver: countIfMeasured,
  /** The machine that ran the trial, if it used real processes in a sweep shared by several machines. */
  host: z.string().nullable().default(null),
  /** Scheduled faults that could not be applied, each with its time and reason. */
  skippedFaults: z
    .string()
    .regex(SKIPPED_FAULTS_COLUMN, 'faults with their times and reasons, such as remove@350:noLeader')
    .nullable()
    .default(null),
  /**
   * Delay that the machine added between the trial's first election timeout and the vote request: timer lateness plus
   * the write of term and vote. Built-in nodes only. In the file, this column follows the settings.
   */
  addedDelayMs: msIfMeasured,
  ...measuredInFailure,
});
type Row = z.infer<typeof trialRecordSchema>;
export type TrialField = keyof Row;
export type TrialValue = Row[TrialField];

const lacking = z.null().default(null);
/** The fields that every whole trial has, and that a compact CSV has no column for. */
const notInCompact = {
  alive: lacking,
  scheduledCrashMs: lacking,
  crashMs: lacking,
  detectedMs: lacking,
  electedMs: lacking,
  recoveredMs: lacking,
  oldLeader: lacking,
  newLeader: lacking,
  oldTerm: lacking,
  newTerm: lacking,
  splitTerms: lacking,
  preemptedTerms: lacking,
  refusedTerms: lacking,
  noQuorumTerms: lacking,
  lostTerms: lacking,
  maxTimerLateMs: lacking,
  firstTermSplit: lacking,
};
export const NOT_IN_COMPACT = z.object(notInCompact).keyof().options;

/** One row of a compact CSV, or of the trials.csv of its import. */
export const compactRecordSchema = trialRecordSchema
  .extend({
    ...notInCompact,
    seed: countIfMeasured,
    engine: engineSchema,
    kind: experimentKindSchema,
    splitVote: z.literal([0, 1]).nullable(),
  })
  .refine(({ kind, splitVote }) => splitVote !== null || !KIND_TRAITS[kind].elects, {
    path: ['splitVote'],
    error: 'must be 0 or 1',
  })
  .refine(({ outcome, downtimeMs }) => downtimeMs !== null || outcome !== 'recovered', {
    path: ['downtimeMs'],
    error: 'must be a number if the trial recovered',
  });

/** Name of the split-vote column. Parsers ignore it in a row that has `split_terms`, from which it is derived. */
export const SPLIT_VOTE_COLUMN = 'split_vote';

/** Returns 1 for a split vote and 0 otherwise, so that the mean is the rate. Null for a kind without elections. */
export function splitVoteOf(trial: Pick<Row, 'kind'> & Votes): number | null {
  return KIND_TRAITS[trial.kind].elects ? Number(hasSplitVote(trial)) : null;
}

/** A trial's split votes: their number or, from a compact CSV, only whether there was one. */
export type Votes =
  | Pick<Row, 'splitTerms'>
  | Pick<z.infer<typeof compactRecordSchema>, 'splitTerms' | 'splitVote'>;

export function hasSplitVote(trial: Votes): boolean {
  return trial.splitTerms === null ? trial.splitVote === 1 : trial.splitTerms > 0;
}

export const NOT_MEASURED = z.object({ ...measuredByKind, ...measuredInFailure }).parse({});

export const FAILURE_COLUMN_NAMES = Object.keys(measuredInFailure).map(columnOf);

/** Fields that have the same value in every trial of a run: its id and settings. */
export const SAME_IN_A_RUN = [
  'runId',
  'seed',
  'nodes',
  'electionTimeoutMinMs',
  'electionTimeoutMaxMs',
  'heartbeatMs',
  'latency',
  'loss',
  'preVote',
  'checkQuorum',
  'crashMode',
  'engine',
  'kind',
] as const satisfies readonly TrialField[];

export interface TrialColumn {
  readonly field: TrialField;
  readonly name: string;
  /** The type of the column's non-empty values. `word` is an enumeration. */
  readonly holds: 'number' | 'boolean' | 'text' | 'word';
  /** The allowed values if `holds` is `word`, otherwise empty. */
  readonly words: readonly string[];
  /** Whether a field may be empty, meaning unknown or not applicable. */
  readonly mayBeEmpty: boolean;
  readonly sameInARun: boolean;
}

export const TRIAL_COLUMNS: readonly TrialColumn[] = trialRecordSchema.keyof().options.map((field) => ({
  field,
  name: columnOf(field),
  ...contentOf(trialRecordSchema.shape[field]),
  sameInARun: SAME_IN_A_RUN.some((same) => same === field),
}));

function contentOf(schema: z.core.$ZodType): Pick<TrialColumn, 'holds' | 'words' | 'mayBeEmpty'> {
  if (schema instanceof z.core.$ZodDefault) return contentOf(schema._zod.def.innerType);
  if (schema instanceof z.core.$ZodNullable)
    return { ...contentOf(schema._zod.def.innerType), mayBeEmpty: true };
  if (schema instanceof z.core.$ZodEnum)
    return { holds: 'word', words: Object.values(schema._zod.def.entries).map(String), mayBeEmpty: false };
  const { type } = schema._zod.def;
  return { holds: type === 'number' || type === 'boolean' ? type : 'text', words: [], mayBeEmpty: false };
}
