import type { LabEvent } from '../../../shared/cluster/labEvent';

/** Most nodes of a partition's side that a label lists. */
const MOST_LISTED = 6;

/** Returns an event's label, e.g. "partition A | 24 nodes", and a brief form of it, e.g. "partition". */
export function markWords({ marker, text }: LabEvent): readonly [full: string, brief: string] {
  const words = (marker ?? text).replace(/^election (?=timeout )/, '');
  const sides = /^partition (.*)/.exec(words)?.[1]?.split(' | ');
  if (sides === undefined) return [words, words.replace(/^timeout /, '')];
  const named = sides.map((side) => {
    const { length } = side.split(' ');
    return length > MOST_LISTED ? `${length} nodes` : side;
  });
  return [`partition ${named.join(' | ')}`, 'partition'];
}
