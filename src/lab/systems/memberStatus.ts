import type { NodeId } from '../../shared/basics/ids';
import type { NodeStatus } from '../../shared/cluster/control/toLab';
import type { Fact } from '../../shared/cluster/facts';
import { INITIAL_STATUS } from '../cluster/nodeHandle';

/** An external member's status as derived from its log output. Log indexes stay 0, as the output omits them. */
export class MemberStatus {
  readonly #id: NodeId;
  #status: NodeStatus;

  constructor(id: NodeId, currentTerm: number) {
    this.#id = id;
    this.#status = { ...INITIAL_STATUS, currentTerm };
  }

  get now(): NodeStatus {
    return this.#status;
  }

  leaderLost(): void {
    this.#status = { ...this.#status, leader: null };
  }

  observe(fact: Fact): void {
    const status = this.#status;
    if (fact.type === 'termAdvanced') {
      this.#status = { ...status, currentTerm: fact.term, votedFor: null, leader: null };
    } else if (fact.type === 'roleChanged') {
      const { role, term } = fact;
      const isNew = term > status.currentTerm;
      this.#status = {
        ...status,
        role,
        currentTerm: term,
        votedFor: role === 'candidate' ? this.#id : isNew ? null : status.votedFor,
        leader: role === 'leader' ? this.#id : null,
        votesGranted: role === 'leader' ? status.votesGranted : [],
      };
    } else if (fact.type === 'leaderRecognised') {
      this.#status = { ...status, leader: fact.leader, currentTerm: fact.term };
    } else if (fact.type === 'voteAnswered' && fact.granted && !fact.preVote) {
      this.#status = { ...status, votedFor: fact.candidate };
    } else if (fact.type === 'voteCounted' && fact.granted) {
      this.#status = { ...status, votesGranted: [...new Set([...status.votesGranted, fact.voter])] };
    }
  }
}
