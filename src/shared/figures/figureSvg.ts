import { FONT, ink } from './look';
import { mapSvg } from './mapSvg';
import type { Chart, Figure } from './plot';
import { plotSvg } from './plotSvg';
import { element, shifted, svgText, type Drawing, type SvgElement } from './svg';
import { linesOf, text, TEXT_PX } from './text';
import { captionOf } from './caption';

const WIDTH = 720;
const MARGIN_PX = 16;
/** The width of a character and the height of a line, px. The widths have room for a wider font than the intended one. */
const TITLE = { character: 9.4, line: 20 } as const;
const CAPTION = { character: 6.3, line: 16 } as const;
const PARAGRAPH_GAP_PX = 6;
/** Layout of an exported heat map: px per row of cells, px for labels and the legend, and panels per row. */
const MAP = { row: 36, around: 130, panelsAcross: 3 } as const;

/** Renders a figure as a standalone SVG on white. Reports omit `heading`, because they add a caption. */
export function figureSvg(
  figure: Figure,
  heading?: Pick<Chart, 'title' | 'about' | 'sources' | 'caption'>,
): string {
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
  const width = Math.max(WIDTH, drawing.width);
  const room = width - 2 * MARGIN_PX;
  const [caption = '', ...notes] = heading ? (heading.caption?.() ?? [captionOf(heading)]) : [];
  const below = notesSvg(notes, room);
  const above = heading && headingSvg(heading.title, caption, room);
  const top = above?.height ?? 0;
  const size = { width, height: top + drawing.height + below.height };
  const font = { 'font-family': FONT, 'font-size': TEXT_PX, 'font-variant-numeric': 'tabular-nums' };
  const viewBox = `0 0 ${size.width} ${size.height}`;
  return svgText(
    element('svg', { xmlns: 'http://www.w3.org/2000/svg', viewBox, ...size, role: 'img', ...font }, [
      element('title', {}, [figure.description]),
      element('rect', { ...size, fill: ink('paper') }),
      ...(above?.body ?? []),
      shifted(0, top, drawing.body),
      shifted(0, top + drawing.height, below.body),
    ]),
  );
}

function headingSvg(title: string, caption: string, room: number): Omit<Drawing, 'width'> {
  const titleLines = linesOf(title, room / TITLE.character);
  const captionLines = linesOf(caption, room / CAPTION.character);
  const captionTop = 7 + titleLines.length * TITLE.line;
  return {
    height: captionTop + captionLines.length * CAPTION.line + 10,
    body: [
      ...titleLines.map((line, at) =>
        text(line, MARGIN_PX, 6 + (at + 1) * TITLE.line, { colour: 'ink', size: 15, weight: 600 }),
      ),
      ...captionLines.map((line, at) => text(line, MARGIN_PX, captionTop + (at + 1) * CAPTION.line)),
    ],
  };
}

function notesSvg(paragraphs: readonly string[], room: number): Omit<Drawing, 'width'> {
  const body: SvgElement[] = [];
  let y = 0;
  for (const paragraph of paragraphs) {
    for (const line of linesOf(paragraph, room / CAPTION.character)) {
      y += CAPTION.line;
      body.push(text(line, MARGIN_PX, y));
    }
    y += PARAGRAPH_GAP_PX;
  }
  return { height: y === 0 ? 0 : y + PARAGRAPH_GAP_PX, body };
}
