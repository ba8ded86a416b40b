import { z } from 'zod';
import { columnOf } from '../basics/csv';
import { nodeIdSchema } from '../basics/ids';
import { engineSchema, recordedCrashSchema } from '../experiment/experiment';
import { experimentKindSchema, KIND_TRAITS } from '../experiment/experimentKinds';
import { SKIPPED_FAULTS_COLUMN } from '../experiment/skippedFaults';

/**
 * The columns of trials.csv that a trial's record has; `lab/runs/settingColumns.ts` has the others. A new one
 * needs a default for runs that do not have it, its value in `lab/trial/finishedTrial.ts` and its place in
 * `lab/runs/trialWriter.ts`. docs/files.md describes each column.
 */

const ms = z.number();
/** Of what only some kinds of experiment measure: null in the others, and in runs from before the column was there. */
const countIfMeasured = z.int().nullable().default(null);
const msIfMeasured = ms.nullable().default(null);

/** `observed`: watched for the set time, by kinds that do not wait for a recovery. */
export const outcomeKindSchema = z.enum(['recovered', 'capped', 'observed']);

const measuredByKind = {
  /** How long it was watched, by kinds that are. */
  observedMs: msIfMeasured,
  /** Terms above the leader's that began while it lived and was connected to a majority, and their causes if known. */
  spuriousElections: countIfMeasured,
  spuriousLateHeartbeat: countIfMeasured,
  spuriousLostDatagrams: countIfMeasured,
  spuriousStall: countIfMeasured,
  spuriousPaused: countIfMeasured,
  spuriousAsymmetricLink: countIfMeasured,
  /** After a rejoin: by how much the isolated server's term was above the leader's. */
  termInflation: countIfMeasured,
  /** After a rejoin: did the leader have to step down for it? */
  leaderDeposed: z.boolean().nullable().default(null),
  /**
   * The longest gap between acknowledgements, from the last one before the disturbance on; where there are clients and
   * they were served again. Of an observation: in that time.
   */
  clientDowntimeMs: msIfMeasured,
  /** Commands acknowledged while watched. */
  acknowledgedCommands: countIfMeasured,
  /** From a client's command, with or without a leader, until its acknowledgement. */
  commitP50Ms: msIfMeasured,
  commitP99Ms: msIfMeasured,
  /**
   * How many commands took how many ms, to about 1%: `480x10 15x10.2`. So latencies of several trials can be pooled.
   */
  commitMsCounts: z
    .string()
    .regex(/^\d+x[\d.]+( \d+x[\d.]+)*$/, 'counts and milliseconds such as 480x10 15x10.2')
    .nullable()
    .default(null),
};

/**
 * One row, in the order of its columns, whose names are the snake_case of these. Times are ms on the run's own axis (0
 * = the run's start, monotonic), unless said otherwise.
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
  /** recovered − scheduled crash; null when capped (censored). */
  downtimeMs: ms.nullable(),
  /** Null where nobody led before: a cold start. */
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
  /** Was the trial's first term that had a candidate split? (first-term split rate) */
  firstTermSplit: z.boolean(),
  /** Runs recorded before there was a choice are of real processes. */
  engine: engineSchema.default('processes'),
  kind: experimentKindSchema.default('leader-crash'),
  ...measuredByKind,
  /** Attempts at it that were given up before this one: an election had begun too early, or a node had died. */
  startedOver: countIfMeasured,
  /** Of real processes in a sweep that several machines shared: the one that it ran on. */
  host: z.string().nullable().default(null),
  /** Faults of the fault schedule that were impossible at their time, with the reason. */
  skippedFaults: z
    .string()
    .regex(SKIPPED_FAULTS_COLUMN, 'faults with their times and reasons, such as remove@350:noLeader')
    .nullable()
    .default(null),
  /**
   * Of the built-in nodes: what the machine added between the trial's first election timeout and its vote request, which
   * is the timer's lateness plus the write of term and vote. In the file, this column follows the settings.
   */
  addedDelayMs: msIfMeasured,
});
type Row = z.infer<typeof trialRecordSchema>;
export type TrialField = keyof Row;
export type TrialValue = Row[TrialField];

/** The last column. It derives from the others, so readers ignore it. */
export const SPLIT_VOTE_COLUMN = 'split_vote';

/** 1 or 0, so that the column's mean is the split-vote rate; null for a kind without elections. */
export function splitVoteOf({ kind, splitTerms }: Pick<Row, 'kind' | 'splitTerms'>): number | null {
  return KIND_TRAITS[kind].elects ? Math.sign(splitTerms) : null;
}

/** What only some kinds measure, where nothing of it is measured. */
export const NOT_MEASURED = z.object(measuredByKind).parse({});

/** What all trials of a run have alike: the run, and its settings. */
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
  /** As the header has it. */
  readonly name: string;
  /** What its fields hold, where they are not empty. */
  readonly holds: 'number' | 'boolean' | 'text' | 'word';
  /** Of `word`: those that there are. */
  readonly words: readonly string[];
  /** Empty where it is not known or does not apply. */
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
