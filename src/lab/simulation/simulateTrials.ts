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
 * Simulates the trials numbered from `from` up to but excluding `to` (by default all), one by one. Results are
 * reproducible byte for byte: each trial depends only on the seed and its own number. Each trial has its own time axis.
 *
 * @throws LabError `bad-argument` if no leader lasts until the disturbance
 */
export function simulateTrials(
  simulation: Simulation,
  from = 0,
  to = simulation.experiment.trials,
): Generator<FinishedTrial, void> {
  return trialsOf(simulatorOf(simulation), from, to);
}

/**
 * Runs a long simulation in batches that reuse one `TrialSimulator`. A new simulator per batch would sample the leaders
 * again, and V8 would discard the code optimised for the previous simulator's closures and objects.
 */
export class PartSimulator {
  #last: { readonly simulation: Simulation; readonly simulator: TrialSimulator } | null = null;

  /** Like `simulateTrials`, but reuses the simulator. @param simulation must not be mutated afterwards */
  trials(simulation: Simulation, from: number, to: number): Generator<FinishedTrial, void> {
    // Compare by value: each batch sent to a thread carries its own copy of the simulation.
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
 * Simulates a single trial, with the same result as in a full run.
 * @param tracer receives the facts, messages and faults, including those of abandoned attempts
 */
export function simulateTrial(simulation: Simulation, trial: number, tracer?: Tracer): FinishedTrial {
  return simulate(simulatorOf(simulation, tracer), trial);
}

function simulate(simulator: TrialSimulator, trial: number): FinishedTrial {
  simulator.begin(trial);
  return KINDS[simulator.experiment.kind](simulator, trial);
}
