import { z } from 'zod';
import { actionSchema } from '../cluster/action';
import { failureNameSchema } from '../cluster/failures';
import { clientCommandSchema, type CommandOutcome } from '../cluster/clientCommand';
import { logRangeSchema, type EntryHolders } from '../cluster/logView';
import type { ManualElection } from '../cluster/manualElection';
import { liveSettingsSchema, retuneSchema, type ClusterSettings } from '../cluster/settings';
import { wantedClusterSchema } from '../cluster/wantedCluster';
import type { Diagnosis } from '../diagnosis/diagnosis';
import type { Advice, Recommendation } from '../predict/advice';
import { adviceRequestSchema } from '../predict/adviceRequest';
import { curveRequestSchema, type CurveLine } from '../predict/curve';
import type { SystemAdvice } from '../predict/systemAdvice';
import type { TradeOff } from '../predict/tradeOff';
import type { RunAgreement } from '../predict/agreement';
import {
  predictRequestSchema,
  preferRequestSchema,
  recommendRequestSchema,
  type Prediction,
} from '../predict/prediction';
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
  fileNameSchema,
  offerPathSchema,
  poolExportKindSchema,
  windowContentSchema,
  type ExportStatus,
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
import type { RunSummary } from '../results/runStatistics';
import type { TrialTrace } from '../results/trace';
import { scenarioChoiceSchema, stepCountSchema, type ScenarioList } from '../scenario/scenarioInfo';
import {
  relabelSweepSchema,
  sweepCellRequestSchema,
  sweepIdSchema,
  type SweepData,
  type SweepInfo,
} from '../sweep/sweepData';
import { sweepExportRequestSchema } from '../sweep/sweepExport';
import { sweepSchema } from '../sweep/sweep';
import { chunkSchema, diagnosisRequestSchema, type ReadingStep } from './diagnosing';
import { forecastRequestSchema, type Forecast } from '../predict/forecast';
import type { WhatHelps } from '../predict/improvement';
import type { RateCaveats } from '../predict/rateCaveats';
import type { Stability } from '../predict/stability';
import { goalsSchema } from '../predict/goals';
import { measurementRequestSchema } from './measurement';
import {
  presetNameSchema,
  savedPresetSchema,
  rememberedSchema,
  type Preferences,
  type SavedPreset,
} from './preferences';
import { programChoiceSchema, typedPathSchema, type ProgramStatus } from './programs';
import { call, type Call } from './call';
import { STORAGE_CALLS } from './storageCalls';
import { watchRequestSchema, type WatchProgress } from './watching';

export interface Hello {
  readonly version: string;
  readonly host: 'electron' | 'browser';
  readonly platform: string;
  /** Description of the lab's machine, in the format of `Origin.machine`. */
  readonly machine: string;
  /** Why third-party servers cannot be paused on this platform, shown on the disabled control. Null if they can. */
  readonly pauseUnavailable: string | null;
  readonly runsFolder: string;
}

/** A zero-based trial number. */
const trialSchema = z.int().min(0);

const traceRequestSchema = z.union([
  z.strictObject({ runId: runIdSchema, trial: trialSchema }),
  z.strictObject({ ...sweepCellRequestSchema.shape, trial: trialSchema }),
]);
export type TraceRequest = z.infer<typeof traceRequestSchema>;

const trialsOfSchema = z.union([z.strictObject({ runId: runIdSchema }), sweepCellRequestSchema]);
export type TrialsOf = Readonly<z.infer<typeof trialsOfSchema>>;
const poolSchema = z.array(trialsOfSchema).min(1).readonly();

/** The current design, the recommended range and two offered changes. */
export const MOST_DESIGNS = 4;
const comparedRangeSchema = z.strictObject({
  settings: liveSettingsSchema,
  /** Runs and sweep cells with these settings, whose trials count towards the verdict. */
  earlier: z.array(trialsOfSchema).readonly(),
  /** Whether the earlier trials suffice, so that the design is not measured again. */
  isMeasured: z.boolean(),
});
const rangeComparisonSchema = z
  .strictObject({
    /** The live cluster's design, and then the others. All are measured on new clusters, without faults. */
    ranges: z.array(comparedRangeSchema).min(2).max(MOST_DESIGNS).readonly(),
    crash: measurementRequestSchema.shape.crash,
    fast: measurementRequestSchema.shape.fast,
    flush: measurementRequestSchema.shape.flush,
    goals: goalsSchema,
    /** Whether the comparison continues past its usual time limit while it lacks trials. Defaults to false. */
    mayContinue: z.boolean().optional(),
  })
  .refine(({ ranges }) => ranges.some(({ isMeasured }) => !isMeasured), {
    path: ['ranges'],
    error: 'must include one that is not measured yet',
  });
export type RangeComparison = Readonly<z.infer<typeof rangeComparisonSchema>>;

/** A comparison of runs with the goals by which the best is named. They default to the usual ones. */
const judgedComparisonSchema = comparisonRequestSchema.safeExtend({ goals: goalsSchema.optional() });
export type JudgedComparison = z.infer<typeof judgedComparisonSchema>;

const queueChoiceSchema = z.strictObject({
  address: z.string().max(500),
  /** Path of a CA certificate file. Defaults to the standard certificate authorities. */
  caFile: typedPathSchema.optional(),
});
export type QueueChoice = z.infer<typeof queueChoiceSchema>;

/**
 * Every RPC that a window can make to the lab. The lab validates arguments with these schemas on receipt. Failures
 * reach the window as an Error with a user-facing message.
 */
export const CALLS = {
  hello: call().answers<Hello>(),

  preferences: call().answers<Preferences>(),
  /** Stores the given sections of the preferences, leaving the others unchanged. */
  remember: call(rememberedSchema),
  /** Saves a preset and returns all presets. Fails if the name is taken. */
  savePreset: call(savedPresetSchema).answers<readonly SavedPreset[]>(),
  deletePreset: call(presetNameSchema).answers<readonly SavedPreset[]>(),
  programs: call().answers<readonly ProgramStatus[]>(),
  /** Checks and stores a system's executable for new clusters and sweeps. Fails without storing if it is unusable. */
  chooseProgram: call(programChoiceSchema).answers<ProgramStatus>(),

  /** Stops the running cluster, if any, and starts a new one. */
  startCluster: call(wantedClusterSchema),
  stopCluster: call(),
  /** Changes the running cluster without a restart. */
  retune: call(retuneSchema),
  act: call(actionSchema),
  /** Begins a named failure with the present leader. The lab times its later steps, and `act` undoes it. */
  playFailure: call(failureNameSchema),
  /** Returns the most recent elections that user actions have caused, oldest first. */
  manualElections: call().answers<readonly ManualElection[]>(),
  /** Returns the live cluster's safety checks and violations, or null if no cluster is running. */
  safetyReport: call().answers<SafetyReport | null>(),
  /** Sends a user's command to the replicated key–value store. Returns an outcome within about 10 s in every case. */
  command: call(clientCommandSchema).answers<CommandOutcome>(),
  /** Subscribes this window's frames to a range of the nodes' logs. Null unsubscribes. */
  watchLogs: call(z.nullable(logRangeSchema)),
  /**
   * Reports whether this window is visible (initially true). While all windows are hidden, frames are sent less often
   * and the cluster idles, unless it is being measured.
   */
  setVisible: call(z.boolean()),
  /** Returns the nodes that have the entry at an index on disk, and since when. */
  entryHolders: call(z.int().min(1)).answers<EntryHolders>(),
  /** Starts a measurement on the live cluster. Progress is reported in frames. */
  measure: call(measurementRequestSchema).answers<{ readonly runId: string }>(),
  /**
   * Measures two timeout ranges side by side with the live cluster's other settings, and applies the better one unless
   * it is stopped. Progress is reported in frames, as a measurement.
   */
  compareRanges: call(rangeComparisonSchema),
  /** Stops the measurement and keeps its finished trials. */
  stopMeasure: call(),

  listScenarios: call().answers<ScenarioList>(),
  /**
   * Replaces the live cluster with one for a scenario, whose steps are reported in frames. No step runs yet unless the
   * request asks for it. An invalid file fails with one line per error.
   */
  openScenario: call(scenarioChoiceSchema),
  /** Reloads the open scenario's file, and replays the given number of steps at full speed on a new cluster. */
  replayScenario: call(stepCountSchema),
  /**
   * Gives the user control of the scenario's cluster, as a manual fault or command does. The argument sets whether
   * election timers run.
   */
  takeOverScenario: call(z.boolean()),
  /** Returns control to the scenario, which continues with the cluster in its current state. */
  handBackScenario: call(),
  /** Starts the scenario's next step, unless a step is in progress. */
  nextStep: call(),
  /** Closes the scenario and starts a cluster with the settings from before it was opened. */
  leaveScenario: call(),

  /** Predicts the outcome of leader crashes from the settings alone. Skips simulation while real nodes are measured. */
  predict: call(predictRequestSchema).answers<Prediction>(),
  /** Recommends a timeout range for built-in nodes with these settings. Fails if loss exceeds 50%. */
  recommend: call(recommendRequestSchema).answers<Recommendation>(),
  /** Tries changes other than the timeouts against that recommendation, and finds what splits the votes. */
  whatHelps: call(recommendRequestSchema).answers<WhatHelps>(),
  /** Predicts the current and the recommended range at other minimums. */
  tradeOff: call(recommendRequestSchema).answers<TradeOff>(),
  /** Returns the number of voters in a system's configuration, or null if it gives no reliable number. */
  configuredNodes: call(adviceRequestSchema.pick({ system: true, present: true }).required()).answers<
    number | null
  >(),
  /** Chooses ranges per node with which these nodes win elections. */
  prefer: call(preferRequestSchema).answers<ClusterSettings>(),
  /** Calculates the stability of a cluster's leader. It is brief enough to be called during a measurement. */
  stability: call(
    z.strictObject({ cluster: wantedClusterSchema, goals: goalsSchema.optional() }),
  ).answers<Stability>(),
  /** Simulates the first cell of a sweep, and stores nothing. */
  simulateCell: call(sweepSchema).answers<RunSummary>(),
  /** Predicts one row of the table of ranges. */
  forecast: call(forecastRequestSchema).answers<Forecast>(),
  /** Predicts the split-vote rate with jitter, where that differs notably. */
  rateCaveats: call(forecastRequestSchema).answers<RateCaveats>(),
  predictCurve: call(curveRequestSchema).answers<CurveLine>(),
  /** Runs the advisor in a worker thread, for a few seconds. A newer request cancels an older one, which fails. */
  advise: call(adviceRequestSchema).answers<Advice | SystemAdvice>(),
  /** Returns the figures of other timeouts around the advice for this request. It is cancelled like `advise`. */
  adviseTradeOff: call(adviceRequestSchema).answers<TradeOff>(),
  /** Cancels the pending advisor request, if any, which then fails. */
  stopAdvising: call(),

  /** Starts diagnosing this window's files in a worker thread, cancelling the window's previous diagnosis. */
  startDiagnosis: call(diagnosisRequestSchema).answers<ReadingStep<Diagnosis>>(),
  /** Sends the file chunk that the diagnosis last requested, and returns the next request or the result. */
  sendChunk: call(chunkSchema).answers<ReadingStep<Diagnosis>>(),
  /** Cancels this window's diagnosis and discards its result. A pending call fails. */
  closeDiagnosis: call(),
  exportDiagnosis: call().answers<FileOffer>(),
  /** Starts watching an etcd cluster, replacing this window's previous watch. Fails if no member can be read. */
  startWatch: call(watchRequestSchema),
  /** Returns the state of the etcd watch. Pass the number of entries that the window already has. */
  watchProgress: call(z.int().min(0)).answers<WatchProgress>(),
  /** Stops the etcd watch. Resolves when its summary is ready. */
  stopWatch: call(),

  ...STORAGE_CALLS,

  loadRun: call(runIdSchema).answers<RunData>(),
  /** Loads the trials of several runs or sweep cells as one pooled sample. */
  loadPool: call(poolSchema).answers<PooledTrials>(),
  /** Returns the loading progress of a run's trials, 0 to 1, or null if the run is not being loaded. */
  readSoFar: call(runIdSchema).answers<number | null>(),
  /** Compares a finished run with its prediction. Null if it is not comparable, such as a simulated or empty run. */
  agreement: call(runIdSchema).answers<RunAgreement | null>(),
  /** Returns the message-level timeline of one trial of a run or sweep cell. */
  traceTrial: call(traceRequestSchema).answers<TrialTrace>(),
  /** Returns the numbers of the trials on real nodes that have a timeline. Fast mode traces only a few clusters. */
  tracedTrials: call(trialsOfSchema).answers<readonly number[]>(),
  /** Returns the numbers of the first trials that have both a split vote and a timeline. */
  splitVoteTrials: call(trialsOfSchema).answers<readonly number[]>(),
  relabelRun: call(relabelSchema).answers<RunInfo>(),
  /** Imports each run of a full trials CSV. */
  importRun: call(importSchema).answers<RunInfo[]>(),
  /** Checks a trace that any Raft implementation has written (docs/traces.md). */
  checkTrace: call(traceFilesSchema).answers<TraceView>(),
  compareRuns: call(judgedComparisonSchema).answers<Comparison>(),
  exportRun: call(exportRequestSchema).answers<FileOffer>(),
  exportPool: call(z.strictObject({ parts: poolSchema, kind: poolExportKindSchema })).answers<FileOffer>(),
  exportComparison: call(judgedComparisonSchema).answers<FileOffer>(),
  /** Offers a file of this name, whose content this window then sends with `supplyExport`. */
  exportFromWindow: call(fileNameSchema).answers<FileOffer>(),
  supplyExport: call(z.strictObject({ path: offerPathSchema, content: windowContentSchema })),
  /** Returns an export's outcome as soon as there is one, or else its progress after a quarter of a second. */
  followExport: call(offerPathSchema).answers<ExportStatus>(),
  /** Stops an export, and removes the part that is written. */
  cancelExport: call(offerPathSchema),

  /**
   * Starts a sweep, whose progress is reported in frames. It is queued while another sweep or a measurement runs. A
   * sweep on real processes stops the live cluster, and starts an equivalent one afterwards.
   */
  startSweep: call(sweepSchema).answers<{ readonly sweepId: string }>(),
  /** Stops the running sweep, keeping its results so that it can be resumed. The next queued sweep starts. */
  stopSweep: call(),
  /** Queues a stopped or interrupted sweep to be resumed. */
  resumeSweep: call(sweepIdSchema),
  queueSweepFirst: call(sweepIdSchema),
  /** Removes a sweep from the queue. It stays in the list of sweeps and can be resumed. */
  unqueueSweep: call(sweepIdSchema),
  /**
   * Distributes future sweeps to the workers of a job queue (`redis://HOST`), or runs them locally if null. Returns the
   * same value as `sweepQueueAddress`.
   */
  shareSweeps: call(queueChoiceSchema.nullable()).answers<string | null>(),
  /** Returns the job queue's address without its password, or null if sweeps run locally. */
  sweepQueueAddress: call().answers<string | null>(),
  /** Lists the sweeps, newest first. */
  listSweeps: call().answers<readonly SweepInfo[]>(),
  loadSweep: call(sweepIdSchema).answers<SweepData>(),
  /** Like `loadSweep`, but much faster, because the cells have no predicted figures. */
  countSweep: call(sweepIdSchema).answers<SweepData>(),
  loadSweepCell: call(sweepCellRequestSchema).answers<RunData>(),
  /** Offers a sweep cell's trials for download, in the export formats of a run. */
  exportSweepCell: call(sweepCellRequestSchema.extend({ kind: exportKindSchema })).answers<FileOffer>(),
  exportSweep: call(sweepExportRequestSchema).answers<FileOffer>(),
  /** Names, tags, annotates or pins a sweep, even while it is running. */
  relabelSweep: call(relabelSweepSchema).answers<SweepInfo>(),

  /** Simulates one line of the Raft paper's Figure 16, in about a second per 1,000 trials. Nothing is saved. */
  reproduceFigure16: call(figure16RequestSchema).answers<ReproducedLine>(),
  /** Simulates one setting of the wide-area experiment in Ongaro's thesis. Nothing is saved. */
  reproduceThesisWan: call(thesisWanRequestSchema).answers<ThesisWanComparison>(),
  /** Starts measuring lines of the paper's Figure 16 on real nodes, which takes minutes. Each is saved as a run. */
  measureFigure16: call(measureFigure16RequestSchema),
  /** Returns the progress of the Figure 16 measurement, or null if none has been started. */
  figure16Measurement: call().answers<Figure16Measurement | null>(),
  /** Stops the Figure 16 measurement and keeps its finished trials. */
  stopMeasuringFigure16: call(),
} as const;

export type CallName = keyof typeof CALLS;
export type Given = { [Name in CallName]: (typeof CALLS)[Name] extends Call<infer T, unknown> ? T : never };
type Answers = { [Name in CallName]: (typeof CALLS)[Name] extends Call<unknown, infer T> ? T : never };

export type LabApi = { [Name in CallName]: (...given: Given[Name]) => Promise<Answers[Name]> };

const isCall = (name: string): name is CallName => Object.hasOwn(CALLS, name);

export function labThrough(
  ask: <Name extends CallName>(name: Name, given: Given[Name]) => Promise<Answers[Name]>,
): LabApi {
  const calls = Object.keys(CALLS)
    .filter(isCall)
    .map((name) => [name, (...given: Given[typeof name]) => ask(name, given)] as const);
  return Object.fromEntries(calls) as LabApi;
}
