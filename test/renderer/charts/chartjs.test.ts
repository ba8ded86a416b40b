import { expect, it } from 'vitest';
import { datasetsOf, optionsOf } from '../../../src/renderer/widgets/charts/chartjs';
import type { Colours } from '../../../src/renderer/widgets/ui/colours';
import type { Layer, Plot } from '../../../src/shared/figures/plot';

const axis = { label: 'ms', min: 0, max: 100, tick: String };
const plotOf = (...layers: Layer[]): Plot => ({ description: '', height: 0, x: axis, y: axis, layers });
const LIGHT = { isDark: false, surface: 'white' } as Colours;
const pathsOf = (layer: Layer) =>
  datasetsOf(plotOf(layer), LIGHT, null).map(({ data }) => data.map(({ x, y }) => `${x}:${y}`).join(' '));

it.each<[Layer, string[]]>([
  [{ kind: 'bars', colour: 'accent', barWidth: 40, points: [{ x: 20, y: 3 }] }, ['1:0 1:3 39:3 39:0']],
  [{ kind: 'band', colour: 'accent', points: [{ x: 1, low: 2, high: 3 }] }, ['1:2', '1:3']],
  [{ kind: 'whiskers', colour: 'accent', points: [{ x: 1, low: 2, high: 3 }] }, ['1:2 1:3']],
  [{ kind: 'spans', colour: 'accent', width: 2, points: [{ y: 1, low: 2, high: 3 }] }, ['2:1 3:1']],
  [{ kind: 'marks', colour: 'accent', points: [{ x: 7, label: '' }] }, ['7:0 7:100']],
  [{ kind: 'dots', colour: 'accent', shape: 'dot', points: [5, 2].map((x) => ({ x, y: 1 })) }, ['2:1 5:1']],
  [{ kind: 'line', colour: 'accent', points: [] }, []],
])('Chart.js gets the shape of %j', (layer, paths) => {
  expect(pathsOf(layer)).toEqual(paths);
});

it('the last layer is drawn in front in theme colours, and highlighting one layer fades the others', () => {
  const line = (name: string, onRight = false): Layer => ({
    kind: 'line',
    name,
    colour: 'accent',
    points: [{ x: 1, y: 1 }],
    onRight,
  });
  const plot = plotOf(line('back'), line('front', true));
  expect(datasetsOf(plot, { ...LIGHT, isDark: true }, 'back')).toMatchObject([
    { yAxisID: 'right', borderColor: '#8fa2ff38' },
    { yAxisID: 'y', borderColor: '#8fa2ffff' },
  ]);
});

it('an axis keeps its bounds and scale, and has fewer ticks when space is tight', () => {
  const plot = { ...plotOf(), y: { ...axis, min: 1, logarithmic: true } };
  const { x, y } = optionsOf(plot, LIGHT, true).scales!;
  expect(y).toMatchObject({ type: 'logarithmic', min: 1, max: 100, title: { display: true, text: 'ms' } });
  const ticksIn = (width: number) => {
    const scale = { width, ticks: [] as { value: number }[] };
    x!.afterBuildTicks!(scale as never);
    return scale.ticks.map(({ value }) => value);
  };
  expect([ticksIn(500), ticksIn(100)]).toEqual([
    [0, 20, 40, 60, 80, 100],
    [0, 50, 100],
  ]);
});
