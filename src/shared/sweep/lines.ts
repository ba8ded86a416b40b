import { inSeries } from '../basics/format';
import { inSentence } from '../settings/setting';
import { SETTINGS } from '../settings/settings';
import { withUnit } from '../settings/valueForms';
import type { SweepAxis } from './axis';
import { cellAt, gridSize, placesOf } from './grid';
import { axisLook } from './readings';

/** Returns a sweep's lines: the cells along one axis by ascending value, for each combination of the other axes. */
export function linesAlong(axes: readonly SweepAxis[], along: number): number[][] {
  const axis = axes[along];
  if (axis === undefined) return [];
  const rest = axes.map((other) => (other === axis ? { values: [''] } : other));
  return Array.from({ length: gridSize(rest) }, (_, nth) =>
    ascending(axis).map((place) => cellAt(axes, placesOf(rest, nth).with(along, place))),
  );
}

function ascending({ parameter, values }: SweepAxis): number[] {
  const sizes = values.map((value) => SETTINGS[parameter].order(value));
  return values.map((_, place) => place).sort((a, b) => (sizes[a] ?? 0) - (sizes[b] ?? 0));
}

/** Returns the axes that tell one line from another. */
export function axesAcross(axes: readonly SweepAxis[], along: number): SweepAxis[] {
  return axes.filter(({ values }, i) => i !== along && values.length > 1);
}

/** Names some of a sweep's lines, such as " for latency 2 ms to 15 ms". Returns '' if they are all of its lines. */
export function linesInWords(
  axes: readonly SweepAxis[],
  along: number,
  lines: readonly (readonly number[])[],
): string {
  const across = axesAcross(axes, along);
  const all = gridSize(across);
  if (lines.length === all) return '';
  if (across.length > 1 && lines.length > 1) return ` in ${lines.length} of ${all} cases`;
  const parts = across.map((axis) => {
    const places = lines.map(([cell = 0]) => placesOf(axes, cell)[axes.indexOf(axis)]);
    const order = ascending(axis);
    const values = order.filter((place) => places.includes(place)).map((place) => valueInWords(axis, place));
    const isMeant = (place: number): boolean => places.includes(place);
    const isSpan =
      values.length > 2 && order.findLastIndex(isMeant) - order.findIndex(isMeant) < values.length;
    const named = isSpan ? [values[0], values.at(-1)].join(' to ') : inSeries(values, 'or');
    return withLabel(axis, named);
  });
  return ` for ${inSeries(parts)}`;
}

/** Names values of an axis: "5 nodes", "latency 2 ms". */
export function withLabel(axis: SweepAxis, values: string): string {
  if (axis.parameter !== 'nodes') return `${labelOf(axis)} ${values}`;
  return values === '1' ? '1 node' : `${values} nodes`;
}

export const labelOf = (axis: SweepAxis): string => inSentence(axisLook(axis).label);

export function valueInWords(axis: SweepAxis, place: number): string {
  const { values, unit } = axisLook(axis);
  return withUnit(values[place] ?? '', unit);
}
