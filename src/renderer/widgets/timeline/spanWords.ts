import { duration } from '../../basics/format';
import type { Span } from '../../state/cluster/laneState';

export const STATE_NAMES: Readonly<Record<Span['state'], string>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  refused: 'rejected by a majority',
  leader: 'leader',
  down: 'down',
  paused: 'paused',
  unknown: 'not in the logs',
};

/** Returns the longest label that fits a span's bar: state and term, the term alone, or ''. */
export function labelOf({ state, term }: Span, widthPx: number): string {
  if (term === null) return widthPx > STATE_NAMES[state].length * 6.2 + 8 ? STATE_NAMES[state] : '';
  const full = state === 'follower' ? `term ${term}` : `${STATE_NAMES[state]}, term ${term}`;
  const long = state === 'down' || state === 'refused' ? state : full;
  if (widthPx > long.length * 6.2 + 8) return long;
  return state !== 'down' && widthPx > 20 ? String(term) : '';
}

export function spanWords({ state, term, fromMs, toMs, cutOff }: Span, name: string): string {
  const where = cutOff ? ', cut off' : '';
  return `${name}: ${STATE_NAMES[state]}${where}${term === null ? '' : `, term ${term}`}, for ${duration(toMs - fromMs)}`;
}
