import type { RunningCluster } from '../../lab/predict/machineModel';
import type { Prediction, PredictRequest } from '../../shared/predict/prediction';

/** Enough for a tuning curve and some ranges on it. */
const KEPT = 100;

/**
 * Predictions for the window. They leave the machine out, so a simulation stays valid. A window that opens during a
 * measurement, when nothing may be simulated, gets the first simulation of the same settings.
 */
export class LivePredictions {
  readonly #first = new Map<string, Prediction['simulated']>();

  constructor(
    private readonly predict: (
      request: PredictRequest,
      running: RunningCluster | null,
    ) => Promise<Prediction>,
  ) {}

  async of(
    request: PredictRequest,
    running: RunningCluster | null,
    isMeasuring: boolean,
  ): Promise<Prediction> {
    const elections = isMeasuring ? 0 : request.elections;
    const prediction = await this.predict(
      { ...request, elections },
      running && { ...running, separatesMachine: true },
    );
    if (request.seed !== 1) return prediction;
    const key = JSON.stringify([request.settings, request.system, running?.conditions?.down ?? []]);
    if (elections === 0) return { ...prediction, simulated: this.#first.get(key) ?? null };
    this.#first.delete(key);
    this.#first.set(key, prediction.simulated);
    for (const old of [...this.#first.keys()].slice(0, -KEPT)) this.#first.delete(old);
    return prediction;
  }
}
