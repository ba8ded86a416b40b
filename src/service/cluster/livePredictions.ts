import { runningCluster, type RunningCluster } from '../../lab/predict/machineModel';
import { LabError } from '../../shared/basics/errors';
import { thin } from '../../shared/basics/histogram';
import type { LabApi } from '../../shared/contract/calls';
import { DEFAULT_CONDITIONS } from '../../shared/experiment/conditions';
import type { Prediction, PredictRequest } from '../../shared/predict/prediction';
import type { LiveCluster } from './liveCluster';

export type LivePredictions = Pick<
  LabApi,
  'predict' | 'recommend' | 'prefer' | 'forecast' | 'rateCaveats' | 'predictCurve'
>;

/** The window only draws the simulated downtimes, for which this many quantiles suffice. */
const MOST_DOWNTIMES = 2000;

interface Simulations {
  predict(request: PredictRequest, running: RunningCluster | null): Promise<Prediction>;
  readonly features: Omit<LivePredictions, 'predict'>;
}

/**
 * Returns the prediction calls of the Live screen, guarded so that they simulate nothing during a measurement. A window
 * may still call them then, because it learns of a measurement only with its next frame.
 */
export function livePredictions(
  backend: Simulations,
  live: { readonly cluster: LiveCluster | null },
  jobs: { readonly isMeasuring: boolean },
): LivePredictions {
  function runningFor({ system, faults = DEFAULT_CONDITIONS }: PredictRequest): RunningCluster | null {
    const { cluster } = live;
    // Use the live cluster's measured delays only for a prediction about the same system.
    if (cluster === null || cluster.system !== system) return null;
    return { ...runningCluster(cluster.settings, cluster.machine, faults), separatesMachine: true };
  }

  async function unlessMeasuring<T>(simulate: () => Promise<T>): Promise<T> {
    if (jobs.isMeasuring) throw new LabError('busy', 'Nothing is simulated during a measurement.');
    return await simulate();
  }

  return {
    async predict(request) {
      const elections = jobs.isMeasuring ? 0 : request.elections;
      const { simulated, ...calculated } = await backend.predict(
        { ...request, elections },
        runningFor(request),
      );
      return {
        ...calculated,
        simulated: simulated && { ...simulated, downtimesMs: thin(simulated.downtimesMs, MOST_DOWNTIMES) },
      };
    },
    recommend: (request) => unlessMeasuring(() => backend.features.recommend(request)),
    prefer: (request) => unlessMeasuring(() => backend.features.prefer(request)),
    forecast: (request) => unlessMeasuring(() => backend.features.forecast(request)),
    rateCaveats: (request) => unlessMeasuring(() => backend.features.rateCaveats(request)),
    predictCurve: (request) => unlessMeasuring(() => backend.features.predictCurve(request)),
  };
}
