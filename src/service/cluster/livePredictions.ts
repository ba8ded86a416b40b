import type { RunningCluster } from '../../lab/predict/machineModel';
import { LabError } from '../../shared/basics/errors';
import { thin } from '../../shared/basics/histogram';
import type { LabApi } from '../../shared/contract/calls';
import { describeCluster } from '../../shared/predict/description';
import type { Prediction, PredictQuestion } from '../../shared/predict/prediction';
import type { LiveCluster } from './liveCluster';

export type LivePredictions = Pick<
  LabApi,
  | 'predict'
  | 'recommend'
  | 'whatHelps'
  | 'tradeOff'
  | 'prefer'
  | 'simulateCell'
  | 'forecast'
  | 'rateCaveats'
  | 'predictCurve'
>;

/** The window only draws the simulated downtimes, for which this many quantiles suffice. */
const MOST_DOWNTIMES = 2000;

interface Simulations {
  predict(question: PredictQuestion, running: RunningCluster | null): Promise<Prediction>;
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
  async function unlessMeasuring<T>(simulate: () => Promise<T>): Promise<T> {
    if (jobs.isMeasuring) throw new LabError('busy', 'Nothing is simulated during a measurement.');
    return await simulate();
  }

  return {
    async predict({ settings, system, faults, elections, seed }) {
      const { cluster } = live;
      // The live cluster's measured delays apply only to the same system, and its faults only to as many nodes.
      const running =
        cluster === null || cluster.system !== system
          ? null
          : { settings: cluster.settings, measured: cluster.machine, separatesMachine: true };
      const own = running?.settings.nodes === settings.nodes ? faults : {};
      const { simulated, ...calculated } = await backend.predict(
        {
          cluster: describeCluster({ ...settings, ...own, system }),
          elections: jobs.isMeasuring ? 0 : elections,
          seed,
        },
        running,
      );
      return {
        ...calculated,
        simulated: simulated && { ...simulated, downtimesMs: thin(simulated.downtimesMs, MOST_DOWNTIMES) },
      };
    },
    recommend: (request) => unlessMeasuring(() => backend.features.recommend(request)),
    whatHelps: (request) => unlessMeasuring(() => backend.features.whatHelps(request)),
    tradeOff: (request) => unlessMeasuring(() => backend.features.tradeOff(request)),
    prefer: (request) => unlessMeasuring(() => backend.features.prefer(request)),
    simulateCell: (sweep) => unlessMeasuring(() => backend.features.simulateCell(sweep)),
    forecast: (request) => unlessMeasuring(() => backend.features.forecast(request)),
    rateCaveats: (request) => unlessMeasuring(() => backend.features.rateCaveats(request)),
    predictCurve: (request) => unlessMeasuring(() => backend.features.predictCurve(request)),
  };
}
