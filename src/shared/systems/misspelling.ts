import { distance } from 'fastest-levenshtein';

const wordsIn = (name: string): string[] => name.split(/[-_.]|(?<=[a-z])(?=[A-Z])/);
const lettersOf = (words: readonly string[]): string => words.join('').toLowerCase();
const sorted = (letters: string): string => letters.split('').sort().join('');

/** Returns a pattern, to be matched in any case, for the words of a key with any separators. */
export function wordsOf(key: string): string {
  return wordsIn(key).join('[-_. ]?');
}

/**
 * Whether a name, in any case and after any prefix, is a key with one wrong letter, or with two that are swapped or
 * missing. Two other letters make another word, as in `eviction-timeout`.
 */
export function isMisspelling(name: string, key: string): boolean {
  const wanted = lettersOf(wordsIn(key));
  const words = wordsIn(name);
  if (lettersOf(words).endsWith(wanted)) return false;
  let typed = '';
  return words.toReversed().some((word) => {
    typed = word.toLowerCase() + typed;
    if (Math.abs(typed.length - wanted.length) > 2) return false;
    // Without its unit, Redpanda's key has the letters of etcd's, so only the key's own spelling counts.
    if (`${typed}ms` === wanted) return `.${name}`.endsWith(`.${key.slice(0, -3)}`);
    const edits = distance(typed, wanted);
    return edits === 1 || (edits === 2 && (typed.length < wanted.length || sorted(typed) === sorted(wanted)));
  });
}
