import { distance } from 'fastest-levenshtein';

/** ` Did you mean measure?`, or nothing where no candidate is near what was typed. */
export function didYouMean(typed: string, candidates: readonly string[]): string {
  const [nearest] = candidates
    .map((candidate) => ({ candidate, edits: distance(typed.toLowerCase(), candidate) }))
    .sort((a, b) => a.edits - b.edits);
  const isNear = nearest !== undefined && nearest.edits <= Math.max(2, typed.length / 4);
  return isNear ? ` Did you mean ${nearest.candidate}?` : '';
}
