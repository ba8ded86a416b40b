import type { Term } from '../../../shared/basics/ids';
import { TERM_COLOURS } from '../ui/colours';

/** A term's colour differs from those of so many known terms before it, and after it. */
const APART = 2;

/** One colour for each term, in all logs alike and for as long as the window lasts; neighbours differ. */
export class TermColours {
  readonly #colours = new Map<Term, number>();
  /** Ascending. */
  readonly #terms: Term[] = [];

  /** Counted from 0. */
  of(term: Term): number {
    const known = this.#colours.get(term);
    if (known !== undefined) return known;
    const later = this.#terms.findIndex((other) => other > term);
    const at = later === -1 ? this.#terms.length : later;
    const near = this.#terms
      .slice(Math.max(0, at - APART), at + APART)
      .map((other) => this.#colours.get(other));
    const colour = this.#firstFree((term - 1) % TERM_COLOURS, near);
    this.#terms.splice(at, 0, term);
    this.#colours.set(term, colour);
    return colour;
  }

  #firstFree(from: number, taken: readonly (number | undefined)[]): number {
    for (let i = 0; i < TERM_COLOURS; i++) {
      const colour = (from + i) % TERM_COLOURS;
      if (!taken.includes(colour)) return colour;
    }
    return from;
  }
}
