import { folded, questionWords } from '../../shared/basics/searchWords';

/**
 * Returns the entries whose title contains every word of the query, in any order; titles that begin with the first word
 * come first. If no title matches, also searches the `about` text.
 */
export function matching<T extends { readonly title: string; readonly about: string }>(
  query: string,
  all: readonly T[],
): readonly T[] {
  const words = questionWords(query);
  const has = (text: string) => words.every((word) => folded(text).includes(word));
  const byTitle = all.filter((one) => has(one.title));
  const begins = (one: T) => (folded(one.title).startsWith(words[0] ?? '') ? 0 : 1);
  return byTitle.length > 0
    ? byTitle.sort((a, b) => begins(a) - begins(b))
    : all.filter((one) => has(`${one.title} ${one.about}`));
}
