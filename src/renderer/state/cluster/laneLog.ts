import type { NodeId } from '../../../shared/basics/ids';
import { firstIndex } from '../../../shared/delays/histogram';
import type { LaneState, Span } from './laneState';

interface Change {
  readonly atMs: number;
  /** The node's new state, or null if it has left the cluster. */
  readonly state: LaneState | null;
}

/** The changes of one node's state over time. */
export class LaneLog {
  #changes: Change[] = [];

  constructor(readonly node: NodeId) {}

  /** The node's latest state, or null if it has not started yet or has left the cluster. */
  get state(): LaneState | null {
    return this.#changes.at(-1)?.state ?? null;
  }

  /** Records a state. A change that is reported late takes effect at the time of the latest known change. */
  note(atMs: number, state: LaneState | null): void {
    if (isSame(this.state, state)) return;
    this.#changes.push({ atMs: Math.max(atMs, this.#changes.at(-1)?.atMs ?? atMs), state });
  }

  /** Returns the node's spans in time order, clipped to [fromMs, toMs]. */
  spans(fromMs: number, toMs: number): Span[] {
    const changes = this.#changes.slice(Math.max(0, this.#countUntil(fromMs) - 1), this.#countUntil(toMs));
    return changes.flatMap(({ atMs, state }, i) => {
      const from = Math.max(atMs, fromMs);
      const to = Math.min(changes[i + 1]?.atMs ?? toMs, toMs);
      if (state === null || to <= from) return [];
      const { process, role, ...rest } = state;
      return [{ ...rest, node: this.node, fromMs: from, toMs: to, state: process === 'up' ? role : process }];
    });
  }

  changesIn(fromMs: number, toMs: number): number {
    return this.#countUntil(toMs) - this.#countUntil(fromMs);
  }

  termAt(ms: number): number | null {
    return this.#changes[this.#countUntil(ms) - 1]?.state?.term ?? null;
  }

  #countUntil(ms: number): number {
    return firstIndex(this.#changes.length, (i) => (this.#changes[i]?.atMs ?? Infinity) > ms);
  }

  forgetBefore(ms: number): void {
    const inEffect = this.#countUntil(ms) - 1;
    if (inEffect > 0) this.#changes.splice(0, inEffect);
  }

  copy(): LaneLog {
    const copy = new LaneLog(this.node);
    copy.#changes = [...this.#changes];
    return copy;
  }
}

function isSame(a: LaneState | null, b: LaneState | null): boolean {
  if (a === null || b === null) return a === b;
  return (
    a.process === b.process &&
    a.role === b.role &&
    a.term === b.term &&
    a.cutOff === b.cutOff &&
    a.isLearner === b.isLearner
  );
}
