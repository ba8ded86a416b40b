import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { LinkRule } from '../../shared/cluster/control/toNode';
import { medianOf } from '../../shared/delays/delayTail';
import { drawResentAfterMs, retransmissionOn } from '../../shared/delays/retransmission';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { BurstyLinks } from '../../node/transport/burstyLinks';

/** Number of recent delays kept per link, for matching with log lines that are read slightly later. */
const MOST_RECENT = 100;
/** Tolerance when matching log timestamps to relay delays, both of which have 1 ms resolution. */
const ROUNDING_MS = 1.5;

/** Simulates the directed links between a cluster's members. They use TCP, so loss appears as retransmission delay. */
export class Links {
  readonly #rules = new Map<number, LinkRule>();
  readonly #recent = new Map<number, { readonly atMs: number; readonly heldMs: number }[]>();
  readonly #bursts: BurstyLinks;
  readonly #listeners = new Set<() => void>();
  readonly #timers = new Set<NodeJS.Timeout>();
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
    this.#bursts = new BurstyLinks(random);
  }

  /** Sets the rules for a member's outgoing links. @param applyAtMs when they take effect, monotonic ms */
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

  /** Draws and records the delay for bytes sent now, ms. Returns Infinity while the link is cut. */
  holdMs(from: NodeId, to: NodeId): number {
    const link = key(from, to);
    const rule = this.#rules.get(link);
    const atMs = monotonicMs();
    const recent = this.#recent.get(link) ?? [];
    const quietMs = atMs - (recent.at(-1)?.atMs ?? -Infinity);
    const heldMs = rule === undefined ? 0 : this.#drawMs(link, rule, atMs, quietMs);
    if (recent.push({ atMs, heldMs }) > MOST_RECENT) recent.shift();
    this.#recent.set(link, recent);
    return heldMs;
  }

  /** Returns true if any link from or to the member is cut or has 100% loss. */
  hasCutAt(member: NodeId): boolean {
    return [...this.#rules].some(
      ([link, rule]) => carriesNothing(rule) && (rule.to === member || link === key(member, rule.to)),
    );
  }

  /**
   * @param quietMs the time since the link's previous bytes. A relay cannot tell a heartbeat from a vote, so it expects
   * the next bytes after the same time.
   */
  #drawMs(link: number, rule: LinkRule, atMs: number, quietMs: number): number {
    if (carriesNothing(rule)) return Infinity;
    const { delay, loss, lossBursts } = rule;
    const random = this.#random;
    const againMs = drawResentAfterMs(
      retransmissionOn(delay, quietMs),
      (afterMs) =>
        (lossBursts !== null && this.#bursts.loses(link, lossBursts, atMs, afterMs)) ||
        (loss > 0 && random() < loss),
    );
    return drawDelayMs(delay, random) + againMs;
  }

  /**
   * Returns the link delay of a message: the longest delay of any chunk carried between the logged send and arrival
   * times (monotonic ms). Returns null if no such chunk is still on record.
   */
  heldMs(from: NodeId, to: NodeId, sentMs: number, arrivedMs: number): number | null {
    const carried = (this.#recent.get(key(from, to)) ?? []).filter(
      ({ atMs, heldMs }) => atMs > sentMs - ROUNDING_MS && atMs + heldMs < arrivedMs + ROUNDING_MS,
    );
    return carried.length === 0 ? null : Math.max(...carried.map(({ heldMs }) => heldMs));
  }

  get slowestMs(): number {
    return Math.max(0, ...Array.from(this.#rules.values(), ({ delay }) => medianOf(delay)));
  }

  /** Calls `listener` after each change of the link rules. Returns a function that unsubscribes. */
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

function carriesNothing({ cut, loss }: LinkRule): boolean {
  return cut || loss === 1;
}

function key(from: NodeId, to: NodeId): number {
  return (from << 16) | to;
}
