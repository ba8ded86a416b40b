import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DrawLoop } from '../../src/renderer/basics/drawLoop';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  let frame: ((ms: number) => void) | null = null;
  let drawn: string[] = [];
  const hasFocus = vi.fn(() => true);
  const loop = new DrawLoop(
    (callback) => (frame = callback),
    () => performance.now(),
    hasFocus,
  );
  const drawing = (name: string, intervalMs: number, costMs = 0) => ({
    intervalMs,
    draw: () => {
      drawn.push(name);
      vi.advanceTimersByTime(costMs);
    },
  });
  /** Lets the display refresh at `ms`, and returns what was drawn. */
  const next = (ms: number, stampMs = ms): string => {
    vi.advanceTimersByTime(ms - performance.now());
    drawn = [];
    const run = frame;
    frame = null;
    run?.(stampMs);
    return drawn.join('+');
  };
  /** Returns the distinct numbers of refreshes from one draw to the next, over two seconds. */
  const strides = (hertz: number): number[] => {
    const fromMs = performance.now();
    const refreshes = Array.from({ length: 2 * hertz }, (_, i) => i + 1);
    const used = refreshes.filter((i) => next(Math.round(fromMs + (1000 * i) / hertz)) !== '');
    return [...new Set(used.slice(1).map((refresh, i) => refresh - used[i]!))];
  };
  return { loop, drawing, next, strides, hasFocus };
}

it.each([
  [30, 1],
  [60, 2],
  [120, 4],
  [144, 4],
])('on a display of %d Hz, the loop draws evenly at one refresh in %d', (hertz, stride) => {
  const { loop, drawing, strides } = setUp();
  loop.add(drawing('ring', 0));
  expect(strides(hertz)).toEqual([stride]);
});

it('the loop draws ten frames per second without the focus, and thirty when it returns', () => {
  const { loop, drawing, strides, hasFocus } = setUp();
  loop.add(drawing('ring', 0));
  hasFocus.mockReturnValue(false);
  expect(strides(60)).toEqual([6]);
  expect(loop.fps).toBe(10);
  hasFocus.mockReturnValue(true);
  expect(strides(60)).toEqual([2]);
  expect(loop.fps).toBe(30);
});

it('the loop skips a frame that began during its rest', () => {
  const { loop, drawing, next } = setUp();
  loop.add(drawing('ring', 0));
  expect([next(0), next(27, 17), next(33)]).toEqual(['ring', '', 'ring']);
});

it('a loop that was emptied does not wait for the due time of its earlier drawings', () => {
  const { loop, drawing, next } = setUp();
  const remove = loop.add(drawing('ring', 0));
  vi.spyOn(performance, 'now').mockReturnValueOnce(0).mockReturnValueOnce(120_000);
  expect(next(0, 120_000)).toBe('ring');
  remove();
  loop.add(drawing('logs', 200));
  expect(next(33)).toBe('logs');
});

it('a throttled loop draws when data arrives, and charts less often', () => {
  const { loop, drawing, next } = setUp();
  loop.restMs = 500;
  loop.sparesCharts = true;
  loop.add(drawing('ring', 0));
  loop.add({ ...drawing('chart', 80), isChart: true });
  const drawn = [0, 500, 1000, 1500, 2000].map((ms) => {
    loop.wake();
    return next(ms);
  });
  expect(drawn).toEqual(['ring+chart', 'ring', 'ring', 'ring', 'ring+chart']);
});

it('a throttled loop ends its rest by itself if no data arrives', () => {
  const { loop, drawing, next } = setUp();
  loop.restMs = 200;
  loop.add(drawing('ring', 0));
  expect([next(0), next(250), next(350)]).toEqual(['ring', '', 'ring']);
});

it('each drawing runs at its own interval, or on every frame', () => {
  const { loop, drawing, next } = setUp();
  loop.add(drawing('ring', 0));
  loop.add(drawing('chart', 100));
  expect([next(0), next(50), next(100)]).toEqual(['ring+chart', 'ring', 'ring+chart']);
});

it('slow drawings are spread over frames, the most overdue first', () => {
  const { loop, drawing, next } = setUp();
  for (const name of ['a', 'b', 'c']) loop.add(drawing(name, 10, 5));
  expect([next(0), next(33), next(67), next(100)]).toEqual(['a', 'b', 'c', 'a']);
});

it('the loop idles while there is nothing to draw', () => {
  const { loop, drawing, next } = setUp();
  const remove = loop.add(drawing('ring', 0));
  next(0);
  remove();
  expect(vi.getTimerCount()).toBe(0);
  next(33);
  expect(vi.getTimerCount()).toBe(0);
  loop.add(drawing('chart', 80));
  expect(next(67)).toBe('chart');
});
