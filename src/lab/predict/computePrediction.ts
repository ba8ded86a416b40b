import type { Prediction, PredictQuestion, SimulatedCrashes } from '../../shared/predict/prediction';
import type { ClusterDescription } from '../../shared/predict/description';
import { medianOf } from '../../shared/delays/delayTail';
import { isNone } from '../../shared/delays/distribution';
import { LabError } from '../../shared/basics/errors';
import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { unequalParts } from '../../shared/predict/unpredicted';
import { NO_DEADLINE } from '../../shared/predict/unstatedTraits';
import { requireEnoughNodes } from '../trial/requireQuorum';
import { coreCrashSteps } from './failovers/coreCrashes';
import { crashExperiment } from './failovers/crashExperiment';
import { expectedSpurious } from './expectedSpurious';
import {
  addedDelayMs,
  machineAssumptions,
  machineModel,
  timedCluster,
  type RunningCluster,
} from './machineModel';
import { predictedCrashes } from './shownFigures';
import { predictSystem } from './predictSystem';
import { atOnce, inTurns, type Steps } from './steps';
import { whyTooFew, type SampleSize } from './failovers/sampleSize';
import { electionModel, floorDowntimeMs, meanDowntimeMs, theoryAssumptions } from '../statistics/theory';
import { splitProbability } from '../../shared/cluster/splitProbability';

const ONE_RANGE = 'ranges per node, to which the formulas do not apply';
const NO_THEORY: Prediction['theory'] = { splitProbability: null, meanDowntimeMs: null, floorMs: null };

/**
 * Predicts the outcome of leader crashes with these settings: formulas, simulated elections and spurious elections. If
 * `budgetEvents` allows too few elections, the simulation overruns it and eventually gives no result.
 *
 * @param running the cluster whose machine delays are used, or null for an ideal machine
 * @param budgetEvents see `SampleSize`
 */
export function computePrediction(
  question: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
): Prediction {
  return atOnce(predictionSteps(question, running, budgetEvents));
}

/** Like `computePrediction`, but the seconds that a machine's delays take on the Raft core hold up no other answer. */
export function computePredictionInTurns(
  ...inputs: Parameters<typeof computePrediction>
): Promise<Prediction> {
  return inTurns(predictionSteps(...inputs));
}

function* predictionSteps(
  question: PredictQuestion,
  running: RunningCluster | null,
  budgetEvents?: number,
): Steps<Prediction> {
  const { cluster, elections, seed } = question;
  const { system, down, timerNoise, timerQuantumMs, candidateTimeout } = cluster;
  if (system !== undefined) return predictSystem(system, question, running, budgetEvents);
  const timed = timedCluster(running);
  const machine = machineModel(cluster, timed);
  const leftOut = unequalParts(cluster);
  const model = electionModel(cluster, {
    ownLatencyMs: medianOf(machine.ownLatency),
    reactionMs: medianOf(machine.reaction),
    absent: down.length,
  });
  const assumptions = [
    ...(down.length === 0 ? [] : [`${Math.max(0, model.alive)} of ${cluster.nodes} servers left to vote`]),
    ...(leftOut.length === 0 ? [] : [`identical servers and links, although ${leftOut.join(' and ')}`]),
    ...(hasNodeTimeouts(cluster) ? [ONE_RANGE] : theoryAssumptions(cluster)),
    ...(!isNone(timerNoise) || timerQuantumMs > 0 ? ['punctual timers'] : []),
    ...(candidateTimeout ? ['the same range for candidates as for followers'] : []),
    ...machineAssumptions(cluster, timed),
  ];
  const theory = hasNodeTimeouts(cluster)
    ? NO_THEORY
    : {
        splitProbability: splitProbability(model),
        meanDowntimeMs: meanDowntimeMs(model),
        floorMs: floorDowntimeMs(model),
      };
  const { rate, basis } = expectedSpurious(cluster, running);
  const calculated = {
    theory,
    spurious: { rate, basis: rate === null ? basis : [...basis, NO_DEADLINE] },
    ...(running?.separatesMachine === true && { addedDelayMs: addedDelayMs(cluster, running) }),
  };
  if (elections === 0) return { ...calculated, assumptions, simulated: null };
  const unsimulated = (why: string): Prediction => ({
    ...calculated,
    // The formulas ignore message loss. They help explain a simulation, but would mislead on their own.
    theory: cluster.loss > 0 ? NO_THEORY : theory,
    assumptions: [...assumptions, why],
    simulated: null,
  });
  try {
    if (down.length > 0) requireEnoughNodes('leader-crash', cluster.nodes, cluster.nodes - down.length);
    const simulated = yield* simulate({ ...cluster, slowDisks: [], links: [] }, timed, {
      elections,
      seed,
      budgetEvents,
    });
    const tooFew = whyTooFew(simulated.summary.trials, elections);
    return tooFew === null ? { ...calculated, assumptions, simulated } : unsimulated(tooFew);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    if (error.code === 'unsupported') return unsimulated('no simulation (each crash is too costly)');
    // Settings that cannot be simulated are outside the formulas' range too.
    return {
      ...calculated,
      theory: NO_THEORY,
      assumptions: [...assumptions, error.message],
      whyNoLeader: error.message,
      simulated: null,
    };
  }
}

/** @param timed a cluster whose measured delays are included, which only the Raft core simulates */
function* simulate(
  cluster: ClusterDescription,
  timed: RunningCluster | null,
  size: SampleSize,
): Steps<SimulatedCrashes> {
  if (timed === null) return predictedCrashes(cluster, size);
  const ideal = crashExperiment(cluster, { trials: size.elections, seed: size.seed });
  return yield* coreCrashSteps(
    { ...ideal, environment: { ...ideal.environment, ...machineModel(cluster, timed) } },
    size,
  );
}
