import {
  Chart,
  Filler,
  LinearScale,
  LineController,
  LineElement,
  LogarithmicScale,
  PointElement,
  type ChartDataset,
  type ChartOptions,
  type PointStyle,
  type Scale,
} from 'chart.js';
import { ticksOf, type Axis } from '../../../shared/figures/axis';
import { DOT_PX, type DotShape } from '../../../shared/figures/dots';
import { LINE_PX, OPACITY, type Layer, type Plot } from '../../../shared/figures/plot';
import type { Point } from '../../../shared/figures/svg';
import { paint, type Colours } from '../ui/colours';
import { TYPE_PX } from '../ui/typeScale';
import { tickLines } from '../../../shared/figures/text';

Chart.register(Filler, LinearScale, LineController, LineElement, LogarithmicScale, PointElement);

export { Chart };

type Dataset = ChartDataset<'line', Point[]>;

/** Minimum space per tick on each axis, px. */
const TICK_PX = { bottom: 46, left: 24, right: 24 } as const;
/** The gap on each side of a bar, as a fraction of its width. */
const BAR_GAP = 0.025;
const FADED = 0.22;
const POINT_STYLES: Readonly<Record<DotShape, PointStyle>> = {
  dot: 'circle',
  square: 'rect',
  triangle: 'triangle',
  diamond: 'rectRot',
  cross: 'crossRot',
  plus: 'cross',
  star: 'star',
};

/** Builds the Chart.js options for a plot. `titled` shows the labels of all axes, or with 'x' only the x axis. */
export function optionsOf(
  { x, y, right }: Plot,
  colours: Colours,
  titled: boolean | 'x',
): ChartOptions<'line'> {
  const font = { family: colours.font, size: TYPE_PX.tick };
  const scale = (axis: Axis, position: keyof typeof TICK_PX) => ({
    type: axis.logarithmic === true ? ('logarithmic' as const) : ('linear' as const),
    position,
    min: axis.min,
    max: axis.max,
    border: { display: false },
    grid: { display: position === 'left' || axis.hasGrid === true, color: colours.line, drawTicks: false },
    title: {
      display: (titled === true || (titled === 'x' && axis === x)) && axis.label !== '',
      text: axis.label,
      color: colours.soft,
      font: { ...font, size: TYPE_PX.small },
    },
    ticks: {
      color: colours.faint,
      font,
      padding: 5,
      maxRotation: axis.isNamed === true ? 90 : 0,
      autoSkip: axis.isNamed !== true,
      autoSkipPadding: position === 'bottom' ? 10 : 2,
      callback: (value: number | string) => {
        const label = axis.tick(Number(value));
        return position === 'left' && axis.isNamed === true ? tickLines(label) : label;
      },
    },
    afterBuildTicks(built: Scale) {
      const room = (position === 'bottom' ? built.width : built.height) / TICK_PX[position];
      built.ticks = ticksOf({ ...axis, ticks: Math.max(2, Math.min(axis.ticks ?? 5, room)) }).map(
        (value) => ({ value }),
      );
    },
  });
  return {
    animation: false,
    parsing: false,
    maintainAspectRatio: false,
    events: [],
    layout: { padding: { top: 4, right: 4 } },
    elements: { point: { radius: 0 }, line: { borderJoinStyle: 'round' } },
    scales: { x: scale(x, 'bottom'), y: scale(y, 'left'), ...(right && { right: scale(right, 'right') }) },
  };
}

/** Builds the Chart.js datasets for a plot. If `highlighted` is set, layers with another name are faded. */
export function datasetsOf(plot: Plot, colours: Colours, highlighted: string | null): Dataset[] {
  // Reverse the layers, because Chart.js draws the first dataset last.
  return plot.layers.toReversed().flatMap((layer) => {
    if (layer.points.length === 0) return [];
    const strength = highlighted === null || highlighted === layer.name ? 1 : FADED;
    const colour = (opacity = 1) => paint(colours, layer.colour, strength * opacity);
    const common = {
      yAxisID: layer.onRight === true ? 'right' : 'y',
      stepped: layer.stepped === true,
      borderColor: colour(),
    };
    return partsOf(layer, plot.y, colour, colours.surface).map((part) => ({ ...common, ...part }));
  });
}

/** Converts a plot layer to Chart.js datasets. With parsing disabled, Chart.js requires points in ascending x. */
function partsOf(layer: Layer, y: Axis, colour: (opacity?: number) => string, paper: string): Dataset[] {
  const upright = (x: number, low: number, high: number) => [low, high].map((end) => ({ x, y: end }));
  switch (layer.kind) {
    case 'line':
      return [
        { data: [...layer.points], borderWidth: layer.width ?? LINE_PX, borderDash: [...(layer.dash ?? [])] },
      ];
    case 'bars': {
      const half = layer.barWidth * (0.5 - BAR_GAP);
      const data = layer.points.flatMap((bar) => [
        ...upright(bar.x - half, 0, bar.y),
        ...upright(bar.x + half, bar.y, 0),
      ]);
      return [{ data, borderWidth: 0, fill: 'origin', backgroundColor: colour(OPACITY.bars) }];
    }
    case 'band': {
      const edge = (side: 'low' | 'high') => ({
        data: layer.points.map((at) => ({ x: at.x, y: at[side] })),
        borderWidth: 0,
      });
      return [edge('low'), { ...edge('high'), fill: '-1', backgroundColor: colour(OPACITY.band) }];
    }
    case 'dots': {
      const { points, shape, size = DOT_PX, hollow = false } = layer;
      const look = { pointStyle: POINT_STYLES[shape], pointRadius: size, pointBorderWidth: 1.5 };
      const data = points.toSorted((a, b) => a.x - b.x);
      return [{ ...look, data, showLine: false, clip: 2 * size, backgroundColor: hollow ? paper : colour() }];
    }
    case 'spans':
      return layer.points.map((span) => ({
        data: [span.low, span.high].map((x) => ({ x, y: span.y })),
        borderWidth: layer.width,
        borderColor: colour(layer.opacity),
      }));
    case 'whiskers':
      return layer.points.map(({ x, low, high }) => ({
        data: upright(x, low, high),
        borderWidth: 1,
        pointStyle: 'line',
        pointRadius: 4,
      }));
    case 'marks':
      return layer.points.map(({ x }) => ({
        data: upright(x, y.min, y.max),
        borderWidth: 1.5,
        borderDash: [2, 3],
      }));
  }
}
