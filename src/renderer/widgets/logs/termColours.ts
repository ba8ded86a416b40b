import type { Term } from '../../../shared/basics/ids';
import { TERM_COLOURS } from '../ui/colours';

/** Number of known terms on each side of a term whose colours must differ from that term's colour. */
const APART = 2;

/** Assigns each term a stable colour, the same in all logs and different from those of neighbouring terms. */
export class TermColours {
  readonly #colours = new Map<Term, number>();
  /** Terms that have been assigned a colour, in ascending order. */
  readonly #terms: Term[] = [];

  /** Returns the zero-based palette index for a term, assigning an index on first use. */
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
