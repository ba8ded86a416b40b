import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { LinkRule } from '../../shared/cluster/control/toNode';
import { medianOf } from '../../shared/delays/delayTail';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { drawRetransmissionsMs } from '../basics/retransmission';

/** The directed links between the members of one cluster, whose connections are TCP: nothing is ever lost for good. */
export class Links {
  readonly #rules = new Map<string, LinkRule>();
  readonly #listeners = new Set<() => void>();
  readonly #timers = new Set<NodeJS.Timeout>();
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Sets rules for what a member sends. @param applyAtMs monotonic ms */
  schedule(from: NodeId, rules: readonly LinkRule[], applyAtMs = 0): void {
    const apply = (): void => {
      for (const rule of rules) this.#rules.set(key(from, rule.to), rule);
      for (const listener of this.#listeners) listener();
    };
    const waitMs = applyAtMs - monotonicMs();
    if (waitMs <= 0) {
      apply();
      return;
    }
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      apply();
    }, waitMs);
    this.#timers.add(timer);
  }

  /** How long bytes that are sent now are under way, ms; Infinity while the link is cut. */
  holdMs(from: NodeId, to: NodeId): number {
    const rule = this.#rules.get(key(from, to));
    if (rule === undefined) return 0;
    if (rule.cut || rule.loss === 1) return Infinity;
    return drawDelayMs(rule.delay, this.#random) + drawRetransmissionsMs(rule.loss, this.#random);
  }

  /** How long all that is sent on a link takes, ms; null where that is drawn. */
  fixedMs(from: NodeId, to: NodeId): number | null {
    const rule = this.#rules.get(key(from, to));
    if (rule === undefined) return 0;
    return rule.delay.kind === 'fixed' && rule.loss === 0 ? rule.delay.ms : null;
  }

  /** The median delay of the slowest link, one way, ms. */
  get slowestMs(): number {
    return Math.max(0, ...Array.from(this.#rules.values(), ({ delay }) => medianOf(delay)));
  }

  /** Calls back after each change. Returns what ends that. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
  }
}

function key(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}
