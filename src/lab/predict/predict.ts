import type { Recommendation } from '../../shared/predict/advice';
import type { PredictRequest, Prediction } from '../../shared/predict/prediction';
import type { CurveLines, CurveRequest } from '../../shared/predict/curve';
import { predictCurve } from './predictCurve';
import type { RunningCluster } from './machineModel';
import { computePrediction } from './computePrediction';
import { recommendRange, type RangeQuestion } from './recommendRange';
import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';

/** The calls of worker.ts for predictions. */
export interface PredictCalls {
  predict: typeof computePrediction;
  recommend: typeof recommendRange;
  curve: typeof predictCurve;
}

const entry = builtWorkerEntry();
const thread = entry === null ? null : new WorkerThread<PredictCalls>(entry);

/**
 * Predicts leader crashes with these settings: in a thread where the lab is built, in this one where it runs from
 * source.
 *
 * @param running the live cluster, for its machine's delays; null for none
 * @param budgetMs see `computePrediction`
 */
export async function predict(
  request: PredictRequest,
  running: RunningCluster | null,
  budgetMs?: number,
): Promise<Prediction> {
  return thread === null
    ? computePrediction(request, running, budgetMs)
    : thread.ask((calls) => calls.predict(request, running, budgetMs));
}

/** `recommendRange` in the thread of `predict`, so that the two never take more than one processor. */
export async function recommend(question: RangeQuestion): Promise<Recommendation> {
  return thread === null ? recommendRange(question) : thread.ask((calls) => calls.recommend(question));
}

/** `predictCurve` in the same thread, which remembers the samples of the recommendation. */
export async function curve(request: CurveRequest): Promise<CurveLines> {
  return thread === null ? predictCurve(request) : thread.ask((calls) => calls.curve(request));
}
