import { cached } from './cache';
import { isValue, piecesOf, wordingOf, type Wording } from './searchWords';

/**
 * This file searches the lists of runs, sweeps and deleted results. A query is read as a series of phrases, and finds
 * the items that match them all. A phrase that is a whole label matches only the items with that label. Any other
 * phrase matches the labels and notes in which it begins at a word.
 */

export interface Searchable {
  readonly labels: readonly string[];
  /** Labels that name a setting which is off or unstated. Their first word alone, or a later one, does not find them. */
  readonly defaults?: readonly string[];
  /** Texts that the list does not show, and that therefore never count as a whole label. */
  readonly notes?: readonly string[];
}

const KINDS = ['labels', 'defaults', 'notes'] as const satisfies readonly (keyof Searchable)[];

interface Entry extends Wording {
  readonly kind: (typeof KINDS)[number];
  /** The numbers of the items that have the text. */
  readonly items: number[];
}

/** A way to read the first pieces of a query, with the items that it finds. */
interface Reading {
  /** The number of phrases that are no whole label. */
  readonly partial: number;
  /** The number of pieces in those phrases. */
  readonly partialPieces: number;
  readonly items: ReadonlySet<number>;
}

export class SearchIndex<T> {
  readonly #items: T[] = [];
  readonly #entries: Entry[] = [];
  readonly #byText = {
    labels: new Map<string, Entry>(),
    defaults: new Map<string, Entry>(),
    notes: new Map<string, Entry>(),
  };

  static of<T>(items: readonly T[], textsOf: (item: T) => Searchable): SearchIndex<T> {
    const index = new SearchIndex<T>();
    for (const item of items) index.add(item, textsOf(item));
    return index;
  }

  add(item: T, texts: Searchable): void {
    for (const kind of KINDS) {
      const newEntry = (text: string): Entry => {
        const entry = { ...wordingOf(piecesOf(text)), kind, items: [] };
        this.#entries.push(entry);
        return entry;
      };
      for (const text of texts[kind] ?? [])
        cached(this.#byText[kind], text, newEntry).items.push(this.#items.length);
    }
    this.#items.push(item);
  }

  /** Returns the matching items, in the order in which they were added. */
  find(query: string): T[] {
    const pieces = piecesOf(query);
    // The best reading of the first n pieces, by n.
    const readings = new Map<number, Reading>();
    readings.set(0, { partial: 0, partialPieces: 0, items: new Set(this.#items.keys()) });
    for (const from of pieces.keys()) {
      const before = readings.get(from);
      if (before === undefined) continue;
      for (const { to, isWhole, entries } of phrasesFrom(pieces, from, this.#entries)) {
        const reading = {
          partial: before.partial + (isWhole ? 0 : 1),
          partialPieces: before.partialPieces + (isWhole ? 0 : to - from),
          items: entries === null ? before.items : before.items.intersection(itemsOf(entries)),
        };
        readings.set(to, betterOf(reading, readings.get(to)));
      }
    }
    const found = readings.get(pieces.length)?.items;
    return this.#items.filter((_, at) => found?.has(at));
  }
}

function itemsOf(entries: readonly Entry[]): Set<number> {
  const all = new Set<number>();
  for (const { items } of entries) for (const item of items) all.add(item);
  return all;
}

/**
 * Prefers whole labels, and then the reading in which a half-typed label takes in more. Equal readings both count, as
 * when "Narrow LAN" is one run's name, and another's name and tag.
 */
function betterOf(one: Reading, other: Reading | undefined): Reading {
  if (other === undefined) return one;
  const lead = other.partial - one.partial || one.partialPieces - other.partialPieces;
  if (lead === 0) return { ...one, items: one.items.union(other.items) };
  return lead > 0 ? one : other;
}

interface Phrase {
  /** The index of the first piece after the phrase. */
  readonly to: number;
  readonly isWhole: boolean;
  /** The texts that the phrase matches, or null for punctuation, which asks for nothing. */
  readonly entries: readonly Entry[] | null;
}

/** Yields the phrases that can begin at a piece of a query. */
function* phrasesFrom(pieces: readonly string[], from: number, all: readonly Entry[]): Generator<Phrase> {
  let [containing, alike] = [all, all];
  for (let to = from + 1; to <= pieces.length && containing.length + alike.length > 0; to += 1) {
    const phrase = wordingOf(pieces.slice(from, to));
    const { spelling, letters, pattern } = phrase;
    containing = containing.filter((entry) => entry.letters.includes(letters));
    alike = alike.filter((entry) => entry.kind !== 'notes' && entry.pattern.startsWith(pattern));
    if (belongTogether(pieces[to - 1], pieces[to])) continue;

    const equal = containing.filter((entry) => entry.kind !== 'notes' && entry.letters === letters);
    // The spelling tells the failure "leader-crash" from the kind "Leader crash".
    const spelt = equal.filter((entry) => entry.spelling === spelling);
    if (spelt.length > 0) yield { to, isWhole: true, entries: spelt };
    else if (letters === '' || letters === ',') {
      yield { to, isWhole: true, entries: null };
      return;
    } else if (equal.length > 0) yield { to, isWhole: true, entries: equal };
    else if (pieces[to - 1] !== ',' && !isBeforeItsTime(pieces, from, to, alike)) {
      const entries = containing.filter((entry) => isWithin(entry, phrase, to === pieces.length));
      // "3 nodes" stays one phrase among runs of five nodes. Its words apart would find those with seed 3.
      const isOtherValue = alike.length > 0 && pattern.includes('#') && /[^#]/.test(pattern);
      if (entries.length > 0 || isOtherValue) yield { to, isWhole: false, entries };
    }
  }
}

/**
 * Whether a phrase must not end between two pieces. Half of "no PreVote" or "PreVote off" would find the opposite, and
 * the "ms (p99 30)" of a latency could be found in a disk.
 */
function belongTogether(left = '', right = ','): boolean {
  return left !== ',' && right !== ',' && (/^(no|not|without)$/i.test(left) || /^(off$|ms$|\()/i.test(right));
}

/** Whether a phrase names a setting whose time follows, as in "disk 5 ms", where "5 ms" is not the latency. */
function isBeforeItsTime(
  pieces: readonly string[],
  from: number,
  to: number,
  labels: readonly Entry[],
): boolean {
  if (pieces[to + 1]?.toLowerCase() !== 'ms') return false;
  const { pattern } = wordingOf(pieces.slice(from, to + 2));
  return labels.some((label) => label.pattern.startsWith(pattern));
}

/** @param isLast whether the phrase ends the query, so that even a number may be half typed */
function isWithin({ kind, spelling, letters, edges }: Entry, phrase: Wording, isLast: boolean): boolean {
  const { length } = phrase.letters;
  const mayEndInWord = isLast || !isValue(phrase.letters.slice(phrase.edges.at(-2)));
  const isAt = (at: number): boolean =>
    letters.startsWith(phrase.letters, at) && (mayEndInWord || edges.includes(at + length));
  return kind === 'defaults' ? length > spelling.search(/[^a-z]|$/) && isAt(0) : edges.some(isAt);
}
