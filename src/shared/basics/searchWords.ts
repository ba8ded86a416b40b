/** This file splits queries and labels into words, so that a search does not depend on how they are typed. */

const QUOTES = /["'`‘’‚“”„«»]/g;
/** A comma between phrases, or what stands for one in a printed line. The comma in `1,000` is none. */
const COMMA = /(?<!\d),|,(?!\d{3}(?!\d))|[;·]|(?<=\s)×(?=\s)/g;
/**
 * A number, a word, a part of a word like `PreVote`, or one other character that has a meaning, such as `%`, `→` or an
 * ideograph. Other punctuation only separates words.
 */
const WORD = /\d+(?:\.\d+)?|\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}[\p{Ll}\p{M}]*|[^\s\p{Pd}\p{Cf}_.…:?!¿¡()[\]{}]/gu;

/** Writes every apostrophe and dash as a keyboard does, in lower case. */
export function folded(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[‘’]/g, "'")
    .replaceAll(/[‐‑–—−]/g, '-');
}

/** Returns the words of a question as they are `folded`, without quotes or a sentence's punctuation, unless that is all. */
export function questionWords(query: string): string[] {
  const typed = folded(query).split(/\s+/).filter(Boolean);
  const bare = typed.map((word) => word.replaceAll(/^["'`‚“”„«»¿¡]+|["'`“”«»?？!.,;:…]+$/g, ''));
  return bare.some(Boolean) ? bare.filter(Boolean) : typed;
}

/** Splits a text at its spaces, and drops its quotes. Each comma is a piece of its own. */
export function piecesOf(text: string): string[] {
  return text.normalize().replaceAll(QUOTES, '').replaceAll(COMMA, ' , ').split(/\s+/).filter(Boolean);
}

/** A text in the forms by which a search compares it. */
export interface Wording {
  /** The text apart from case, quotes and the length of dashes. */
  readonly spelling: string;
  /** The words without anything between them, except that a space keeps two numbers apart: `150 300ms`. */
  readonly letters: string;
  /** The positions in `letters` at which a word begins or ends. */
  readonly edges: readonly number[];
  /** The words with `#` for each number and node letter, and no plurals: the same for `1 node` and `5 nodes`. */
  readonly pattern: string;
}

export function wordingOf(pieces: readonly string[]): Wording {
  const edges: number[] = [];
  let [letters, pattern] = ['', ''];
  for (const piece of pieces) {
    for (const found of (piece === ',' ? piece : piece.replaceAll(',', '')).match(WORD) ?? []) {
      const word = found.toLowerCase();
      if (isDigit(word[0]) && isDigit(letters.at(-1))) letters += ' ';
      edges.push(letters.length, letters.length + word.length);
      letters += word;
      pattern += isValue(word) ? '#' : word.replace(/s$/, '');
    }
  }
  return { spelling: folded(pieces.join(' ')), letters, edges, pattern };
}

const isDigit = (character = ''): boolean => character >= '0' && character <= '9';

/** Whether a word is a number or a single letter, which is how a node is named. */
export const isValue = (word: string): boolean => /^(\d|[a-z]$)/.test(word);
