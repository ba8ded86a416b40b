import type { CsvValue } from '../basics/csv';
import type { Axis } from './axis';
import type { CellLook } from './cells';
import type { DotLook } from './dots';
import type { ColourName } from './look';
import type { Point } from './svg';

/** The one description of a chart. The window's canvases, the SVG, the legend, the table and the CSV derive from it. */
export interface Plot {
  /** The picture in one sentence, for a screen reader. */
  readonly description: string;
  /** The height in print, px. */
  readonly height: number;
  readonly x: Axis;
  readonly y: Axis;
  readonly right?: Axis;
  /** From back to front. */
  readonly layers: readonly Layer[];
  /** A second panel with the same x axis. */
  readonly beneath?: Plot;
}

/** The interval of y at an x. */
export interface Bounds {
  readonly x: number;
  readonly low: number;
  readonly high: number;
}

/** A vertical line with a label at its top. */
export interface Mark {
  readonly x: number;
  readonly label: string;
  /** Defaults to the layer's colour. */
  readonly colour?: ColourName;
}

export interface LineLayer {
  readonly kind: 'line';
  /** A `y` of NaN is a gap. */
  readonly points: readonly Point[];
  readonly width?: number;
  readonly dash?: readonly number[];
  /** Shades the area under the line. Only charts over time draw the shade. */
  readonly filled?: boolean;
  /** Raises the line by so many pixels, so that equal lines stay visible. */
  readonly asidePx?: number;
}

/** Coordinates are in the units of the axes, and widths of lines in pixels. */
export type Layer = {
  /** The entry in the legend. Layers with the same name share an entry. */
  readonly name?: string;
  readonly colour: ColourName;
  /** Uses the right axis. */
  readonly onRight?: boolean;
  /** A value holds until the next one. */
  readonly stepped?: boolean;
} & (
  | LineLayer
  | { readonly kind: 'bars'; readonly points: readonly Point[]; readonly barWidth: number }
  | { readonly kind: 'band' | 'whiskers'; readonly points: readonly Bounds[] }
  | ({ readonly kind: 'dots'; readonly points: readonly Point[] } & DotLook)
  | {
      readonly kind: 'spans';
      /** Intervals of x, each at a y. */
      readonly points: readonly { readonly y: number; readonly low: number; readonly high: number }[];
      readonly width: number;
      readonly opacity?: number;
    }
  | { readonly kind: 'marks'; readonly points: readonly Mark[] }
);

export const LINE_PX = 1.8;
export const OPACITY = { bars: 0.32, band: 0.16 } as const;

/** A value for each pair of two settings, with a panel for each value of a third. */
export interface MapPlot {
  readonly description: string;
  readonly columns: MapAxis;
  readonly rows: MapAxis;
  readonly panels: readonly MapPanel[];
  /** The colour bar. A tick's place is between 0 and 1. */
  readonly scale?: {
    readonly name: string;
    readonly ticks: readonly { readonly place: number; readonly text: string }[];
  };
  readonly key: readonly (CellLook & { readonly name: string })[];
}

export interface MapAxis {
  readonly label: string;
  readonly values: readonly string[];
}

export interface MapPanel {
  readonly title: string | null;
  /** Rows from the bottom. `words` is for a screen reader. */
  readonly cells: readonly (readonly (CellLook & { readonly id: number; readonly words: string })[])[];
  /** A highlighted position in columns and rows, which may lie between cells. */
  readonly marker?: Point;
}

export type Figure = Plot | MapPlot;

/** The numbers behind a chart. */
export interface ChartData {
  /** The CSV columns by name, each with the format of its numbers on screen. */
  readonly columns: Readonly<Record<string, (value: number) => string>>;
  readonly rows: readonly (readonly CsvValue[])[];
}

/** A figure that can be saved. */
export type Chart<Drawn extends Figure = Plot> = Drawn & {
  readonly title: string;
  /** The subtitle of a saved picture. */
  readonly about: string;
  readonly data: () => ChartData;
  /** The table on screen samples the named layers instead of listing `data`. */
  readonly isSampled?: boolean;
};
