import type { NodeId } from '../../shared/basics/ids';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import type { Fact } from '../../shared/cluster/facts';
import { seededRandom } from '../../node/random';
import { Links } from './links';
import { Relay } from './relay';
import { VoteDelays } from './voteDelays';

/** Who a relay asks about its member's present process. */
export interface RelayedMember {
  readonly peerPort: number | null;
  callerOf(sent: string): NodeId | null;
}

/** The addresses and links of one cluster's members, for as long as any of them is there. */
export class MemberNetwork {
  readonly links: Links;
  readonly #relays = new Map<NodeId, Relay>();
  readonly #members = new Map<NodeId, RelayedMember>();
  readonly #votes = new VoteDelays();
  /** The last term that each member led. */
  readonly #termsLed = new Map<NodeId, number>();
  readonly #closed: () => void;

  /** @param closed called when the last member is gone */
  constructor(seed: number, closed: () => void) {
    this.links = new Links(seededRandom(seed));
    this.#closed = closed;
  }

  /**
   * Opens the member's address, which stays when its process ends, or gives it to its next process.
   * @param port the one it had; 0: any
   * @returns the port
   */
  async enter(id: NodeId, member: RelayedMember, port: number): Promise<number> {
    this.#members.set(id, member);
    const relay = this.#relays.get(id) ?? (await this.#open(id, port));
    return relay.port;
  }

  /** The member's process has ended. */
  leave(id: NodeId, member: RelayedMember): void {
    if (this.#members.get(id) !== member) return;
    this.#members.delete(id);
    if (this.#members.size > 0) return;
    for (const relay of this.#relays.values()) relay.close();
    this.links.close();
    this.#closed();
  }

  /** Logs that name a leader may not name its term: its own does. @param member whose log has the fact */
  withTerm(member: NodeId, fact: Fact): Fact {
    if (fact.type === 'roleChanged' && fact.role === 'leader') this.#termsLed.set(member, fact.term);
    if (fact.type !== 'leaderRecognised') return fact;
    return { ...fact, term: Math.max(fact.term, this.#termsLed.get(fact.leader) ?? 0) };
  }

  /** Votes whose time under way is known with this fact: when the link let them arrive, and when they were handled. */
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
