import { nodeLetter } from '../../../shared/basics/ids';
import type { LabEvent } from '../../../shared/cluster/labEvent';

/** Returns an event's label, e.g. "partition AB / CDE", and a brief form of it, e.g. "partition". */
export function markWords({ marker, text, partition }: LabEvent): readonly [full: string, brief: string] {
  const words = (marker ?? text).replace(/^election (?=timeout )/, '');
  return [words, partition === undefined ? words.replace(/^timeout /, '') : 'partition'];
}

/**
 * Gives a partition the label that scripts expect in the chart's CSV, e.g. "partition A B | C D E".
 *
 * @param mostListed a side with more nodes is written as their number
 */
export function withCsvMarker(event: LabEvent, mostListed = Infinity): LabEvent {
  const sides = event.partition?.map((side) =>
    side.length > mostListed ? `${side.length} nodes` : side.map(nodeLetter).join(' '),
  );
  return sides === undefined ? event : { ...event, marker: `partition ${sides.join(' | ')}` };
}
