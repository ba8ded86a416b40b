import { runningCluster, type RunningCluster } from '../../lab/predict/machineModel';
import { LabError } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import { DEFAULT_CONDITIONS } from '../../shared/experiment/conditions';
import type { Prediction, PredictRequest } from '../../shared/predict/prediction';
import type { LiveCluster } from './liveCluster';

export type LivePredictions = Pick<LabApi, 'predict' | 'recommend' | 'predictCurve'>;

interface Simulations {
  predict(request: PredictRequest, running: RunningCluster | null): Promise<Prediction>;
  readonly features: Omit<LivePredictions, 'predict'>;
}

/**
 * The predictions for Live, which simulate nothing during a measurement. A window learns of a measurement only with its next
 * frame, and may ask until then.
 */
export function livePredictions(
  backend: Simulations,
  live: { readonly cluster: LiveCluster | null },
  jobs: { readonly isMeasuring: boolean },
): LivePredictions {
  function runningFor({ system, faults = DEFAULT_CONDITIONS }: PredictRequest): RunningCluster | null {
    const { cluster } = live;
    // The delays of one system's members say nothing about another's.
    if (cluster === null || cluster.system !== system) return null;
    return { ...runningCluster(cluster.settings, cluster.machine, faults), separatesMachine: true };
  }

  async function unlessMeasuring<T>(simulate: () => Promise<T>): Promise<T> {
    if (jobs.isMeasuring) throw new LabError('busy', 'Nothing is simulated during a measurement.');
    return await simulate();
  }

  return {
    predict: (request) =>
      backend.predict(
        { ...request, elections: jobs.isMeasuring ? 0 : request.elections },
        runningFor(request),
      ),
    recommend: (request) => unlessMeasuring(() => backend.features.recommend(request)),
    predictCurve: (request) => unlessMeasuring(() => backend.features.predictCurve(request)),
  };
}
