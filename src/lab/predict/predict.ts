import type { Recommendation } from '../../shared/predict/advice';
import type { RangeQuestion } from '../../shared/predict/adviceInputs';
import type { Prediction, PredictQuestion, PreferRequest } from '../../shared/predict/prediction';
import type { CurveLine, CurveRequest } from '../../shared/predict/curve';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { Experiment } from '../../shared/experiment/experiment';
import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import type { ClusterDescription } from '../../shared/predict/description';
import type { Forecast } from '../../shared/predict/forecast';
import type { WhatHelps } from '../../shared/predict/improvement';
import type { RunCaveats } from '../../shared/predict/rateCaveats';
import type { Risks, Stability } from '../../shared/predict/stability';
import type { CancelFlag } from './cancellation';
import { cellPrediction, forecastFor, runCaveatsIn, risksFor, type CellPrediction } from './forecast';
import { whatHelps } from './choice/improvements';
import { predictCurve } from './choice/predictCurve';
import type { RunningCluster } from './machineModel';
import { computePrediction } from './computePrediction';
import { settingsPreferring } from './choice/preferLeaders';
import { recommendRange } from './choice/recommendRange';
import { stabilityOf } from './choice/stability';
import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';

export interface PredictCalls {
  predict(
    question: PredictQuestion,
    running: RunningCluster | null,
    budgetEvents?: number,
    flag?: CancelFlag,
  ): Prediction;
  recommend(question: RangeQuestion, flag?: CancelFlag): Recommendation;
  whatHelps(question: RangeQuestion, flag?: CancelFlag): WhatHelps;
  prefer(request: PreferRequest, flag?: CancelFlag): ClusterSettings;
  forecast(cluster: ClusterDescription, flag?: CancelFlag): Forecast;
  risks(cluster: ClusterDescription, kind: ExperimentKind, flag?: CancelFlag): Risks;
  stability: typeof stabilityOf;
  cellPrediction: typeof cellPrediction;
  caveats(experiment: Experiment, flag?: CancelFlag): RunCaveats;
  curve(request: CurveRequest, flag?: CancelFlag): Promise<CurveLine>;
}

const entry = builtWorkerEntry();
const thread = entry === null ? null : new WorkerThread<PredictCalls>(entry);
/** Runs the brief predictions, which must neither wait for the searches on `thread` nor be cancelled with them. */
const briefThread = entry === null ? null : new WorkerThread<PredictCalls>(entry);

/**
 * Predicts leader crashes with these settings. Runs in a worker thread in a build, and in the current thread when run
 * from source.
 *
 * @param running the live cluster, for its machine's delays, or null if there is none
 * @param budgetEvents limit on the work of the simulation; see `computePrediction`
 */
export async function predict(
  question: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
  flag?: CancelFlag,
): Promise<Prediction> {
  return thread === null
    ? computePrediction(question, running, budgetEvents)
    : thread.ask((calls) => calls.predict(question, running, budgetEvents, flag));
}

/** Runs `recommendRange` in the same thread as `predict`, so that together they use at most one processor. */
export async function recommend(question: RangeQuestion, flag?: CancelFlag): Promise<Recommendation> {
  return thread === null ? recommendRange(question) : thread.ask((calls) => calls.recommend(question, flag));
}

/** Runs `whatHelps` in the same thread as `recommend`, so that it reuses that thread's cached samples. */
export async function helps(question: RangeQuestion, flag?: CancelFlag): Promise<WhatHelps> {
  return thread === null ? whatHelps(question) : thread.ask((calls) => calls.whatHelps(question, flag));
}

/** Runs `settingsPreferring` in the same thread as `predict`. */
export async function prefer(request: PreferRequest, flag?: CancelFlag): Promise<ClusterSettings> {
  return thread === null
    ? settingsPreferring(request.settings, request.nodes)
    : thread.ask((calls) => calls.prefer(request, flag));
}

/** Runs `forecastFor` in the same thread as `recommend`, so that it reuses that thread's cached samples. */
export async function forecast(cluster: ClusterDescription, flag?: CancelFlag): Promise<Forecast> {
  return thread === null ? forecastFor(cluster) : thread.ask((calls) => calls.forecast(cluster, flag));
}

/** Runs `risksFor` in the same thread as `forecast`, so that it reuses that thread's cached samples. */
export async function risks(
  cluster: ClusterDescription,
  kind: ExperimentKind,
  flag?: CancelFlag,
): Promise<Risks> {
  return thread === null ? risksFor(cluster, kind) : thread.ask((calls) => calls.risks(cluster, kind, flag));
}

/** Runs `runCaveatsIn` in the same thread as `forecast`, so that it reuses that thread's cached samples. */
export async function caveats(experiment: Experiment, flag?: CancelFlag): Promise<RunCaveats> {
  return thread === null ? runCaveatsIn(experiment) : thread.ask((calls) => calls.caveats(experiment, flag));
}

/** Runs `predictCurve` in the same thread as `recommend`, so that it reuses that thread's cached samples. */
export async function curve(request: CurveRequest, flag?: CancelFlag): Promise<CurveLine> {
  return thread === null ? predictCurve(request) : thread.ask((calls) => calls.curve(request, flag));
}

/** Runs `stabilityOf`, which simulates a narrow range, in the thread for brief predictions. */
export async function stability(cluster: ClusterDescription): Promise<Stability> {
  return briefThread === null ? stabilityOf(cluster) : briefThread.ask((calls) => calls.stability(cluster));
}

/** Runs `cellPrediction` in the thread for brief predictions. */
export async function predictCell(experiment: Experiment, rivals: number | null): Promise<CellPrediction> {
  return briefThread === null
    ? cellPrediction(experiment, rivals)
    : briefThread.ask((calls) => calls.cellPrediction(experiment, rivals));
}
