import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { ARTIFACTS, QUIET } from './support';

/** The page of the smallest desktop window, inside a frame and below a menu bar. */
const SMALLEST = { width: 1008, height: 540 };
const HEIGHTS = Array.from({ length: 28 }, (_, step) => SMALLEST.height + 20 * step);
const SIZES = [SMALLEST.width, 1438].flatMap((width) => HEIGHTS.map((height) => ({ width, height })));

let window: LabWindow;
let atRest: Record<string, string[]>;

setUpWindow({ cluster: { ...QUIET, latency: { kind: 'fixed', ms: 15 } } }, async (started) => {
  ({ window } = started);
  // A ResizeObserver loop raises this event without an exception, so Playwright would not report it.
  await window.page.evaluate(() => {
    addEventListener('error', ({ message }) => {
      throw new Error(message);
    });
  });
  await window.verdict.getByText(/^Recommended/).waitFor();
});

/** Runs in the page: the boxes of the panels, after the page's own observers have seen the window's size. */
async function panelBoxes(): Promise<string[]> {
  await new Promise<void>((resolve) => {
    new ResizeObserver((_, observer) => {
      observer.disconnect();
      setTimeout(resolve);
    }).observe(document.body);
  });
  return [...document.querySelectorAll('.live .card, .ring .stage, footer.status')].map((panel) => {
    const { x, y, width, height } = panel.getBoundingClientRect();
    return `${width} × ${height} at ${x}, ${y}`;
  });
}

/** Runs in the page: the boxes whose content is too wide, or too tall although they are not meant to scroll. */
function cutOff(): string[] {
  const scrolling = '.answer, .comparison, .foot';
  return [
    ...document.querySelectorAll(`html, .rail, .live, .live .card, .settings .form, .main, ${scrolling}`),
  ]
    .filter((box) => {
      const scrolls = box.matches(scrolling) && getComputedStyle(box).overflowY === 'auto';
      return box.scrollWidth > box.clientWidth + 1 || (!scrolls && box.scrollHeight > box.clientHeight + 1);
    })
    .map((box) => `${box.localName} ${box.className}`);
}

/** Returns the panels' boxes at each size, and asserts that nothing is cut off there. */
async function layouts(): Promise<Record<string, string[]>> {
  const boxes: Record<string, string[]> = {};
  for (const size of SIZES) {
    const name = `${size.width} × ${size.height}`;
    await window.page.setViewportSize(size);
    boxes[name] = await window.page.evaluate(panelBoxes);
    await expect.poll(() => window.page.evaluate(cutOff), { message: name }).toEqual([]);
  }
  return boxes;
}

it('nothing is cut off at any height from the smallest to 1080 px', async () => {
  atRest = await layouts();
  expect(atRest['1438 × 1080']).toHaveLength(8);
});

it('the settings stand on one grid, and More settings moves no panel', async () => {
  const { page } = window;
  await page.setViewportSize({ width: 1280, height: 800 });
  const before = await page.evaluate(panelBoxes);
  const fields = await page
    .locator('.settings .field')
    .evaluateAll((all) => all.map((field) => field.getBoundingClientRect().toJSON()));
  const gaps = fields.flatMap((a, at) =>
    fields.slice(at + 1).map((b) => Math.max(b.left - a.right, a.left - b.right, b.top - a.bottom)),
  );
  expect(fields).toHaveLength(9);
  expect(new Set(fields.map(({ left }) => left)).size).toBeLessThanOrEqual(3);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(6);
  await window.button('More settings').click();
  await page.getByRole('textbox', { name: 'Stall duration', exact: true }).fill('400');
  expect(await page.evaluate(panelBoxes)).toEqual(before);

  // A click outside closes the popover and keeps the typed value.
  await page.getByRole('heading', { name: 'Cluster', exact: true }).click();
  await page
    .getByText(/predicted stalls .* 24 per day of 400 ms/)
    .first()
    .waitFor();
  await window.button('Undo settings change').click();
});

it('a fault and long sentences move no panel at any height', async () => {
  await window.button('Crash leader').click();
  await window
    .field('Split-vote rate')
    .getByText(/with . down/)
    .first()
    .waitFor();
  const texts = window.page.locator(
    '.settings .foot, .answer, .comparison .verdict, .faults p, .status .event',
  );
  expect(await texts.count()).toBe(5);
  await texts.evaluateAll((all) => {
    for (const text of all) text.setAttribute('data-more', ' and more'.repeat(60));
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('[data-more]::after { content: attr(data-more); }');
    document.adoptedStyleSheets = [sheet];
  });
  expect(await layouts()).toEqual(atRest);
  await window.page.evaluate(() => void (document.adoptedStyleSheets = []));
});

it('a measurement moves no panel at any height', async () => {
  await window.button(/^Restart .$/).click();
  await window.button(/^Restart .$/).waitFor({ state: 'detached' });
  await window.button('Measurement options').click();
  await window.page.getByRole('group', { name: 'Crash mode' }).getByText('kill').click();
  await window.set('Trials', 100_000);
  await window.ranges.first().waitFor();
  expect(await layouts()).toEqual(atRest);
  await window.page.setViewportSize(SMALLEST);
  await window.page.screenshot({ path: join(ARTIFACTS, 'smallest-window.png') });
  await window.button('Stop').click();
});
