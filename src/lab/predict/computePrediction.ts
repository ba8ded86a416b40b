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

/** Simulation stops after this time, ms, so that the window follows a slider. */
const BUDGET_MS = 110;
/**
 * The greatest client load that is simulated. Commands reset the followers' timers as heartbeats do. More of them
 * change a downtime by less than 5 ms and take long to simulate.
 */
const MOST_LOAD = 200;
const NO_THEORY: Prediction['theory'] = { splitProbability: null, meanDowntimeMs: null, floorMs: null };
/** A simulated election is given up after this many timeouts, and counts as capped. */
const LONGEST_IN_TIMEOUTS = 40;
/** A simulation ends once this many elections, and half of all, are capped: more would take minutes and add no quantile. */
const MOST_CAPPED = 500;

/**
 * What to expect of leader crashes with these settings: theory, simulated elections, and spurious elections. It
 * simulates as many elections as `budgetMs` allows. Where those are too few it takes longer, and in the end gives no
 * simulated result. The budget decides only how many elections there are, and results of different seeds can be pooled.
 *
 * @param running null: an ideal machine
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
  // A cluster with another number of nodes says nothing about absent nodes.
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
    // The formulas know of no loss: beside a simulation they explain it, alone they would mislead.
    const alone = settings.loss > 0 ? NO_THEORY : theory;
    return { ...calculated, theory: alone, assumptions: [...assumptions, tooFew], simulated: null };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // No formula covers what cannot be simulated.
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
  // What it takes to find out who leads is not counted: the elections that are shown need their time.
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
