import type { NodeId } from '../../shared/basics/ids';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import type { Fact } from '../../shared/cluster/facts';
import { seededRandom } from '../../node/random';
import { Links } from './links';
import { Relay } from './relay';
import { VoteDelays } from './voteDelays';

export interface RelayedMember {
  readonly peerPort: number | null;
  callerOf(sent: string): NodeId | null;
}

/** The relays and simulated links of one external cluster. Closed when its last member leaves. */
export class MemberNetwork {
  readonly links: Links;
  readonly #relays = new Map<NodeId, Relay>();
  readonly #members = new Map<NodeId, RelayedMember>();
  readonly #votes = new VoteDelays();
  /** The last term in which each member was leader. */
  readonly #termsLed = new Map<NodeId, number>();
  readonly #closed: () => void;

  constructor(seed: number, closed: () => void) {
    this.links = new Links(seededRandom(seed));
    this.#closed = closed;
  }

  /**
   * Registers a member and opens its relay. The relay is reused after a restart, unless all members left meanwhile.
   * @param port the member's previous relay port, or 0 for any free port
   * @returns the relay's port
   */
  async enter(id: NodeId, member: RelayedMember, port: number): Promise<number> {
    this.#members.set(id, member);
    const relay = this.#relays.get(id) ?? (await this.#open(id, port));
    return relay.port;
  }

  /** Unregisters a member whose process has ended. Closes the network if it was the last member. */
  leave(id: NodeId, member: RelayedMember): void {
    if (this.#members.get(id) !== member) return;
    this.#members.delete(id);
    if (this.#members.size > 0) return;
    for (const relay of this.#relays.values()) relay.close();
    this.links.close();
    this.#closed();
  }

  /** Fills in the term of `member`'s `leaderRecognised` event from the leader's log, as followers may not log it. */
  withTerm(member: NodeId, fact: Fact): Fact {
    if (fact.type === 'roleChanged' && fact.role === 'leader') this.#termsLed.set(member, fact.term);
    if (fact.type !== 'leaderRecognised') return fact;
    return { ...fact, term: Math.max(fact.term, this.#termsLed.get(fact.leader) ?? 0) };
  }

  /** Returns the link delivery and handling times of the vote messages whose timing this log event completes. */
  votesCompletedBy(
    member: NodeId,
    fact: Fact,
    atMs: number,
    members: readonly NodeId[],
  ): Telemetry['samples']['votes'] {
    return this.#votes.observe(member, fact, atMs, members).flatMap(({ from, to, sentMs, arrivedMs }) => {
      const linkMs = this.links.heldMs(from, to, sentMs, arrivedMs);
      return linkMs === null ? [] : [{ dueMs: sentMs + linkMs, handledMs: arrivedMs }];
    });
  }

  async #open(id: NodeId, port: number): Promise<Relay> {
    const options = {
      member: id,
      links: this.links,
      target: () => this.#members.get(id)?.peerPort ?? null,
      callerOf: (sent: string) => this.#members.get(id)?.callerOf(sent) ?? null,
    };
    const relay = await Relay.listen(options, port);
    this.#relays.set(id, relay);
    return relay;
  }
}
