import { csvRows, type CsvTable } from '../../../shared/basics/csv';
import { slug } from '../../../shared/basics/slug';
import { figureSvg } from '../../../shared/figures/figureSvg';
import type { Chart, Figure } from '../../../shared/figures/plot';

const LONGEST_NAME = 80;

export type ChartFormat = 'png' | 'svg' | 'csv';

interface ChartFile {
  readonly fileName: string;
  readonly content: Blob;
  /** Number of data rows in a CSV file, or null for an image. */
  readonly rows: number | null;
}

/** Turns the description of a chart or table into a portable file name. */
export function fileNameFor(description: string, format: ChartFormat): string {
  return `${slug(description, LONGEST_NAME, 'chart')}.${format}`;
}

/** Renders a chart as a PNG, SVG or CSV file. @throws Error with a message for the user, e.g. if there is no data */
export async function chartFile(chart: Chart<Figure>, name: string, format: ChartFormat): Promise<ChartFile> {
  const fileName = fileNameFor(name, format);
  switch (format) {
    case 'svg':
      return {
        fileName,
        content: new Blob([figureSvg(chart, chart)], { type: 'image/svg+xml' }),
        rows: null,
      };
    case 'png':
      return { fileName, content: await pngOf(figureSvg(chart, chart)), rows: null };
    case 'csv': {
      const { columns, rows } = chart.data();
      if (rows.length === 0) throw new Error('There is no data in this chart yet.');
      return { fileName, content: csvBlob({ columns: Object.keys(columns), rows }), rows: rows.length };
    }
  }
}

export function csvBlob({ columns, rows }: CsvTable): Blob {
  return new Blob([csvRows([columns, ...rows])], { type: 'text/csv;charset=utf-8' });
}

/** Scale factor of exported PNGs, large enough for slides and print. */
const PIXELS = 3;

async function pngOf(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.naturalWidth * PIXELS;
  canvas.height = image.naturalHeight * PIXELS;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const picture = await new Promise<Blob | null>((resolve) => {
    canvas.toBlob(resolve, 'image/png');
  });
  if (picture === null)
    throw new Error('This browser cannot render the chart as PNG. Save it as SVG instead.');
  return picture;
}
