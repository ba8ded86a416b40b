import { z } from 'zod';
import { actionSchema } from '../cluster/action';
import { clientCommandSchema, type CommandOutcome } from '../cluster/clientCommand';
import { logRangeSchema, type EntryHolders } from '../cluster/logView';
import type { ManualElection } from '../cluster/manualElection';
import { retuneSchema } from '../cluster/settings';
import { wantedClusterSchema } from '../cluster/wantedCluster';
import type { Diagnosis } from '../diagnosis/diagnosis';
import { adviceRequestSchema, type MappedAdvice, type Recommendation } from '../predict/advice';
import { curveRequestSchema, type CurveLines } from '../predict/curve';
import type { SystemAdvice } from '../predict/systemAdvice';
import type { RunAgreement } from '../predict/agreement';
import { predictRequestSchema, recommendRequestSchema, type Prediction } from '../predict/prediction';
import {
  figure16RequestSchema,
  measureFigure16RequestSchema,
  thesisWanRequestSchema,
  type Figure16Measurement,
  type ReproducedLine,
  type ThesisWanComparison,
} from '../reference/reference';
import {
  exportKindSchema,
  exportRequestSchema,
  poolExportKindSchema,
  type FileOffer,
} from '../results/export';
import { comparisonRequestSchema, type Comparison } from '../results/runs/comparison';
import type { SafetyReport } from '../safety/safetyReport';
import { traceFilesSchema, type TraceView } from '../safety/traceView';
import {
  importSchema,
  relabelSchema,
  runIdSchema,
  type PooledTrials,
  type RunData,
  type RunInfo,
} from '../results/runs/run';
import type { TrialTrace } from '../results/trace';
import { scenarioChoiceSchema, stepCountSchema, type ScenarioList } from '../scenario/scenarioInfo';
import {
  relabelSweepSchema,
  sweepCellRequestSchema,
  sweepExportRequestSchema,
  sweepIdSchema,
  type SweepData,
  type SweepInfo,
} from '../sweep/sweepData';
import { sweepSchema } from '../sweep/sweep';
import { chunkSchema, diagnosisRequestSchema, type ReadingStep } from './diagnosing';
import { measurementRequestSchema } from './measurement';
import {
  presetNameSchema,
  savedPresetSchema,
  rememberedSchema,
  type Preferences,
  type SavedPreset,
} from './preferences';
import { programChoiceSchema, typedPathSchema, type ProgramStatus } from './programs';
import { watchRequestSchema, type WatchProgress } from './watching';

/** What a window first hears of its lab. */
export interface Hello {
  readonly version: string;
  readonly host: 'electron' | 'browser';
  readonly platform: string;
  /** This machine, in the form of `Origin.machine`. */
  readonly machine: string;
  /** Why members of other systems cannot be paused on this platform, for the disabled control; null where it can. */
  readonly pauseUnavailable: string | null;
  readonly runsFolder: string;
}

/** A call that a window may make: the schemas of what it gives, and the type of the answer. */
interface Call<Given, Answer> {
  readonly given: z.ZodType<Given>;
  /** For its type alone: it is never there. */
  readonly answer?: Answer;
}

interface Asking<Given> extends Call<Given, void> {
  answers<Answer>(): Call<Given, Answer>;
}

const asking = <Given>(given: z.ZodType<Given>): Asking<Given> => ({ given, answers: () => ({ given }) });

/** `call(schema)` answers nothing but that it is done, `call(schema).answers<T>()` a T. */
function call(): Asking<[]>;
function call<Argument>(schema: z.core.$ZodType<Argument>): Asking<[Argument]>;
function call(schema?: z.core.$ZodType): Asking<[]> | Asking<[unknown]> {
  return schema === undefined ? asking(z.tuple([])) : asking(z.tuple([schema]));
}

/** Counted from 0. */
const trialSchema = z.int().min(0);

/** Of a run, or of a cell of a sweep. */
const traceRequestSchema = z.union([
  z.strictObject({ runId: runIdSchema, trial: trialSchema }),
  z.strictObject({ ...sweepCellRequestSchema.shape, trial: trialSchema }),
]);
export type TraceRequest = z.infer<typeof traceRequestSchema>;

/** Where trials are: a run, or a sweep's cell. */
const trialsOfSchema = z.union([z.strictObject({ runId: runIdSchema }), sweepCellRequestSchema]);
export type TrialsOf = Readonly<z.infer<typeof trialsOfSchema>>;
const poolSchema = z.array(trialsOfSchema).min(1).readonly();

const queueChoiceSchema = z.strictObject({
  address: z.string().max(500),
  /** Absent: the default certificate authorities. */
  caFile: typedPathSchema.optional(),
});
export type QueueChoice = z.infer<typeof queueChoiceSchema>;

interface Undo {
  readonly undoToken: string;
}
const undoTokenSchema = z.string().min(1).max(200);

/**
 * All that a window may ask of its lab. What it gives is parsed by these schemas where it enters; an error reaches the
 * window as an Error whose message is for people.
 */
export const CALLS = {
  hello: call().answers<Hello>(),

  preferences: call().answers<Preferences>(),
  /** Stores the given sections; the others stay. */
  remember: call(rememberedSchema),
  /** Answers all presets. Fails if the name is taken. */
  savePreset: call(savedPresetSchema).answers<readonly SavedPreset[]>(),
  deletePreset: call(presetNameSchema).answers<readonly SavedPreset[]>(),
  /** The program of each other system, checked now. */
  programs: call().answers<readonly ProgramStatus[]>(),
  /** Checks and stores the program for new clusters and sweeps. Fails, and stores nothing, if it cannot be used. */
  chooseProgram: call(programChoiceSchema).answers<ProgramStatus>(),

  /** Ends the running cluster, if any, and starts another. */
  startCluster: call(wantedClusterSchema),
  stopCluster: call(),
  /** Changes the running cluster without a restart. */
  retune: call(retuneSchema),
  act: call(actionSchema),
  /** Since the lab started, oldest first. */
  manualElections: call().answers<readonly ManualElection[]>(),
  /** What was checked of the live cluster, and what was violated; null without one. */
  safetyReport: call().answers<SafetyReport | null>(),
  /** One command of a person to the replicated key–value store. Answers within 10 s or so, whatever became of it. */
  command: call(clientCommandSchema).answers<CommandOutcome>(),
  /** The nodes' logs come in this window's frames from now on; null: no more. */
  watchLogs: call(z.nullable(logRangeSchema)),
  /** While all windows are hidden, frames are rare and a cluster that is not measured idles. A window starts visible. */
  setVisible: call(z.boolean()),
  /** Which nodes have an entry on disk, and since when. */
  entryHolders: call(z.int().min(1)).answers<EntryHolders>(),
  /** Starts measuring on the live cluster; progress comes in frames. */
  measure: call(measurementRequestSchema).answers<{ readonly runId: string }>(),
  /** Ends the measurement; what is done is kept. */
  stopMeasure: call(),

  listScenarios: call().answers<ScenarioList>(),
  /**
   * Starts a cluster for a scenario in the place of the live one. Its steps come in frames, and none is done yet
   * unless the choice says so. A file with errors fails with a line for each.
   */
  openScenario: call(scenarioChoiceSchema),
  /** Starts the open scenario on a new cluster and repeats this many steps at full speed. Its file is read again. */
  replayScenario: call(stepCountSchema),
  /** Gives the scenario's cluster to the user, as any fault or command does. Takes whether election timers run. */
  takeOverScenario: call(z.boolean()),
  /** Lets the steps go on with the cluster as the user has left it. */
  handBackScenario: call(),
  /** Begins the next step, unless one is under way. */
  nextStep: call(),
  /** Ends it, and starts a cluster like the one before. */
  leaveScenario: call(),

  /** Predicts leader crashes from the settings alone. Nothing is simulated while real nodes are measured. */
  predict: call(predictRequestSchema).answers<Prediction>(),
  /** The range to use for built-in nodes with these settings. Fails for a loss above 50%. */
  recommend: call(recommendRequestSchema).answers<Recommendation>(),
  predictCurve: call(curveRequestSchema).answers<CurveLines>(),
  /** Takes a few seconds, in a thread of its own. A newer question ends an older one, which then fails. */
  advise: call(adviceRequestSchema).answers<MappedAdvice | SystemAdvice>(),
  /** The range of `advise` without a system, sooner and without its evidence. */
  adviseRange: call(adviceRequestSchema).answers<Recommendation>(),
  /** Ends the question under way, if there is one: it fails. */
  stopAdvising: call(),

  /** Begins to diagnose files that this window has, in a thread. It ends the window's earlier diagnosis. */
  startDiagnosis: call(diagnosisRequestSchema).answers<ReadingStep<Diagnosis>>(),
  /** Supplies what the last step asked for. */
  sendChunk: call(chunkSchema).answers<ReadingStep<Diagnosis>>(),
  /** Ends this window's diagnosis, and forgets its result. An open call fails. */
  closeDiagnosis: call(),
  /** Makes the report of this window's diagnosis ready to be fetched. */
  exportDiagnosis: call().answers<FileOffer>(),
  /** Watches an etcd cluster in place of the one that this window watched. Fails if no member can be read. */
  startWatch: call(watchRequestSchema),
  /** Takes the number of entries that the window has. */
  watchProgress: call(z.int().min(0)).answers<WatchProgress>(),
  /** Answers when the summary is ready. */
  stopWatch: call(),

  listRuns: call().answers<readonly RunInfo[]>(),
  loadRun: call(runIdSchema).answers<RunData>(),
  /** Runs and cells as one sample. */
  loadPool: call(poolSchema).answers<PooledTrials>(),
  /** How much of a run's trials has been read, 0 to 1, while it is being loaded; else null. */
  readSoFar: call(runIdSchema).answers<number | null>(),
  /**
   * A finished run against the prediction for its settings; null where there is nothing to compare: no trials, or a run
   * that was itself simulated.
   */
  agreement: call(runIdSchema).answers<RunAgreement | null>(),
  /** One trial of a run or of a sweep's cell, message by message. */
  traceTrial: call(traceRequestSchema).answers<TrialTrace>(),
  /** The trials on real nodes that have a trace. Fast mode traces only a few clusters. */
  tracedTrials: call(trialsOfSchema).answers<readonly number[]>(),
  /** The first trials that have both a split vote and a timeline. */
  splitVoteTrials: call(trialsOfSchema).answers<readonly number[]>(),
  /** Names, tags, annotates or pins a run. */
  relabelRun: call(relabelSchema).answers<RunInfo>(),
  /** Moves a run to the trash, from which it can be taken back for a week. */
  deleteRun: call(runIdSchema).answers<Undo>(),
  restoreRun: call(undoTokenSchema),
  /** Makes a run of a trials CSV that was exported earlier. */
  importRun: call(importSchema).answers<RunInfo>(),
  /** Checks a trace that any Raft implementation has written (docs/traces.md). */
  checkTrace: call(traceFilesSchema).answers<TraceView>(),
  compareRuns: call(comparisonRequestSchema).answers<Comparison>(),
  /** Makes a file of a run ready to be fetched. */
  exportRun: call(exportRequestSchema).answers<FileOffer>(),
  exportPool: call(z.strictObject({ parts: poolSchema, kind: poolExportKindSchema })).answers<FileOffer>(),
  /** Makes the report of several runs compared ready to be fetched. */
  exportComparison: call(comparisonRequestSchema).answers<FileOffer>(),

  /**
   * Starts a sweep; progress comes in frames. One runs at a time, and none beside a measurement: until then it waits
   * for its turn. One of real processes ends the live cluster, and starts another like it when it is over.
   */
  startSweep: call(sweepSchema).answers<{ readonly sweepId: string }>(),
  /** Ends the sweep that runs; what is done is kept, and can be resumed. The next that waits begins. */
  stopSweep: call(),
  /** Resumes one that was stopped or interrupted, when its turn comes. */
  resumeSweep: call(sweepIdSchema),
  /** Lets one that waits have the next turn. */
  queueSweepFirst: call(sweepIdSchema),
  /** One that waits does so no more. It stays among the sweeps, and can be resumed. */
  unqueueSweep: call(sweepIdSchema),
  /**
   * Shares out the sweeps that begin from now on among the machines that work for a queue, `redis://HOST`; null: they
   * run here. Answers what `sweepQueueAddress` does.
   */
  shareSweeps: call(queueChoiceSchema.nullable()).answers<string | null>(),
  /** The address of that queue, without its password; null where sweeps run here. */
  sweepQueueAddress: call().answers<string | null>(),
  /** The newest first. */
  listSweeps: call().answers<readonly SweepInfo[]>(),
  loadSweep: call(sweepIdSchema).answers<SweepData>(),
  /** One cell's trials, as a run. */
  loadSweepCell: call(sweepCellRequestSchema).answers<RunData>(),
  /** One cell's files, as those of a run. */
  exportSweepCell: call(sweepCellRequestSchema.extend({ kind: exportKindSchema })).answers<FileOffer>(),
  exportSweep: call(sweepExportRequestSchema).answers<FileOffer>(),
  /** Names, tags, annotates or pins a sweep, also one that runs. */
  relabelSweep: call(relabelSweepSchema).answers<SweepInfo>(),
  /** Moves a sweep that does not run to the trash, from which it can be taken back for a week. */
  deleteSweep: call(sweepIdSchema).answers<Undo>(),
  restoreSweep: call(undoTokenSchema),

  /** Simulates one line of Figure 16, in about a second at 1,000 trials. Nothing is kept on disk. */
  reproduceFigure16: call(figure16RequestSchema).answers<ReproducedLine>(),
  /** Simulates one setting of the thesis, likewise. */
  reproduceThesisWan: call(thesisWanRequestSchema).answers<ThesisWanComparison>(),
  /** Begins to measure lines of Figure 16 on real nodes, which takes minutes; each becomes a run on disk. */
  measureFigure16: call(measureFigure16RequestSchema),
  /** How far that is; null when none was begun. */
  figure16Measurement: call().answers<Figure16Measurement | null>(),
  /** Ends it; what is done is kept. */
  stopMeasuringFigure16: call(),
} as const;

export type CallName = keyof typeof CALLS;
export type Given = { [Name in CallName]: (typeof CALLS)[Name] extends Call<infer T, unknown> ? T : never };
type Answers = { [Name in CallName]: (typeof CALLS)[Name] extends Call<unknown, infer T> ? T : never };

/** The lab as a window sees it. */
export type LabApi = { [Name in CallName]: (...given: Given[Name]) => Promise<Answers[Name]> };

const isCall = (name: string): name is CallName => Object.hasOwn(CALLS, name);

/** A lab whose calls all go through `ask`. */
export function labThrough(
  ask: <Name extends CallName>(name: Name, given: Given[Name]) => Promise<Answers[Name]>,
): LabApi {
  const calls = Object.keys(CALLS)
    .filter(isCall)
    .map((name) => [name, (...given: Given[typeof name]) => ask(name, given)] as const);
  return Object.fromEntries(calls) as LabApi;
}
