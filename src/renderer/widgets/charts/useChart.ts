import { onBeforeUnmount, onMounted, watch, type ShallowRef } from 'vue';
import { useColours, type Colours } from '../ui/colours';
import { drawLoop } from '../../basics/drawLoop';
import type { Point } from './bucket';
import { Chart, type LabChart, type LabDataset, type LabOptions } from './chartjs';

export interface ChartSpec {
  readonly canvas: Readonly<ShallowRef<HTMLCanvasElement | null>>;
  /** Least time between two draws, ms. */
  readonly intervalMs: number;
  readonly options: (colours: Colours) => LabOptions;
  /**
   * What to draw now: the datasets, and any change to the axes made on the options handed in. Null when nothing has
   * changed since the last call.
   */
  readonly data: (options: LabOptions, colours: Colours, localMs: number) => readonly LabDataset[] | null;
}

/**
 * A Chart.js chart outside of Vue's reactivity, drawn by the window's one loop and made anew when the theme changes.
 * Returns a getter of the chart.
 */
export function useChart(spec: ChartSpec): { readonly chart: () => LabChart | null } {
  const colours = useColours();
  let chart: LabChart | null = null;
  let stop: (() => void) | null = null;

  const destroy = () => {
    chart?.destroy();
    chart = null;
  };
  const make = () => {
    destroy();
    if (spec.canvas.value === null) return;
    chart = new Chart<'line' | 'bar', Point[]>(spec.canvas.value, {
      type: 'line',
      data: { datasets: [] },
      options: spec.options(colours.value),
    });
  };
  onMounted(() => {
    make();
    stop = drawLoop.add({
      intervalMs: spec.intervalMs,
      draw: (localMs) => {
        if (chart === null) return;
        const datasets = spec.data(chart.options, colours.value, localMs);
        if (datasets === null) return;
        chart.data.datasets = [...datasets];
        chart.update('none');
      },
    });
  });
  watch(colours, make);
  onBeforeUnmount(() => {
    stop?.();
    destroy();
  });
  return { chart: () => chart };
}
