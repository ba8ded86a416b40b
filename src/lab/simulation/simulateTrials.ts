import { isDeepStrictEqual } from 'node:util';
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
  return trialsOf(simulatorOf(simulation), from, to);
}

/**
 * Simulates a long simulation part by part, on one `TrialSimulator`. With a new one for each part, the leaders would be
 * drawn again, and V8 would discard the code that it has optimised for the previous one's closures and objects.
 */
export class PartSimulator {
  #last: { readonly simulation: Simulation; readonly simulator: TrialSimulator } | null = null;

  /** As `simulateTrials`. @param simulation must not be changed afterwards */
  trials(simulation: Simulation, from: number, to: number): Generator<FinishedTrial, void> {
    // Between threads each part comes with its own copy of the simulation.
    if (this.#last === null || !isDeepStrictEqual(simulation, this.#last.simulation)) {
      this.#last = { simulation, simulator: simulatorOf(simulation) };
    }
    return trialsOf(this.#last.simulator, from, to);
  }
}

function simulatorOf(simulation: Simulation, tracer?: Tracer): TrialSimulator {
  return new TrialSimulator(simulation, leadersOf(simulation.experiment), tracer);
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
  return simulate(simulatorOf(simulation, tracer), trial);
}

function simulate(simulator: TrialSimulator, trial: number): FinishedTrial {
  simulator.begin(trial);
  return KINDS[simulator.experiment.kind](simulator, trial);
}
