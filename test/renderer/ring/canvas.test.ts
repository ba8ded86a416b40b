import { expect, it, onTestFinished, vi } from 'vitest';
import { drawLoop } from '../../../src/renderer/basics/drawLoop';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { oneWindow } from '../support';

const { start } = oneWindow();

it('a paused ring is repainted only when it shows another moment', async () => {
  const add = vi.spyOn(drawLoop, 'add').mockReturnValue(() => undefined);
  onTestFinished(() => {
    add.mockRestore();
  });
  const { pass, press } = await start({ settings: FIRST_SETTINGS });
  await pass(1500);
  const canvas = document.querySelector<HTMLCanvasElement>('.ring canvas')!;
  const context = Object.assign(canvas.getContext('2d')!, { clearRect: vi.fn() });
  Object.assign(canvas, { getContext: () => context });
  const repaintsInThreeFrames = () => {
    context.clearRect.mockClear();
    for (const ms of [0, 33, 67])
      for (const [drawing] of add.mock.calls) drawing.draw(performance.now() + ms);
    return context.clearRect.mock.calls.length;
  };
  expect(repaintsInThreeFrames()).toBe(3);
  await press(' ');
  expect(repaintsInThreeFrames()).toBe(1);
  await press(',');
  expect(repaintsInThreeFrames()).toBe(1);
});
