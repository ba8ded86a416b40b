import { versionedCsv, type CsvTable } from '../../../shared/basics/csv';
import { slug } from '../../../shared/basics/slug';
import { figureSvg } from '../../../shared/figures/figureSvg';
import type { Chart, Figure } from '../../../shared/figures/plot';
import type { WindowContent } from '../../../shared/results/export';
import { withSettingColumns } from '../../../shared/settings/columns';

const LONGEST_NAME = 200;
/** Scale factor of exported PNGs, large enough for slides and print. */
const PIXELS = 3;
const PNG_URL_START = 'data:image/png;base64,';

export type ChartFormat = 'png' | 'svg' | 'csv';

/** Turns the description of a chart or table into a portable file name. */
export function fileNameFor(description: string, format: ChartFormat | 'html'): string {
  return `${slug(description, LONGEST_NAME, 'chart')}.${format}`;
}

export function textContent(text: string): WindowContent {
  return { text, encoding: 'utf8', rows: null };
}

export function tableContent({ columns, rows }: CsvTable, version: string): WindowContent {
  return { ...textContent(versionedCsv([columns, ...rows], version)), rows: rows.length };
}

/** @throws Error with a message for the user if the chart has no data */
export function chartTable(chart: Chart<Figure>): CsvTable {
  const { columns, rows, tested } = chart.data();
  if (rows.length === 0) throw new Error('There is no data in this chart yet.');
  const table = { columns: Object.keys(columns), rows };
  return tested === undefined ? table : withSettingColumns(table, tested);
}

export async function pictureContent(chart: Chart<Figure>, format: 'png' | 'svg'): Promise<WindowContent> {
  const svg = figureSvg(chart, chart);
  if (format === 'svg') return textContent(svg);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.naturalWidth * PIXELS;
  canvas.height = image.naturalHeight * PIXELS;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const url = canvas.toDataURL('image/png');
  if (!url.startsWith(PNG_URL_START))
    throw new Error('This browser cannot render the chart as PNG. Save it as SVG instead.');
  return { text: url.slice(PNG_URL_START.length), encoding: 'base64', rows: null };
}
