import type { NodeId } from '../../shared/basics/ids';
import { possibleLeaders } from '../../shared/experiment/participants';
import { IDEAL } from '../../shared/experiment/environment';
import type { Experiment } from '../../shared/experiment/experiment';
import { electsLeaders } from './chains';
import { coldStart } from './kinds';
import { TrialSimulator, type FirstLeader } from './trialSimulator';

/** Separates the random numbers of a chain's cold start from those of its first trial. */
const COLD_START_SALT = 0x5bd1_e995;

/** Chooses the leader with which each simulated trial begins. */
export class Leaders {
  readonly #possible: readonly NodeId[];
  readonly #fixed: NodeId;
  /** The simulator of cold starts, or null if `#fixed` leads every trial. */
  readonly #coldStarts: TrialSimulator | null;

  constructor(experiment: Experiment) {
    const { cluster, environment, conditions, seed } = experiment;
    this.#possible = possibleLeaders(cluster.nodes, conditions);
    this.#fixed = conditions.leader ?? this.#possible[0] ?? 1;
    const cold: Experiment = {
      ...experiment,
      kind: 'cold-start',
      cluster: { ...cluster, clientLoadPerSecond: 0 },
      environment: { ...environment, extraEntries: IDEAL.extraEntries },
      conditions: { ...conditions, timeline: [] },
      seed: (seed ^ COLD_START_SALT) >>> 0,
    };
    this.#coldStarts = electsLeaders(experiment) ? new TrialSimulator({ experiment: cold }) : null;
  }

  /** @param winner the previous trial's winner, or null if it had none or belongs to another chain */
  of(trial: number, winner: NodeId | null): FirstLeader {
    const coldStarts = this.#coldStarts;
    if (coldStarts === null) return { leader: this.#fixed };
    const elect = (): NodeId => {
      coldStarts.begin(trial, { leader: this.#fixed });
      return coldStart(coldStarts, trial).trial.newLeader ?? this.#fixed;
    };
    // A fault schedule can elect a node that is down or cut off again when the next trial begins.
    const mayLead = winner !== null && this.#possible.includes(winner);
    return mayLead ? { leader: winner, replacement: elect } : { leader: elect() };
  }
}
