import { inRoom } from '../basics/characters';
import { cellSvg } from './cells';
import { keySvg, SWATCH } from './key';
import { ink } from './look';
import { mapColour, STEPS } from './mapColours';
import { fits, GAP_PX, labelStep, mapLayout, TITLE_PX } from './mapLayout';
import type { MapPlot } from './plot';
import { element, shifted, type Drawing, type SvgElement } from './svg';
import { CHARACTER_PX, text } from './text';

/** On screen, a longer label is cut off, since each cell names its own settings there. */
const MOST_LETTERS = 28;
const LEGEND_LEFT_PX = 24;
const LEGEND_PX = 620;
const BAR = { most: 280, least: 120, height: 9, top: 25, room: 56 } as const;
const AXIS_NAME = { anchor: 'middle', weight: 540 } as const;

/**
 * Renders a heat map and its legend to fit `room`. The drawing exceeds `room` if cells would be too small to see.
 *
 * @param tabStop id of the cell that the Tab key focuses; if given, the cells get ARIA grid roles and labels
 */
export function mapSvg(map: MapPlot, room: Pick<Drawing, 'width' | 'height'>, tabStop?: number): Drawing {
  const { columns, panels } = map;
  const isGrid = tabStop !== undefined;
  const mostLetters = isGrid ? MOST_LETTERS : Infinity;
  const rowValues = map.rows.values.map((value) => inRoom(value, mostLetters));
  const legend = legendSvg(map, Math.min(LEGEND_PX, room.width - LEGEND_LEFT_PX));
  const spec = {
    width: room.width,
    height: room.height - legend.height,
    panels: panels.length,
    rows: rowValues.length,
    columns: columns.values.length,
    rowLetters: longest(rowValues),
    hasNamedRows: map.rows.isNamed,
  };
  const level = mapLayout(spec);
  const columnLetters = longest(columns.values);
  const isUpright = columns.isNamed === true && labelStep(level.cellWidth, columnLetters) > 1;
  const layout = isUpright
    ? mapLayout({ ...spec, uprightLetters: Math.min(mostLetters, columnLetters) })
    : level;
  const { cellWidth, cellHeight, panelWidth, panelHeight, left, bottom } = layout;
  const hasText = fits(
    layout,
    longest(panels.flatMap(({ cells }) => cells.flat().map((cell) => cell.text ?? ''))),
  );
  const xOf = (column: number) => column * (cellWidth + GAP_PX);
  const yOf = (row: number) => (rowValues.length - 1 - row) * (cellHeight + GAP_PX);
  const [rowStep, columnStep] = [labelStep(cellHeight, 1.4), labelStep(cellWidth, columnLetters)];
  const rowLabels = [
    ...rowValues.flatMap((value, row) =>
      row % rowStep === 0 ? text(value, -7, yOf(row) + cellHeight / 2 + 4, { anchor: 'end' }) : [],
    ),
    text(map.rows.label, 12 - left, panelHeight / 2, { ...AXIS_NAME, upright: true }),
  ];
  const columnLabels = [
    ...columns.values.flatMap((value, column) => {
      const x = xOf(column) + cellWidth / 2;
      if (isUpright)
        return text(inRoom(value, mostLetters), x + 4, panelHeight + 6, { anchor: 'end', upright: true });
      return column % columnStep === 0 ? text(value, x, panelHeight + 14, { anchor: 'middle' }) : [];
    }),
    text(columns.label, panelWidth / 2, panelHeight + bottom - 6, AXIS_NAME),
  ];
  const margin = Math.max(0, Math.floor((room.width - layout.width) / 2));
  const body = panels.map(({ title, cells }, i) => {
    const { x = 0, y = 0, first = false, last = false } = layout.panels[i] ?? {};
    const rows = cells.map((ofRow, row) =>
      element(
        'g',
        { role: isGrid ? 'row' : undefined },
        ofRow.map((cell, column) => {
          const { id, words } = cell;
          const grid = {
            role: 'gridcell',
            'data-cell': id,
            'aria-label': words,
            tabindex: id === tabStop ? 0 : -1,
          };
          const transform = `translate(${xOf(column)} ${yOf(row)})`;
          return element(
            'g',
            { transform, ...(isGrid && grid) },
            cellSvg(cell, cellWidth, cellHeight, hasText),
          );
        }),
      ),
    );
    const labels = [
      ...(title === null ? [] : [text(title, 0, 4 - TITLE_PX / 2, { colour: 'ink', weight: 580 })]),
      ...(first ? rowLabels : []),
      ...(last ? columnLabels : []),
    ];
    return shifted(x, y, [...rows, decoration(labels)]);
  });
  return {
    width: Math.max(layout.width, room.width),
    height: layout.height + legend.height,
    body: [
      shifted(margin, 0, body),
      shifted(Math.max(LEGEND_LEFT_PX, Math.min(margin + left, room.width - LEGEND_PX)), layout.height, [
        decoration(legend.body),
      ]),
    ],
  };
}

function decoration(children: readonly SvgElement[]): SvgElement {
  return element('g', { 'aria-hidden': 'true', 'pointer-events': 'none' }, children);
}

function legendSvg({ scale, key }: MapPlot, width: number): Omit<Drawing, 'width'> {
  const entries = key.map((cell) => ({
    name: cell.name,
    swatch: cellSvg(cell, SWATCH.width, SWATCH.height, false),
  }));
  if (scale === undefined) {
    const { height, body } = keySvg(entries, width);
    return { height: height + 4, body: [shifted(0, 6, body)] };
  }
  const barWidth = Math.max(BAR.least, Math.min(BAR.most, width / 2));
  const beside = keySvg(entries, width - barWidth - 28);
  const bar = Array.from({ length: STEPS }, (_, step) => {
    const x = (step * barWidth) / STEPS;
    const fill = ink(mapColour((step + 0.5) / STEPS));
    return element('rect', { x, y: BAR.top, width: barWidth - x, height: BAR.height, fill });
  });
  const ticks = apart(scale.ticks.map((tick) => ({ ...tick, x: tick.place * barWidth })));
  return {
    height: Math.max(BAR.room, BAR.top + beside.height),
    body: [
      text(scale.name, 0, 18, { weight: 540 }),
      ...bar,
      ...ticks.map((tick) => text(tick.text, tick.x, 47, { anchor: 'middle' })),
      shifted(barWidth + 28, BAR.top, beside.body),
    ],
  };
}

/** Drops ticks whose labels would overlap. The lowest tick has priority, then the others from the top down. */
function apart<Tick extends { readonly x: number; readonly text: string }>(ticks: readonly Tick[]): Tick[] {
  const kept: Tick[] = [];
  for (const tick of [...ticks.slice(0, 1), ...ticks.slice(1).reverse()]) {
    const touches = (other: Tick) =>
      Math.abs(other.x - tick.x) < ((other.text.length + tick.text.length) * CHARACTER_PX) / 2 + 8;
    if (!kept.some(touches)) kept.push(tick);
  }
  return kept;
}

function longest(values: readonly string[]): number {
  return values.reduce((most, { length }) => Math.max(most, length), 0);
}
