import type {
  PredictRequest,
  Prediction,
  SimulatedCrashes,
  SimulatedSettings,
} from '../../shared/predict/prediction';
import { medianOf } from '../../shared/delays/delayTail';
import { IDEAL } from '../../shared/experiment/environment';
import { LabError } from '../../shared/basics/errors';
import { hasNodeTimeouts } from '../../shared/cluster/nodeTimeouts';
import { timeoutsOf } from '../../shared/predict/advice';
import { clusterEnvironment } from '../../shared/predict/adviceInputs';
import { requireEnoughNodes } from '../trial/requireQuorum';
import { coreCrashes } from './coreCrashes';
import { crashExperiment } from './crashExperiment';
import { expectedSpurious } from './expectedSpurious';
import {
  addedDelayMs,
  conditionsIn,
  downIn,
  machineAssumptions,
  machineModel,
  timedCluster,
  type RunningCluster,
} from './machineModel';
import { failoverEnvironment, predictedCrashes, stabilityRulesIn, timingIn } from './predictedCrashes';
import { predictSystem } from './predictSystem';
import { whyTooFew } from './sampleSize';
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
  request: PredictRequest & SimulatedSettings,
  running: RunningCluster | null,
  budgetEvents?: number,
): Prediction {
  const { settings, system, elections, timerNoise, timerQuantumMs, candidateTimeout } = request;
  if (system !== undefined) return predictSystem(system, request, running, budgetEvents);
  const machine = machineModel(settings, timedCluster(running));
  const { conditions, leftOut = [] } = conditionsIn(running, settings.nodes);
  const down = request.down ?? downIn(running, settings.nodes);
  const model = electionModel(settings, {
    ownLatencyMs: medianOf(machine.ownLatency),
    reactionMs: medianOf(machine.reaction),
    absent: down.length,
  });
  const assumptions = [
    ...(down.length === 0 ? [] : [`${Math.max(0, model.alive)} of ${settings.nodes} servers left to vote`]),
    ...(leftOut.length === 0 ? [] : [`identical servers and links, although ${leftOut.join(' and ')}`]),
    ...(hasNodeTimeouts(settings) ? [ONE_RANGE] : theoryAssumptions(settings)),
    ...(timerNoise || timerQuantumMs ? ['punctual timers'] : []),
    ...(candidateTimeout ? ['the same range for candidates as for followers'] : []),
    ...machineAssumptions(settings, timedCluster(running)),
  ];
  const theory = hasNodeTimeouts(settings)
    ? NO_THEORY
    : {
        splitProbability: splitProbability(model),
        meanDowntimeMs: meanDowntimeMs(model),
        floorMs: floorDowntimeMs(model),
      };
  const rules = stabilityRulesIn(timeoutsOf(settings), clusterEnvironment(settings, request));
  const calculated = {
    theory,
    spurious: expectedSpurious(settings, running, rules, request),
    ...(running?.separatesMachine === true && { addedDelayMs: addedDelayMs(settings, running) }),
  };
  if (elections === 0) return { ...calculated, assumptions, simulated: null };
  const unsimulated = (why: string): Prediction => ({
    ...calculated,
    // The formulas ignore message loss. They help explain a simulation, but would mislead on their own.
    theory: settings.loss > 0 ? NO_THEORY : theory,
    assumptions: [...assumptions, why],
    simulated: null,
  });
  try {
    if (down.length > 0) requireEnoughNodes('leader-crash', settings.nodes, settings.nodes - down.length);
    const leader = request.leader ?? conditions?.leader;
    const simulated = simulate({ ...request, down, leader }, timedCluster(running), budgetEvents);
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

/** @param timed a cluster whose measured delays and environment are included, which only the Raft core simulates */
function simulate(
  request: PredictRequest & SimulatedSettings,
  timed: RunningCluster | null,
  budgetEvents: number | undefined,
): SimulatedCrashes {
  const { settings, elections, seed } = request;
  const [timeouts, environment] = [timeoutsOf(settings), clusterEnvironment(settings, request)];
  const size = { elections, seed, budgetEvents };
  if (timed === null) return predictedCrashes(timeouts, environment, size);
  const { lossBursts, extraEntries } = timed.environment ?? IDEAL;
  const ideal = crashExperiment(timingIn(timeouts, environment), failoverEnvironment(environment), {
    trials: elections,
    seed,
  });
  const onMachine = { ...ideal.environment, ...machineModel(settings, timed), lossBursts, extraEntries };
  return coreCrashes({ ...ideal, environment: onMachine }, size);
}
