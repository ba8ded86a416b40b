import { distance } from 'fastest-levenshtein';

/** Returns a suggestion such as ` Did you mean measure?`, or '' if no candidate is close to the typed text. */
export function didYouMean(typed: string, candidates: readonly string[]): string {
  const [nearest] = candidates
    .map((candidate) => ({ candidate, edits: distance(typed.toLowerCase(), candidate) }))
    .sort((a, b) => a.edits - b.edits);
  const isNear = nearest !== undefined && nearest.edits <= Math.max(2, typed.length / 4);
  return isNear ? ` Did you mean ${nearest.candidate}?` : '';
}
