import type { Recommendation } from '../../../shared/predict/advice';
import type { EveryField } from '../../../shared/predict/description';
import { improvementsAsJson } from '../../../shared/predict/improvement';
import type { CoreOnly } from '../../../shared/predict/unpredicted';
import { winnersOf } from '../../../shared/results/wins';
import { isNone } from '../../../shared/delays/distribution';
import type { Prediction } from '../../../shared/predict/prediction';
import type { MachineSettings } from '../../../shared/cluster/machineSettings';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { rateAsJson, summaryAsJson, winnersAsJson } from '../../../terminal/io/runSummary';
import type { RangeAnswer } from '../computeAdvice';
import { askedCluster, type Asked } from './printedPrediction';

type WithoutFlag = CoreOnly | 'synchronisedHeartbeat';

/** Formats a prediction as JSON. The `simulated` part has the same keys as the summary of a measurement. */
export function predictionAsJson(
  { theory, assumptions, simulated, spurious }: Prediction,
  asked: Asked,
  answer: (RangeAnswer & Recommendation) | null,
): string {
  const { cluster, settings, system, seed, typed, caveats } = asked;
  const { persist, timerNoise, timerQuantumMs, timerPhase, down } = cluster;
  const inputs = {
    system,
    cluster: settings,
    persist: typed.has('persist') || !isNone(persist) ? persist : undefined,
    timerNoise: typed.has('timerNoise') ? timerNoise : undefined,
    candidateTimeout: cluster.candidateTimeout ?? undefined,
    leader: cluster.leader,
    down: down.length > 0 ? down : undefined,
    timerQuantumMs: timerQuantumMs > 0 ? timerQuantumMs : undefined,
    timerPhase: typed.has('timerPhase') ? timerPhase : undefined,
    stalls: cluster.assumed.stalls ? undefined : cluster.stalls,
    writesPerSecond: typed.has('writeRate') ? cluster.writesPerSecond : undefined,
  } satisfies { cluster: unknown } & EveryField<
    Exclude<keyof ClusterSettings, keyof MachineSettings> | WithoutFlag
  >;
  const result = {
    ...inputs,
    theory: { ...theory, assumptions },
    simulated: simulated && {
      seed,
      ...summaryAsJson(simulated.summary),
      ...winnersAsJson(winnersOf(askedCluster(asked), simulated.summary)),
      capped: simulated.summary.capped,
      lostTermRate: simulated.lostTermRate && rateAsJson(simulated.lostTermRate),
    },
    ...caveats,
    spurious: spurious.rate && { ...spurious.rate, basis: spurious.basis },
    ...(answer === null ? { recommendation: null, improvements: [] } : recommendationKeys(answer)),
  };
  return JSON.stringify(result, null, 2);
}

function recommendationKeys(answer: RangeAnswer & Recommendation) {
  const { request, verified, improvements, timing: _timing, binds: _binds, ...recommendation } = answer;
  const { goal, statedGoals = [] } = request;
  return {
    recommendation: { ...recommendation, tradeParts: undefined },
    improvements: improvementsAsJson(improvements, answer.recommended),
    ...(statedGoals.length > 0 && { goal, statedGoals, verified }),
  };
}
