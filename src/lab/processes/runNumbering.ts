import { LabError } from '../../shared/basics/errors';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { Fact } from '../../shared/cluster/facts';
import type { Experiment } from '../../shared/experiment/experiment';
import { withLiveIds } from '../../shared/experiment/ownConditions';
import type { TracedDisturbance, TrialTrace } from '../../shared/results/trace';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { FinishedTrial } from '../trial/finishedTrial';

/**
 * Maps between a live cluster's node ids, which may have gaps and include learners, and a run's ids, which number the
 * voters from 1. A stored run then looks like a run on a new cluster, so either engine can repeat it.
 */
export class RunNumbering {
  readonly #voters: readonly NodeId[];

  /** @param voters the live cluster's voter ids in ascending order */
  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
  }

  /** Returns the experiment with the node ids in its conditions translated to the live cluster's ids. */
  liveExperiment(experiment: Experiment): Experiment {
    const { conditions } = experiment;
    return { ...experiment, conditions: withLiveIds(conditions, this.#voters) };
  }

  /** @throws LabError `busy` if the voters have changed, as when a learner was being promoted as the run began */
  requireKnown(voters: readonly NodeId[], { cluster }: Experiment): void {
    if (this.#voters.length === cluster.nodes && voters.every((id) => this.#has(id))) return;
    throw new LabError('busy', 'The voters of the cluster changed as the measurement began: measure again.');
  }

  trial({ trial, terms }: FinishedTrial): FinishedTrial {
    return {
      trial: this.#record(trial),
      terms: terms.map((term) => ({
        ...term,
        candidates: term.candidates.map((id) => this.#number(id)),
        votes: term.votes.map(({ voter, candidate }) => ({
          voter: this.#number(voter),
          candidate: this.#number(candidate),
        })),
        leader: term.leader && this.#number(term.leader),
      })),
    };
  }

  trace(trace: TrialTrace): TrialTrace {
    const { record, startsWith, facts, messages, disturbances } = trace;
    return {
      ...trace,
      record: this.#record(record),
      startsWith: startsWith && { ...startsWith, leader: this.#number(startsWith.leader) },
      facts: facts
        .filter(({ node, fact }) => this.#has(node) && (!('voter' in fact) || this.#has(fact.voter)))
        .map(({ atMs, node, fact }) => ({ atMs, node: this.#number(node), fact: this.#fact(fact) })),
      messages: messages
        .filter(({ from, to }) => this.#has(from) && this.#has(to))
        .map((message) => ({ ...message, from: this.#number(message.from), to: this.#number(message.to) })),
      disturbances: disturbances.flatMap((disturbance) => this.#disturbance(disturbance)),
    };
  }

  #record(record: TrialRecord): TrialRecord {
    const { oldLeader, newLeader } = record;
    return {
      ...record,
      oldLeader: oldLeader && this.#number(oldLeader),
      newLeader: newLeader && this.#number(newLeader),
    };
  }

  #fact(fact: Fact): Fact {
    return {
      ...fact,
      ...('leader' in fact && { leader: this.#number(fact.leader) }),
      ...('candidate' in fact && { candidate: this.#number(fact.candidate) }),
      ...('voter' in fact && { voter: this.#number(fact.voter) }),
      ...('target' in fact && { target: this.#number(fact.target) }),
    };
  }

  #disturbance(disturbance: TracedDisturbance): TracedDisturbance[] {
    const { node: id, text } = disturbance;
    if (id === null) return [disturbance];
    if (!this.#has(id)) return [];
    const node = this.#number(id);
    return [
      { ...disturbance, node, text: text.replace(new RegExp(`\\b${nodeLetter(id)}\\b`), nodeLetter(node)) },
    ];
  }

  #has(id: NodeId): boolean {
    return this.#voters.includes(id);
  }

  #number(id: NodeId): NodeId {
    return this.#voters.indexOf(id) + 1;
  }
}
