import type { CsvValue } from '../basics/csv';
import type { Tested } from '../settings/columns';
import type { Axis } from './axis';
import type { CellLook } from './cells';
import type { DotLook } from './dots';
import type { ColourName } from './look';
import type { Drawing, Point } from './svg';

/** A declarative chart definition, from which the UI canvas, the SVG and the legend are drawn. */
export interface Plot {
  /** A one-sentence description of the chart for screen readers. */
  readonly description: string;
  /** The chart's height in reports and exported SVG, px. */
  readonly height: number;
  readonly x: Axis;
  readonly y: Axis;
  readonly right?: Axis;
  /** The layers in drawing order, from back to front. */
  readonly layers: readonly Layer[];
  /** A second plot, drawn below this plot with the same x axis. */
  readonly beneath?: Plot;
}

/** A y interval at one x value, used for confidence bands and error bars. */
export interface Bounds {
  readonly x: number;
  readonly low: number;
  readonly high: number;
}

/** A vertical line with a label at its top. */
export interface Mark {
  readonly x: number;
  readonly label: string;
  /** The marker line's colour. Defaults to the layer's colour. */
  readonly colour?: ColourName;
}

export interface LineLayer {
  readonly kind: 'line';
  /** The line's points. A `y` of NaN leaves a gap. */
  readonly points: readonly Point[];
  readonly width?: number;
  readonly dash?: readonly number[];
  /** Upward offset of the line in px, which keeps coinciding lines visible. */
  readonly asidePx?: number;
}

/** One data series of a plot. Coordinates are in axis units, and line widths are in px. */
export type Layer = {
  /** The layer's label in the legend. Layers with the same name share an entry. */
  readonly name?: string;
  readonly colour: ColourName;
  readonly onRight?: boolean;
  /** Whether to draw a step function, in which each value holds until the next point. */
  readonly stepped?: boolean;
} & (
  | LineLayer
  | { readonly kind: 'bars'; readonly points: readonly Point[]; readonly barWidth: number }
  | { readonly kind: 'band' | 'whiskers'; readonly points: readonly Bounds[] }
  | ({ readonly kind: 'dots'; readonly points: readonly Point[] } & DotLook)
  | {
      readonly kind: 'spans';
      /** Horizontal intervals from `low` to `high` on the x axis, each drawn at height `y`. */
      readonly points: readonly { readonly y: number; readonly low: number; readonly high: number }[];
      readonly width: number;
      readonly opacity?: number;
    }
  | { readonly kind: 'marks'; readonly points: readonly Mark[] }
);

export const LINE_PX = 1.8;
export const OPACITY = { bars: 0.32, band: 0.16 } as const;

/** A heat map over two settings, with one panel per value of an optional third setting. */
export interface MapPlot {
  readonly description: string;
  readonly columns: MapAxis;
  readonly rows: MapAxis;
  readonly panels: readonly MapPanel[];
  /** The colour bar. Each tick's `place` is its position along the bar, from 0 to 1. */
  readonly scale?: {
    readonly name: string;
    readonly ticks: readonly { readonly place: number; readonly text: string }[];
  };
  readonly key: readonly (CellLook & { readonly name: string })[];
}

export interface MapAxis extends Pick<Axis, 'isNamed'> {
  readonly label: string;
  readonly values: readonly string[];
}

export interface MapPanel {
  readonly title: string | null;
  /** The cells as `cells[row][column]`, with row 0 at the bottom. `words` is the screen reader label. */
  readonly cells: readonly (readonly (CellLook & { readonly id: number; readonly words: string })[])[];
}

/** A figure with a layout of its own. */
export interface DrawnFigure {
  readonly description: string;
  /** Draws the figure for an export of the given width, px. */
  readonly draw: (width: number) => Drawing;
}

export type Figure = Plot | MapPlot | DrawnFigure;

export interface ChartData {
  /** The CSV column names, each with the function that formats its numbers on screen. */
  readonly columns: Readonly<Record<string, (value: number) => string>>;
  readonly rows: readonly (readonly CsvValue[])[];
  /** The settings of each row. Absent if the data is from a cluster outside the lab. */
  readonly tested?: readonly (Tested | undefined)[];
}

/** The settings behind a part of a chart. */
export interface Source extends Tested {
  /** Absent for a prediction, and for what happened on the live cluster. */
  readonly trials?: number;
}

export interface ChartTable {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export type Chart<Drawn extends Figure = Plot> = Drawn & {
  readonly title: string;
  /** The subtitle. In an exported image it starts the caption, which goes on with `sources`. */
  readonly about: string;
  /** Replaces an exported image's caption. The first paragraph goes above the chart, and the others below it. */
  readonly caption?: () => readonly string[];
  readonly sources: () => readonly Source[];
  readonly data: () => ChartData;
  /** If true, the on-screen data table samples the named layers instead of listing the rows of `data`. */
  readonly isSampled?: boolean;
  /** Builds the on-screen data table, if it should differ from `data`. */
  readonly table?: () => ChartTable;
};
