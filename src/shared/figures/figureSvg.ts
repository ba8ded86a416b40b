import { inRoom } from '../basics/characters';
import { FONT, ink } from './look';
import { mapSvg } from './mapSvg';
import type { Chart, Figure } from './plot';
import { plotSvg } from './plotSvg';
import { element, shifted, svgText } from './svg';
import { CHARACTER_PX, text, TEXT_PX } from './text';

const WIDTH = 720;
const HEADING_PX = 52;
const MARGIN_PX = 16;
const TITLE_CHARACTER_PX = 8.2;
/** Layout of an exported heat map: px per row of cells, px for labels and the legend, and panels per row. */
const MAP = { row: 36, around: 130, panelsAcross: 3 } as const;

/** Renders a figure as a standalone SVG on white. Reports omit `heading`, because they add a caption. */
export function figureSvg(figure: Figure, heading?: Pick<Chart, 'title' | 'about'>): string {
  const drawing =
    'panels' in figure
      ? mapSvg(figure, {
          width: WIDTH,
          height:
            Math.ceil(figure.panels.length / MAP.panelsAcross) * figure.rows.values.length * MAP.row +
            MAP.around,
        })
      : 'draw' in figure
        ? figure.draw(WIDTH)
        : plotSvg(figure, WIDTH);
  const top = heading === undefined ? 0 : HEADING_PX;
  const size = { width: Math.max(WIDTH, drawing.width), height: top + drawing.height };
  const room = size.width - 2 * MARGIN_PX;
  const font = { 'font-family': FONT, 'font-size': TEXT_PX, 'font-variant-numeric': 'tabular-nums' };
  const viewBox = `0 0 ${size.width} ${size.height}`;
  return svgText(
    element('svg', { xmlns: 'http://www.w3.org/2000/svg', viewBox, ...size, role: 'img', ...font }, [
      element('title', {}, [figure.description]),
      element('rect', { ...size, fill: ink('paper') }),
      ...(heading === undefined
        ? []
        : [
            text(inRoom(heading.title, room / TITLE_CHARACTER_PX), MARGIN_PX, 26, {
              colour: 'ink',
              size: 15,
              weight: 600,
            }),
            text(inRoom(heading.about, room / CHARACTER_PX), MARGIN_PX, 43),
          ]),
      shifted(0, top, drawing.body),
    ]),
  );
}
