import type { LinkRule } from '../../shared/cluster/control/toNode';
import type { NodeId } from '../../shared/basics/ids';
import type { Retransmission } from '../../shared/delays/retransmission';
import type { Random } from '../random';
import type { Message } from '../raft/types';
import { BurstyLinks } from './burstyLinks';
import { drawDelayMs } from './delay';
import { drawMessageResentMs, TcpStreams } from './tcpStreams';

/** The delay of each delivered copy of a datagram, ms: none if it is lost, two if it is duplicated. */
export type Delays = readonly number[];

/** The settings of a link rule that apply to each datagram independently. */
export type LinkConditions = Omit<LinkRule, 'to' | 'lossBursts' | 'tcp'>;

const LOST: Delays = [];
const AT_ONCE: Delays = [0];

/** Draws whether a datagram is lost or duplicated under these link conditions, and returns each copy's delay. */
export function decide(conditions: LinkConditions, random: Random): Delays {
  const { cut, loss, delay, duplicate } = conditions;
  if (cut || (loss > 0 && random() < loss)) return LOST;
  const twice = duplicate > 0 && random() < duplicate;
  if (twice) return [drawDelayMs(delay, random), drawDelayMs(delay, random)];
  return delay.kind === 'fixed' && delay.ms === 0 ? AT_ONCE : [drawDelayMs(delay, random)];
}

/**
 * Applies simulated delay, loss and partitions to one node's outgoing links. New rules apply to datagrams sent from a
 * given time on. All nodes share that clock, so rules change everywhere simultaneously, even if a node's timers are
 * late. Datagrams sent earlier still arrive.
 */
export class LinkConditioner {
  private readonly rules = new Map<NodeId, LinkRule>();
  /** Rule changes that have not taken effect yet, sorted by time. */
  private readonly scheduled: { readonly applyAtMs: number; readonly rules: readonly LinkRule[] }[] = [];
  private readonly burstyLinks: BurstyLinks;
  private readonly streams = new TcpStreams();

  /** @param random a generator used only for link conditions */
  constructor(private readonly random: Random) {
    this.burstyLinks = new BurstyLinks(random);
  }

  /** Schedules new rules for the given links from `applyAtMs` on. Other links keep their rules. */
  schedule(rules: readonly LinkRule[], applyAtMs: number): void {
    const later = this.scheduled.findIndex((other) => other.applyAtMs > applyAtMs);
    this.scheduled.splice(later < 0 ? this.scheduled.length : later, 0, { applyAtMs, rules });
  }

  /** Returns the delay of each delivered copy of a datagram. A link without a rule has no delay. */
  delaysOf(message: Pick<Message, 'type' | 'to'>, nowMs: number): Delays {
    const { to } = message;
    if (this.scheduled.length > 0) this.applyUpTo(nowMs);
    const rule = this.rules.get(to);
    if (rule === undefined) return AT_ONCE;
    if (rule.tcp !== undefined) return this.delaysOverTcp(message, rule, rule.tcp, nowMs);
    const { lossBursts } = rule;
    if (lossBursts !== null && this.burstyLinks.loses(to, lossBursts, nowMs)) return LOST;
    return decide(rule, this.random);
  }

  /** Whether a retransmission delays the latest message to this node. */
  isHeldUp(to: NodeId): boolean {
    return this.streams.isHeldUp(to);
  }

  private delaysOverTcp(
    message: Pick<Message, 'type'>,
    rule: LinkRule,
    tcp: Retransmission,
    nowMs: number,
  ): Delays {
    const { to, cut, loss, lossBursts } = rule;
    if (cut || loss === 1) return LOST;
    const resentAfterMs = drawMessageResentMs(
      message,
      tcp,
      (afterMs) =>
        (lossBursts !== null && this.burstyLinks.loses(to, lossBursts, nowMs, afterMs)) ||
        (loss > 0 && this.random() < loss),
    );
    return decide({ ...rule, loss: 0 }, this.random).map((linkMs) =>
      this.streams.delayMs(to, nowMs, linkMs, resentAfterMs),
    );
  }

  private applyUpTo(nowMs: number): void {
    for (
      let next = this.scheduled[0];
      next !== undefined && next.applyAtMs <= nowMs;
      next = this.scheduled[0]
    ) {
      for (const rule of next.rules) {
        // Heavy loss can hold up a link for over a minute, which must not outlast the setting.
        if (rule.tcp === undefined || rule.loss !== this.rules.get(rule.to)?.loss)
          this.streams.reconnect(rule.to);
        this.rules.set(rule.to, rule);
      }
      this.scheduled.shift();
    }
  }
}
