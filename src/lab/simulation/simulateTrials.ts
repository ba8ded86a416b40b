import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import type { FinishedTrial } from '../trial/finishedTrial';
import {
  coldStart,
  leaderPartition,
  leaderPause,
  leaderRemoval,
  observation,
  rejoinAfterPartition,
} from './kinds';
import { leaderCrash, leadersOf } from './leaders';
import { TrialSimulator, type Simulation, type Tracer } from './trialSimulator';

export type { Simulation } from './trialSimulator';

const KINDS: Readonly<Record<ExperimentKind, (simulator: TrialSimulator, trial: number) => FinishedTrial>> = {
  'leader-crash': leaderCrash,
  'cold-start': coldStart,
  'leader-partition': leaderPartition,
  'leader-pause': leaderPause,
  'leader-removal': leaderRemoval,
  'rejoin-after-partition': rejoinAfterPartition,
  steady: observation,
  workload: observation,
};

/**
 * Simulates trials one by one: all of the experiment's, or those from `from` up to, not including, `to`. The same
 * simulation gives the same trials, byte for byte; each depends only on the seed and its own number. Their times are
 * on an axis of their own.
 *
 * @throws LabError `bad-argument` when no leader lasts until the disturbance
 */
export function simulateTrials(
  simulation: Simulation,
  from = 0,
  to = simulation.experiment.trials,
): Generator<FinishedTrial, void> {
  return trialsOf(new TrialSimulator(simulation, leadersOf(simulation.experiment)), from, to);
}

function* trialsOf(simulator: TrialSimulator, from: number, to: number): Generator<FinishedTrial, void> {
  for (let trial = from; trial < to; trial++) yield simulate(simulator, trial);
}

/**
 * Simulates one trial alone. It is the same as among all.
 *
 * @param tracer sees everything as it happens, attempts that were given up included
 */
export function simulateTrial(simulation: Simulation, trial: number, tracer?: Tracer): FinishedTrial {
  return simulate(new TrialSimulator(simulation, leadersOf(simulation.experiment), tracer), trial);
}

function simulate(simulator: TrialSimulator, trial: number): FinishedTrial {
  simulator.begin(trial);
  return KINDS[simulator.experiment.kind](simulator, trial);
}
