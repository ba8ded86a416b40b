import type { Budget, Effort } from './budget';
import type { Lookahead } from './lookahead';
import { Moves } from './moves';
import { best, StateSet, type Slot, type State } from './state';

/** Approximate limit on the states expanded per response, as a multiple of the search width. */
const EXPANSIONS = 4;

export interface Step {
  /** The operations in flight, ordered by response time. */
  readonly slots: readonly Slot[];
  readonly target: Slot;
  readonly lookahead: Lookahead;
  readonly effort: Effort;
  readonly budget: Budget;
}

/**
 * Computes the states in which the target operation has taken effect, exploring first those that use the fewest writes
 * of unknown outcome.
 *
 * @returns the states, and `isExact`, which is true if no alternative was dropped
 */
export function statesAfterAnswer(
  states: readonly State[],
  { slots, target, lookahead, effort, budget }: Step,
): { readonly states: readonly State[]; readonly isExact: boolean } {
  const moves = new Moves(slots, target, lookahead);
  const { bit } = target;
  const reached = new StateSet(budget, effort.slack === 0);
  const visited = new StateSet(budget, effort.slack === 0);
  /**
   * States to expand, keyed by cost. `postponed` holds states that reach this cost by using a write of unknown outcome.
   */
  const levels = new Map<number, { readonly open: State[]; readonly postponed: State[] }>();
  const levelOf = (cost: number): { readonly open: State[]; readonly postponed: State[] } => {
    const level = levels.get(cost) ?? { open: [], postponed: [] };
    levels.set(cost, level);
    return level;
  };
  let leastCost = Infinity;
  const reach = (state: State): void => {
    leastCost = Math.min(leastCost, state.cost);
    reached.add(state);
  };
  const visit = (state: State): void => {
    budget.left -= 1 + ((slots.length + lookahead.size) >>> 2);
    if (!lookahead.isViable(state)) return;
    if (((state.must | state.may) & bit) === 0n) reach(state);
    else if (visited.add(state)) levelOf(state.cost).open.push(state);
  };

  for (const state of states.map((carried) => moves.simplified(carried)).reverse()) {
    const mayBeHidden = (state.must & bit) === 0n && (state.may & bit) !== 0n;
    if (mayBeHidden) visit({ ...state, may: state.may & ~bit });
    visit(state);
  }
  let expansions = EXPANSIONS * effort.width + slots.length;
  let isExact = true;
  while (levels.size > 0) {
    const cost = Math.min(...levels.keys());
    const { open, postponed } = levelOf(cost);
    const isOpen = open.length > 0;
    const state = (isOpen ? open : postponed).pop();
    if (state === undefined) {
      levels.delete(cost);
      continue;
    }
    if (expansions <= 0 || budget.isSpent || cost > leastCost + effort.slack) {
      isExact = false;
      break;
    }
    budget.left -= 1 + (slots.length >>> 1);
    if (!isOpen) moves.withUnknownWrite(state).forEach(visit);
    else {
      expansions -= 1;
      moves.from(state).reverse().forEach(visit);
      if (lookahead.hasUnknownWrites) levelOf(cost + 1).postponed.push(state);
    }
  }
  isExact &&= reached.isExact && visited.isExact;
  const all = reached.toArray();
  return all.length > effort.width
    ? { states: best(all, effort.width), isExact: false }
    : { states: all, isExact };
}
