import type { PredictRequest, Prediction, SimulatedSettings } from '../../shared/predict/prediction';
import { medianOf } from '../../shared/delays/delayTail';
import type { Conditions } from '../../shared/experiment/conditions';
import { IDEAL, type Environment } from '../../shared/experiment/environment';
import { LabError } from '../../shared/basics/errors';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { serverIds } from '../../shared/basics/ids';
import { assumedWrite } from '../../shared/experiment/chargedWrites';
import { requireEnoughNodes } from '../trial/requireQuorum';
import { expectedSpurious } from './expectedSpurious';
import {
  addedDelayMs,
  machineAssumptions,
  machineModel,
  timedCluster,
  type RunningCluster,
} from './machineModel';
import { predictSystem } from './predictSystem';
import { isOutOfTime, whyTooFew } from './timeBudget';
import { loadedLeaderCrashes, loadOnlyResetsTimers } from '../simulation/loadedLeaderCrash';
import { simulateTrials } from '../simulation/simulateTrials';
import { electionModel, floorDowntimeMs, meanDowntimeMs, theoryAssumptions } from '../statistics/theory';
import { splitProbability } from '../../shared/cluster/splitProbability';
import { SummaryBuilder } from '../trial/summary';
import { labElections } from '../../shared/systems/elections';
import { plainLoad } from '../../shared/cluster/load';

/** Default time budget for simulation, ms. Short enough for the UI to keep up with a dragged slider. */
const BUDGET_MS = 110;
/**
 * Maximum simulated client load, commands per second. Commands reset the followers' timers as heartbeats do. A higher
 * load changes downtime by less than 5 ms and is slow to simulate.
 */
const MOST_LOAD = 200;
const NO_THEORY: Prediction['theory'] = { splitProbability: null, meanDowntimeMs: null, floorMs: null };
/** Time limit of a simulated election, in maximum election timeouts. A longer election counts as capped. */
const LONGEST_IN_TIMEOUTS = 40;
/**
 * A simulation stops once this many elections, and at least half of all, are capped. Continuing would take minutes and
 * yield no further quantile.
 */
const MOST_CAPPED = 500;

/**
 * Predicts the outcome of leader crashes with these settings: formulas, simulated elections and spurious elections.
 * Simulates as many elections as `budgetMs` allows. If that is too few, it overruns the budget and eventually returns
 * no simulated result. The budget affects only the number of elections. Results of different seeds can be pooled.
 *
 * @param running the cluster whose machine delays are used, or null for an ideal machine
 */
export function computePrediction(
  request: PredictRequest & SimulatedSettings,
  running: RunningCluster | null,
  budgetMs = BUDGET_MS,
): Prediction {
  const { settings, system, elections, timerNoise, candidateTimeout, leader } = request;
  const persist =
    request.persist ?? (running?.separatesMachine === true ? assumedWrite(settings) : undefined);
  if (system !== undefined) return predictSystem(system, request, running, budgetMs);
  const machine = machineModel(settings, timedCluster(running));
  // The running cluster's absent nodes apply only if it has the predicted number of nodes.
  const { absent = 0, conditions, leftOut = [] } = running?.settings.nodes === settings.nodes ? running : {};
  const model = electionModel(settings, {
    ownLatencyMs: medianOf(machine.ownLatency),
    reactionMs: medianOf(machine.reaction),
    absent,
  });
  const assumptions = [
    ...(absent === 0 ? [] : [`${Math.max(0, model.alive)} of ${settings.nodes} servers left to vote`]),
    ...(leftOut.length === 0 ? [] : [`identical servers and links, although ${leftOut.join(' and ')}`]),
    ...theoryAssumptions(settings),
    ...(timerNoise ? ['punctual timers'] : []),
    ...(candidateTimeout ? ['the same range for candidates as for followers'] : []),
    ...machineAssumptions(settings, timedCluster(running)),
  ];
  const theory = {
    splitProbability: splitProbability(model),
    meanDowntimeMs: meanDowntimeMs(model),
    floorMs: floorDowntimeMs(model),
  };
  const calculated = {
    theory,
    spurious: expectedSpurious(settings, running, labElections(settings), timerNoise),
    ...(running?.separatesMachine === true && { addedDelayMs: addedDelayMs(settings, running) }),
  };
  if (elections === 0) return { ...calculated, assumptions, simulated: null };
  try {
    const { lossBursts, extraEntries } = running?.environment ?? IDEAL;
    const environment: Environment = {
      ...IDEAL,
      ...machine,
      lossBursts,
      extraEntries,
      ...(persist && { persist }),
      ...(timerNoise && { timerNoise }),
    };
    if (absent > 0) requireEnoughNodes('leader-crash', settings.nodes, settings.nodes - absent);
    const down = serverIds(settings.nodes).slice(settings.nodes - absent);
    const experiment = experimentOf(request, environment, {
      ...(conditions ?? { down, leader }),
      candidateTimeout: candidateTimeout ?? null,
    });
    const simulated = simulate(experiment, budgetMs);
    const tooFew = whyTooFew(simulated.summary.trials, elections);
    if (tooFew === null) return { ...calculated, assumptions, simulated };
    // The formulas ignore message loss. They help explain a simulation, but would mislead on their own.
    const alone = settings.loss > 0 ? NO_THEORY : theory;
    return { ...calculated, theory: alone, assumptions: [...assumptions, tooFew], simulated: null };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // Settings that cannot be simulated are outside the formulas' range too.
    return {
      ...calculated,
      theory: NO_THEORY,
      assumptions: [...assumptions, error.message],
      simulated: null,
    };
  }
}

function experimentOf(
  { settings, elections, seed }: PredictRequest,
  environment: Environment,
  conditions: Pick<Conditions, 'down' | 'leader' | 'candidateTimeout'>,
): Experiment {
  const load = plainLoad(settings);
  // With leases, followers ignore candidates for as long as with CheckQuorum.
  const cluster = { ...settings, checkQuorum: settings.checkQuorum || settings.leaseReads === true };
  return experimentSchema.parse({
    engine: 'simulation',
    cluster: { ...cluster, ...load, clientLoadPerSecond: Math.min(MOST_LOAD, load.clientLoadPerSecond) },
    environment,
    conditions,
    trials: elections,
    seed,
    trialCapMs: Math.max(1000, LONGEST_IN_TIMEOUTS * settings.electionTimeoutMaxMs),
  });
}

function simulate(experiment: Experiment, budgetMs: number): NonNullable<Prediction['simulated']> {
  // Sampling the initial leaders happens here, before the clock starts, so it does not use up the time budget.
  const trials = loadOnlyResetsTimers(experiment)
    ? loadedLeaderCrashes(experiment)
    : simulateTrials({ experiment });
  const startedMs = performance.now();
  const builder = new SummaryBuilder();
  const downtimesMs: number[] = [];
  let elections = 0;
  for (const { trial } of trials) {
    builder.add(trial);
    elections += 1;
    if (trial.downtimeMs !== null) downtimesMs.push(trial.downtimeMs);
    const capped = elections - downtimesMs.length;
    if (capped >= Math.max(MOST_CAPPED, elections / 2) || isOutOfTime(startedMs, budgetMs, elections)) break;
  }
  return {
    summary: builder.summary(null),
    downtimesMs: downtimesMs.sort((a, b) => a - b),
    tookMs: performance.now() - startedMs,
  };
}
