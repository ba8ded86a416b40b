import { seededRandom, type Random } from '../../node/random';
import { derivedSeed } from '../basics/seeds';

/** One cell's turn to run a batch of trials in a sweep. Rounds are numbered from 0. */
export interface Turn {
  readonly cell: number;
  readonly round: number;
}

/**
 * Schedules a sweep's cells in rounds. Each unfinished cell gets one turn per round, in a new random order, so that a
 * machine getting slower or noisier affects all cells equally. Cells of one group run consecutively, because switching
 * between groups has a cost.
 */
export class Turns {
  readonly #seed: number;
  readonly #groups: readonly (readonly number[])[];
  #round = -1;
  #waiting: number[] = [];

  /** @param groups lists of cell indexes; each cell must be in exactly one */
  constructor(groups: readonly (readonly number[])[], seed: number) {
    this.#groups = groups;
    this.#seed = seed;
  }

  /** Returns the next turn, or null if no cell needs more trials. */
  next(wants: (cell: number) => boolean): Turn | null {
    return this.#ofThisRound(wants) ?? this.#ofNextRound(wants);
  }

  /** Returns the remaining cells of the current or next round, or an empty array if no cell needs more trials. */
  round(wants: (cell: number) => boolean): number[] {
    const cells: number[] = [];
    for (let turn = this.next(wants); turn !== null; turn = this.#ofThisRound(wants)) cells.push(turn.cell);
    return cells;
  }

  #ofNextRound(wants: (cell: number) => boolean): Turn | null {
    this.#round += 1;
    const random = seededRandom(derivedSeed(this.#seed, this.#round));
    this.#waiting = shuffled(this.#groups, random).flatMap((cells) => shuffled(cells, random));
    return this.#ofThisRound(wants);
  }

  #ofThisRound(wants: (cell: number) => boolean): Turn | null {
    for (let cell = this.#waiting.shift(); cell !== undefined; cell = this.#waiting.shift()) {
      if (wants(cell)) return { cell, round: this.#round };
    }
    return null;
  }
}

/** Returns a shuffled copy of the items (Fisher–Yates). */
function shuffled<T>(items: readonly T[], random: Random): T[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(Math.floor(random() * rest.length), 1));
}
