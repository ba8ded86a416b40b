import { isDeepStrictEqual } from 'node:util';
import type { NodeId } from '../../shared/basics/ids';
import type { ExperimentKind } from '../../shared/experiment/experimentKinds';
import type { FinishedTrial } from '../trial/finishedTrial';
import { chainLength } from './chains';
import { fastLeaderCrash, isSimpleLeaderCrash } from './fastLeaderCrash';
import {
  coldStart,
  leaderCrashWithCores,
  leaderPartition,
  leaderPause,
  leaderRemoval,
  observation,
  rejoinAfterPartition,
} from './kinds';
import { Leaders } from './leaders';
import { TrialSimulator, type FirstLeader, type Simulation, type Tracer } from './trialSimulator';

export type { Simulation } from './trialSimulator';

const KINDS: Readonly<Record<ExperimentKind, (simulator: TrialSimulator, trial: number) => FinishedTrial>> = {
  'leader-crash': (simulator, trial) =>
    (isSimpleLeaderCrash(simulator) ? fastLeaderCrash : leaderCrashWithCores)(simulator, trial),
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
  return new TrialChains(simulation).trials(from, to);
}

/**
 * Runs a long simulation in batches that reuse one `TrialSimulator`. With a new simulator per batch, V8 would discard
 * the code optimised for the previous simulator's closures and objects.
 */
export class PartSimulator {
  #last: { readonly simulation: Simulation; readonly chains: TrialChains } | null = null;

  /** Like `simulateTrials`, but reuses the simulator. @param simulation must not be mutated afterwards */
  trials(simulation: Simulation, from: number, to: number): Generator<FinishedTrial, void> {
    // Compare by value: each batch sent to a thread carries its own copy of the simulation.
    if (this.#last === null || !isDeepStrictEqual(simulation, this.#last.simulation)) {
      this.#last = { simulation, chains: new TrialChains(simulation) };
    }
    return this.#last.chains.trials(from, to);
  }
}

/** Simulates any trials of a run, and before them as many of their chain as it takes to know their leader. */
export class TrialChains {
  readonly #simulator: TrialSimulator;
  readonly #leaders: Leaders;
  readonly #length: number;
  /** The number of the trial that follows the last one simulated, and the last one's winner. */
  #next = 0;
  #winner: NodeId | null = null;

  constructor(simulation: Simulation) {
    this.#simulator = new TrialSimulator(simulation);
    this.#leaders = new Leaders(simulation.experiment);
    this.#length = chainLength(simulation.experiment);
  }

  /** The work so far, in steps of the virtual cluster. */
  get steps(): number {
    return this.#simulator.cluster.steps;
  }

  /** Makes `trials` give up as if no leader lasted, once `isTooMuch` says so. It is asked every few thousand steps. */
  limitWaste(isTooMuch: (wastedSteps: number) => boolean): void {
    const simulator = this.#simulator;
    simulator.cluster.onProgress = () => {
      if (isTooMuch(simulator.wastedSteps)) throw simulator.noLeaderLasts();
    };
  }

  *trials(from: number, to: number): Generator<FinishedTrial, void> {
    for (let trial = from; trial < to; trial++) yield this.#simulate(trial);
  }

  leaderOf(trial: number): FirstLeader {
    const first = trial - (trial % this.#length);
    if (trial === first) return this.#leaders.of(trial, null);
    if (this.#next <= first || this.#next > trial) this.#next = first;
    while (this.#next < trial) this.#simulate(this.#next);
    return this.#leaders.of(trial, this.#winner);
  }

  #simulate(trial: number): FinishedTrial {
    const finished = simulate(this.#simulator, trial, this.leaderOf(trial));
    this.#next = trial + 1;
    this.#winner = finished.trial.newLeader;
    return finished;
  }
}

/**
 * Simulates a single trial, with the same result as in a full run.
 *
 * @param tracer receives the facts, messages and faults, including those of abandoned attempts
 * @param leader replaces the leader that the run would give the trial
 */
export function simulateTrial(
  simulation: Simulation,
  trial: number,
  tracer?: Tracer,
  leader = new TrialChains(simulation).leaderOf(trial),
): FinishedTrial {
  return simulate(new TrialSimulator(simulation, tracer), trial, leader);
}

function simulate(simulator: TrialSimulator, trial: number, leader: FirstLeader): FinishedTrial {
  simulator.begin(trial, leader);
  return KINDS[simulator.experiment.kind](simulator, trial);
}
