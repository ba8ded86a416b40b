import { statesAfterAnswer } from './answerStep';
import type { Budget, Effort } from './budget';
import { aheadOf, Lookahead } from './lookahead';
import { matters, overwrites, type Operation } from './operation';
import { ANY, type Slot, type State } from './state';
import type { Timeline } from './timeline';
import { NO_USAGE, spendCommon, UnknownWrites, withOneMore } from './unknownWrites';

/** Maximum operations in flight on one key. Above it, the search skips ahead until at most half as many remain. */
export const MAX_IN_FLIGHT = 1000;
/**
 * With more operations in flight than this, the search waits for pending ones: knowing upcoming reads saves most work.
 */
const FEW_IN_FLIGHT = 4;
const CHECKPOINT_STEPS = 64;
const CHECKPOINTS = 32;

interface Checkpoint {
  readonly position: number;
  readonly slots: readonly Slot[];
  readonly states: readonly State[];
  readonly unknownWrites: number;
}

/** Walks a key's timeline, maintaining the set of states that are consistent with the history so far. */
export class Search {
  readonly #timeline: Timeline;
  readonly #unknown = new UnknownWrites();
  readonly #checkpoints: Checkpoint[] = [];
  #position = 0;
  /** The operations in flight, ordered by response time. */
  #slots: readonly Slot[] = [];
  #states: readonly State[] = [{ value: null, must: 0n, may: 0n, usage: NO_USAGE, cost: 0 }];
  #droppedAt = -1;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
  }

  get position(): number {
    return this.#position;
  }

  /** The last position at which an alternative was dropped; -1 if none was. */
  get droppedAt(): number {
    return this.#droppedAt;
  }

  get inFlight(): readonly Operation[] {
    return this.#slots.map(({ operation }) => operation);
  }

  /** End position of the timeline steps that could have caused the search to fail at its current position. */
  get horizon(): number {
    return aheadOf(this.#timeline, this.#position, this.#slots).end;
  }

  /**
   * Advances the search to position `end`, or to a step that must wait for more of the timeline.
   *
   * @returns false if no state is left or too many operations are in flight; the search then stays before that step
   */
  advance(end: number, effort: Effort, budget: Budget): boolean {
    for (; this.#position < end; this.#position += 1) {
      const operation = this.#timeline.at(this.#position);
      if (operation === undefined || !matters(operation)) continue;
      this.#keepCheckpoint();
      if (this.#slots.length > MAX_IN_FLIGHT) {
        this.#droppedAt = this.#position;
        return false;
      }
      budget.left -= this.#states.length;
      if (
        this.#slots.length === 0 &&
        operation.answeredAt === this.#position + 1 &&
        this.#passesAlone(operation)
      )
        this.#position += 1;
      else if (operation.calledAt === this.#position) this.#call(operation);
      else {
        const outcome = this.#answer(effort, budget);
        if (outcome !== 'passed') return outcome === 'waiting';
      }
    }
    return true;
  }

  /** Rewinds to the last checkpoint at or before `position`, or else to the oldest one still available. */
  rewind(position: number): void {
    const { start } = this.#timeline;
    const first = this.#checkpoints.findIndex((checkpoint) => checkpoint.position >= start);
    if (first < 0) return;
    const index = Math.max(
      first,
      this.#checkpoints.findLastIndex((checkpoint) => checkpoint.position <= position),
    );
    const [checkpoint] = this.#checkpoints.splice(index);
    if (checkpoint === undefined) return;
    this.#checkpoints.push(checkpoint);
    this.#position = checkpoint.position;
    this.#slots = checkpoint.slots;
    this.#states = checkpoint.states;
    this.#unknown.rewind(checkpoint.unknownWrites);
  }

  /**
   * Moves to `position` without searching, and further while too many operations are in flight. From there the key may
   * have any value, and operations in flight may already have taken effect.
   */
  skipTo(position: number): void {
    const inFlight = new Set<Operation>();
    const add = (operation: Operation): void => {
      if (operation.outcome === 'answered') inFlight.add(operation);
      else this.#unknown.add(operation);
    };
    this.inFlight.forEach(add);
    const isCrowded = (): boolean =>
      inFlight.size > MAX_IN_FLIGHT / 2 && this.#position < this.#timeline.resolvedTo;
    for (; this.#position < position || isCrowded(); this.#position += 1) {
      const operation = this.#timeline.at(this.#position);
      if (operation !== undefined && matters(operation) && !inFlight.delete(operation)) add(operation);
    }
    this.#slots = [...inFlight]
      .sort((a, b) => a.answeredAt - b.answeredAt)
      .map((operation, index) => ({ operation, bit: 1n << BigInt(index), after: 0n }));
    const may = this.#slots.reduce(
      (all, { operation, bit }) => (operation.type === 'get' ? all : all | bit),
      0n,
    );
    this.#states = [{ value: ANY, must: 0n, may, usage: NO_USAGE, cost: 0 }];
    this.#checkpoints.length = 0;
  }

  #keepCheckpoint(): void {
    const checkpoints = this.#checkpoints;
    if (this.#position - (checkpoints.at(-1)?.position ?? -Infinity) < CHECKPOINT_STEPS) return;
    checkpoints.push({
      position: this.#position,
      slots: this.#slots,
      states: this.#states,
      unknownWrites: this.#unknown.size,
    });
    if (checkpoints.length <= CHECKPOINTS) return;
    checkpoints.shift();
    spendCommon(checkpoints[0]?.states.map(({ usage }) => usage) ?? []);
  }

  /** Fast path for a lone `put`, `delete` or `get`. Applies it and returns true if it fits every state. */
  #passesAlone(operation: Operation): boolean {
    if (!overwrites(operation))
      return operation.type === 'get' && this.#states.every(({ value }) => value === operation.seen);
    const value = operation.written;
    this.#states = this.#states.map(({ usage, cost }) => ({ value, must: 0n, may: 0n, usage, cost }));
    return true;
  }

  #call(operation: Operation): void {
    let taken = 0n;
    let after = 0n;
    for (const slot of this.#slots) {
      taken |= slot.bit;
      if (operation.after.includes(slot.operation)) after |= slot.bit;
    }
    const isAnswered = operation.outcome === 'answered';
    if (!isAnswered && after === 0n) {
      this.#unknown.add(operation);
      return;
    }
    const bit = ~taken & (taken + 1n);
    const place = this.#slots.findLastIndex((slot) => slot.operation.answeredAt <= operation.answeredAt) + 1;
    this.#slots = this.#slots.toSpliced(place, 0, { operation, bit, after });
    this.#states = this.#states.map((state) => {
      const { value, must, may, usage, cost } = state;
      if (operation.type !== 'get')
        return { value, must: isAnswered ? must | bit : must, may: may | bit, usage, cost };
      return value === operation.seen && (must & after) === 0n
        ? state
        : { value, must: must | bit, may, usage, cost };
    });
  }

  #answer(effort: Effort, budget: Budget): 'passed' | 'waiting' | 'failed' {
    const slots = this.#slots;
    const [target] = slots;
    if (target === undefined) return 'passed';
    if (this.#states.some(({ must, may }) => ((must | may) & target.bit) !== 0n)) {
      const ahead = aheadOf(this.#timeline, this.#position, slots);
      // Only a later read reveals the order of concurrent appends.
      const needsHorizon =
        ahead.horizon !== 'reached' && slots.some(({ operation }) => operation.type === 'append');
      const isBusy = slots.length > FEW_IN_FLIGHT && this.#timeline.resolvedTo < this.#timeline.end;
      if (
        ahead.horizon === 'pending' &&
        (needsHorizon || isBusy) &&
        !this.#timeline.isOverdue(this.#position)
      )
        return 'waiting';
      const lookahead = new Lookahead(slots, ahead, this.#unknown, {
        hasAppends: this.#timeline.hasAppends,
        isComplete: ahead.horizon === 'reached' || needsHorizon,
      });
      budget.left -= ahead.operations.length + slots.length;
      const { states, isExact } = statesAfterAnswer(this.#states, {
        slots,
        target,
        lookahead,
        effort,
        budget,
      });
      if (!isExact || needsHorizon) this.#droppedAt = this.#position;
      if (states.length === 0) return 'failed';
      this.#states = states;
    }
    this.#release(target);
    return 'passed';
  }

  /** Frees the slot of an answered operation, and the slots of unknown-outcome writes that were waiting only for it. */
  #release({ bit }: Slot): void {
    const slots: Slot[] = [];
    for (const slot of this.#slots) {
      if (slot.bit === bit) continue;
      if (slot.after === bit && slot.operation.outcome === 'unknown') {
        const kind = this.#unknown.add(slot.operation);
        this.#states = this.#states.map((state) =>
          (state.may & slot.bit) === 0n
            ? { ...state, usage: withOneMore(state.usage, kind), cost: state.cost + 1 }
            : { ...state, may: state.may & ~slot.bit },
        );
      } else slots.push(slot.after === 0n ? slot : { ...slot, after: slot.after & ~bit });
    }
    this.#slots = slots;
  }
}
