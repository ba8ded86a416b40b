import { describe, expect, it } from 'vitest';
import { moveWithin } from '../../../src/renderer/widgets/charts/mapKeys';
import { fits, labelStep, mapLayout } from '../../../src/shared/figures/mapLayout';

describe('on a heat map, the key', () => {
  const panels = [
    {
      value: 0,
      cells: [
        [0, 1],
        [2, 3],
      ],
    },
    {
      value: 1,
      cells: [
        [4, 5],
        [6, 7],
      ],
    },
  ];

  it.each([
    ['ArrowRight', 0, 1],
    ['ArrowRight', 1, 4],
    ['ArrowLeft', 6, 3],
    ['ArrowUp', 0, 2],
    ['ArrowDown', 2, 0],
    ['ArrowDown', 0, null],
    ['ArrowLeft', 0, null],
    ['Home', 7, 6],
    ['End', 2, 3],
    ['x', 2, null],
  ])('%s moves from cell %d to %s', (key, from, to) => {
    expect(moveWithin(panels, from, key)).toBe(to);
  });
});

describe('the layout of a map', () => {
  const spec = { width: 900, height: 560, panels: 1, rows: 8, columns: 9, rowLetters: 3 };

  it('fills the available space without exceeding it', () => {
    const layout = mapLayout(spec);
    expect(layout.width).toBeLessThanOrEqual(spec.width);
    expect(layout.height).toBeLessThanOrEqual(spec.height);
    expect(layout.width).toBeGreaterThan(spec.width * 0.9);
    expect(fits(layout, 5)).toBe(true);
  });

  it('places panels side by side if that gives the largest cells', () => {
    const layout = mapLayout({ ...spec, panels: 4, rows: 3, columns: 3 });
    const across = new Set(layout.panels.map(({ x }) => x)).size;
    expect(across).toBe(2);
    expect(layout.panels.map(({ first }) => first)).toEqual([true, false, true, false]);
    expect(layout.panels.map(({ last }) => last)).toEqual([false, false, true, true]);
    expect(layout.width).toBeLessThanOrEqual(spec.width);
    expect(layout.height).toBeLessThanOrEqual(spec.height);
  });

  it('omits numbers and labels that would overlap', () => {
    const tiny = mapLayout({ ...spec, rows: 40, columns: 60 });
    expect(fits(tiny, 5)).toBe(false);
    expect(labelStep(tiny.cellWidth, 3)).toBeGreaterThan(1);
    expect(labelStep(80, 3)).toBe(1);
  });
});
