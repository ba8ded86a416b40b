import type { NodeId } from '../../shared/basics/ids';
import { monotonicMs } from '../../shared/basics/time';
import type { LinkRule } from '../../shared/cluster/control/toNode';
import { medianOf } from '../../shared/delays/delayTail';
import type { Random } from '../../node/random';
import { drawDelayMs } from '../../node/transport/delay';
import { BurstyLinks } from '../../node/transport/burstyLinks';
import { drawRetransmissionsMs, retransmissionsMs } from '../basics/retransmission';

/** Logs are read a little after they were written: so many delays of each link are remembered for them. */
const MOST_RECENT = 100;
/** Logs and the relay's timers have whole ms. */
const ROUNDING_MS = 1.5;

/** The directed links between the members of one cluster, whose connections are TCP: nothing is ever lost for good. */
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
    const link = key(from, to);
    const rule = this.#rules.get(link);
    const atMs = monotonicMs();
    const heldMs = rule === undefined ? 0 : this.#drawMs(link, rule, atMs);
    const recent = this.#recent.get(link) ?? [];
    if (recent.push({ atMs, heldMs }) > MOST_RECENT) recent.shift();
    this.#recent.set(link, recent);
    return heldMs;
  }

  /** Does any link from or to the member carry nothing? */
  hasCutAt(member: NodeId): boolean {
    return [...this.#rules].some(
      ([link, rule]) => carriesNothing(rule) && (rule.to === member || link === key(member, rule.to)),
    );
  }

  #drawMs(link: number, rule: LinkRule, atMs: number): number {
    if (carriesNothing(rule)) return Infinity;
    const { delay, loss, lossBursts } = rule;
    const random = this.#random;
    // Only a first try is lost to a burst: how long that lasts is not known ahead.
    const inBurst = lossBursts !== null && this.#bursts.loses(link, lossBursts, atMs);
    const againMs = inBurst ? retransmissionsMs(1) : drawRetransmissionsMs(loss, random);
    return drawDelayMs(delay, random) + againMs;
  }

  /**
   * How long the link held a message, ms: the longest of what it carried between these times of two members' logs
   * (monotonic ms). Null where that is not known any more.
   */
  heldMs(from: NodeId, to: NodeId, sentMs: number, arrivedMs: number): number | null {
    const carried = (this.#recent.get(key(from, to)) ?? []).filter(
      ({ atMs, heldMs }) => atMs > sentMs - ROUNDING_MS && atMs + heldMs < arrivedMs + ROUNDING_MS,
    );
    return carried.length === 0 ? null : Math.max(...carried.map(({ heldMs }) => heldMs));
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

function carriesNothing({ cut, loss }: LinkRule): boolean {
  return cut || loss === 1;
}

function key(from: NodeId, to: NodeId): number {
  return (from << 16) | to;
}
