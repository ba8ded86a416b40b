import { RANGE_COLOURS, type ColourName } from '../../../shared/figures/look';

export type RangeColours = ReadonlyMap<string, ColourName>;

/**
 * Gives each design a colour. A design that had one keeps it, and new ones take the least used colours in their order.
 *
 * @param keys the `designKey` of each design
 */
export function rangeColours(before: RangeColours, keys: readonly string[]): RangeColours {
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
