import { RANGE_COLOURS, type ColourName } from '../../../shared/figures/look';
import type { Timeouts } from '../../../shared/predict/advice';

export type RangeColours = ReadonlyMap<string, ColourName>;

export const colourKey = ({ minMs, maxMs, heartbeatMs }: Timeouts): string =>
  [minMs, maxMs, heartbeatMs].join();

/**
 * Gives each range a colour, by `colourKey`. A range that had one keeps it, and new ranges take the least used colours
 * in their order.
 */
export function rangeColours(before: RangeColours, ranges: readonly Timeouts[]): RangeColours {
  const keys = ranges.map(colourKey);
  const colours = new Map([...before].filter(([key]) => keys.includes(key)));
  const uses = (colour: ColourName): number => [...colours.values()].filter((used) => used === colour).length;
  for (const key of keys)
    if (!colours.has(key))
      colours.set(
        key,
        RANGE_COLOURS.reduce((least, colour) => (uses(colour) < uses(least) ? colour : least)),
      );
  return colours;
}
