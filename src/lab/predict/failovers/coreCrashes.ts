import { LabError } from '../../../shared/basics/errors';
import { majorityOf } from '../../../shared/basics/ids';
import { shortestRange } from '../../../shared/cluster/nodeTimeouts';
import { medianOf, p99Of } from '../../../shared/delays/delayTail';
import { linkDelays, slowestLink } from '../../../shared/delays/places';
import type { Experiment } from '../../../shared/experiment/experiment';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { asSimulated, type ClusterDescription } from '../../../shared/predict/description';
import { TOO_COSTLY, type SimulatedCrashes } from '../../../shared/predict/prediction';
import { hasCoreOnlySetting } from '../../../shared/predict/unpredicted';
import type { TrialRecord } from '../../../shared/results/trialRecord';
import { TrialChains } from '../../simulation/simulateTrials';
import { SummaryBuilder } from '../../trial/summary';
import { afterWork } from '../cancellation';
import { atOnce, type Steps } from '../steps';
import { isFutile, isTooCostly, slownessOf, stopRule, type SampleSize } from './sampleSize';

/**
 * Limits of the failover model under client load, in commands per follower: lost and not yet resent, and overtaken by a
 * later command. The model does not replicate entries, and beyond these limits their repair decides elections.
 */
const MOST_LOST_COMMANDS = 1.2;
const MOST_OVERTAKEN_COMMANDS = 15;

/** Whether the failover model departs from the Raft core with these settings, or cannot simulate them. */
export function needsCore(cluster: ClusterDescription): boolean {
  const { nodes, down, loss, heartbeatMs, clientLoadPerSecond, timerPhase } = asSimulated(cluster);
  if (typeof timerPhase === 'number' || hasCoreOnlySetting(cluster)) return true;
  const canElect = nodes - 1 - down.length >= majorityOf(nodes);
  if (!canElect || heartbeatMs > shortestRange(cluster).minMs || loss > MAX_LOSS) return true;
  const commandsIn = (ms: number): number => (clientLoadPerSecond * ms) / 1000;
  const slowest = slowestLink(cluster);
  const repairMs = heartbeatMs + medianOf(slowest) + p99Of(slowest);
  const jitterMs = Math.max(...linkDelays(cluster).map((link) => p99Of(link) - medianOf(link)));
  return loss * commandsIn(repairMs) > MOST_LOST_COMMANDS || commandsIn(jitterMs) > MOST_OVERTAKEN_COMMANDS;
}

/**
 * Simulates an experiment's trials on the Raft core, where they can be cancelled. Each comes with the steps so far.
 *
 * @param givesUp whether to stop early if hardly any leader lasts until its crash, or each trial is very costly
 * @throws LabError `bad-argument` if no leader lasts until its crash, or `unsupported` for the cost
 */
export function* watchedTrials(
  experiment: Experiment,
  givesUp: boolean,
): Generator<{ trial: TrialRecord; steps: number }, void> {
  const chains = new TrialChains({ experiment });
  let [trials, toldSteps] = [0, 0];
  chains.limitWaste((wastedSteps) => {
    afterWork(slownessOf(null) * (chains.steps - toldSteps));
    toldSteps = chains.steps;
    if (givesUp && isTooCostly(chains.steps, trials)) throw new LabError('unsupported', TOO_COSTLY);
    return givesUp && isFutile(wastedSteps, trials);
  });
  for (const { trial } of chains.trials(0, experiment.trials)) {
    trials += 1;
    yield { trial, steps: chains.steps };
  }
}

/** Simulates leader crashes on the Raft core. It gives up and throws as `watchedTrials` does. */
export function coreCrashes(experiment: Experiment, size: SampleSize, givesUp = false): SimulatedCrashes {
  return atOnce(coreCrashSteps(experiment, size, givesUp));
}

/** Like `coreCrashes`, with a step per crash. */
export function* coreCrashSteps(
  experiment: Experiment,
  size: SampleSize,
  givesUp = false,
): Steps<SimulatedCrashes> {
  const isDone = stopRule(size);
  const builder = new SummaryBuilder();
  const downtimesMs: number[] = [];
  let crashes = 0;
  for (const { trial, steps } of watchedTrials(experiment, givesUp)) {
    builder.add(trial);
    crashes += 1;
    if (trial.downtimeMs !== null) downtimesMs.push(trial.downtimeMs);
    if (isDone({ crashes, capped: crashes - downtimesMs.length, events: steps })) break;
    yield;
  }
  return { summary: builder.summary(null), downtimesMs: downtimesMs.sort((a, b) => a - b) };
}
