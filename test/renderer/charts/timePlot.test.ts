import { describe, expect, it } from 'vitest';
import type { Colours } from '../../../src/renderer/widgets/ui/colours';
import { secondsAgo } from '../../../src/renderer/widgets/history/timeAxis';
import type { TimeLine } from '../../../src/renderer/widgets/charts/timeFigure';
import { drawTimePlot } from '../../../src/renderer/widgets/charts/timePlot';

const COLOURS: Colours = {
  isDark: false,
  surface: 'surface',
  text: 'text',
  soft: 'soft',
  faint: 'faint',
  line: 'line',
  lineStrong: 'lineStrong',
  inset: 'inset',
  accent: 'accent',
  warn: 'rgb(9, 9, 9)',
  bad: 'bad',
  nodes: [],
  terms: [],
  font: 'sans',
  mono: 'mono',
};

const LINE = '#3450d2ff';
const LAST_MINUTE = { label: 'time', min: -60, max: 0, tick: secondsAgo };
const line = (part: Partial<TimeLine>): TimeLine => ({ kind: 'line', points: [], colour: 'accent', ...part });

/** What is drawn on 164 × 122, or wider or less wide: letters of 5 px, so that the lines have 150 × 100 when a label has one letter. */
function drawn({ lines = [], cursor = null }: { lines?: TimeLine[]; cursor?: number | null }, width = 164) {
  const paths: { colour: unknown; path: string }[] = [];
  const words: { text: string; x: number; y: number }[] = [];
  let path = '';
  const pen: Record<string, unknown> = {
    measureText: (text: string) => ({ width: 5 * text.length }),
    beginPath: () => (path = ''),
    moveTo: (x: number, y: number) => (path += `M${x} ${y}`),
    lineTo: (x: number, y: number) => (path += `L${x} ${y}`),
    stroke: () => paths.push({ colour: pen['strokeStyle'], path }),
    fillText: (text: string, x: number, y: number) => words.push({ text, x, y }),
  };
  const context = new Proxy(pen, { get: (known, name: string) => known[name] ?? (() => undefined) });
  const area = drawTimePlot(
    context as unknown as CanvasRenderingContext2D,
    { width, height: 122 },
    { x: LAST_MINUTE, y: { label: '', min: 0, max: 4, whole: true, tick: String }, layers: lines },
    cursor,
    COLOURS,
  );
  return {
    area,
    words,
    of: (colour: string) => paths.filter((one) => one.colour === colour).map((p) => p.path),
  };
}

describe('the plot of the last minute', () => {
  it('leaves room for its widest label, and labels values and seconds', () => {
    const { area, words } = drawn({});
    expect(area).toEqual({ left: 10, right: 160, top: 4, bottom: 104 });
    expect(words.map(({ text }) => text)).toEqual([
      '0',
      '1',
      '2',
      '3',
      '4',
      'now',
      '−20 s',
      '−40 s',
      '−60 s',
    ]);
    expect(words.find(({ text }) => text === '−20 s')?.x).toBe(110 - 12.5);
  });

  it('labels fewer seconds if the labels would overlap', () => {
    const seconds = (width: number) =>
      drawn({}, width).words.flatMap(({ text }) => (/^−|now/.test(text) ? [text] : []));
    expect(seconds(150)).toEqual(['now', '−50 s']);
    expect(seconds(50)).toEqual(['now']);
  });

  it('draws a line through its points, straight or in steps', () => {
    const points = [
      { x: -60, y: 0 },
      { x: -30, y: 4 },
      { x: 0, y: 4 },
    ];
    expect(drawn({ lines: [line({ points })] }).of(LINE)).toEqual(['M10 104L85 4L160 4']);
    expect(drawn({ lines: [line({ points, stepped: true })] }).of(LINE)).toEqual([
      'M10 104L85 104L85 4L160 4',
    ]);
  });

  it('breaks a line at unknown values and resumes it afterwards', () => {
    const points = [
      { x: -60, y: 0 },
      { x: -40, y: 0 },
      { x: -38, y: NaN },
      { x: -30, y: 4 },
      { x: 0, y: 4 },
    ];
    expect(drawn({ lines: [line({ points })] }).of(LINE)).toEqual(['M10 104L60 104M85 4L160 4']);
    expect(drawn({ lines: [line({ points, stepped: true })] }).of(LINE)).toEqual([
      'M10 104L60 104L65 104M85 4L160 4',
    ]);
  });

  it('draws the shared cursor over the whole height', () => {
    expect(drawn({ cursor: -30 }).of('soft')).toEqual(['M85.5 4L85.5 104']);
  });
});
