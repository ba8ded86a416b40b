import { QUANTILES, type Figure16Line } from '../../../shared/reference/figure16';
import { FIGURE_16_MARKS } from '../../../shared/figures/figure16Figure';
import type { ReproducedLine } from '../../../shared/reference/reference';
import type { Point } from '../../widgets/charts/bucket';
import type { LabChart, LabDataset } from '../../widgets/charts/chartjs';
import { faded, type Colours } from '../../widgets/ui/colours';
import type { LineLook } from './lineLook';

/** One line of a panel, with what is known of it. */
export interface PanelLine {
  /** Its place among all lines of the figure. */
  readonly index: number;
  readonly line: Figure16Line;
  readonly look: LineLook;
  readonly ours: ReproducedLine | null;
}

export function publishedPoints({ published }: Figure16Line): Point[] {
  return FIGURE_16_MARKS.map((name) => ({ x: published[name], y: QUANTILES[name] }));
}

/** Each line as we simulated it, and the published quantiles as marks on it. */
export function datasetsOf(
  lines: readonly PanelLine[],
  highlighted: number | null,
  colours: Colours,
): LabDataset[] {
  return lines.flatMap(({ index, line, look, ours }) => {
    const full = colours.nodes[look.colour] ?? colours.text;
    const apart = highlighted !== null && highlighted !== index;
    const colour = apart ? faded(full, 0.22) : full;
    const emphasis = highlighted === index ? 1 : 0;
    const curve: LabDataset = {
      type: 'line',
      data: ours === null ? [] : [{ x: ours.steps[0]?.x ?? 0, y: 0 }, ...ours.steps],
      borderColor: colour,
      borderDash: [...look.dash],
      borderWidth: 1.7 + emphasis,
    };
    const marks: LabDataset = {
      type: 'line',
      data: publishedPoints(line),
      showLine: false,
      pointStyle: look.mark,
      pointRadius: 3.6 + emphasis,
      pointBorderWidth: 1.5,
      pointBorderColor: colour,
      pointBackgroundColor: colours.surface,
    };
    return [curve, marks];
  });
}

/** The line whose curve or marks come nearest to a place on the canvas; null when none is near. */
export function nearestLine(
  chart: LabChart,
  lines: readonly PanelLine[],
  xPx: number,
  yPx: number,
): number | null {
  const REACH_PX = 22;
  const { x, y } = chart.scales;
  if (x === undefined || y === undefined) return null;
  let nearest: number | null = null;
  let leastPx = REACH_PX;
  for (const { index, line, ours } of lines) {
    for (const point of [...publishedPoints(line), ...(ours?.steps ?? [])]) {
      const apartPx = Math.hypot(x.getPixelForValue(point.x) - xPx, y.getPixelForValue(point.y) - yPx);
      if (apartPx >= leastPx) continue;
      leastPx = apartPx;
      nearest = index;
    }
  }
  return nearest;
}
