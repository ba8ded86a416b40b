import { expect, it } from 'vitest';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { QUIET } from './support';

/** The pages of the smallest desktop window and of one that fills a screen of 1440 × 900. */
const SMALLEST = { width: 1008, height: 540 };
const LAPTOP = { width: 1438, height: 848 };
const FAR = { kind: 'fixed', ms: 80 } as const;
const PLACES = {
  sites: ['east', 'west', 'north'],
  roundTrips: { east: { west: FAR, north: FAR }, west: { north: FAR } },
};

let window: LabWindow;

setUpWindow({ cluster: { ...QUIET, places: PLACES } }, (started) => ({ window } = started));

const hiddenPx = (selector: string) =>
  window.page
    .locator(selector)
    .evaluate((box) => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth);

it('the large figure’s card shows the winners of three sites without scrolling on a laptop', async () => {
  await window.page.setViewportSize(LAPTOP);
  await window.field('Who wins').waitFor();
  await expect.poll(() => hiddenPx('.card.answer')).toBe(0);
});

const boxOf = async (selector: string) => (await window.page.locator(selector).first().boundingBox())!;
const heightOf = async (selector: string) => (await boxOf(selector)).height;

it('the plots have their room at 1280 × 800, and the heartbeat is in view', async () => {
  await window.page.setViewportSize({ width: 1280, height: 800 });
  await expect.poll(() => heightOf('.histogram .plot')).toBeGreaterThanOrEqual(190);
  const { width, height } = await boxOf('.lower .card');
  expect(width * height).toBeGreaterThan(195_000);
  await window.field('Heartbeat').click({ trial: true });
  expect(await hiddenPx('.settings')).toBe(0);
});

it('a click on a node opens only its menu, and neither menu nor details move or cover the ring', async () => {
  const node = '[data-node="2"] .disc';
  const [before, stage] = [await boxOf(node), await boxOf('.stage')];
  async function expectBesideRing(selector: string) {
    await expect
      .poll(() => boxOf(selector))
      .toSatisfy(({ x, y, width }) => x > 0 && y > 0 && x <= stage.x - width);
    expect(await window.page.locator('.menu, .inspector').count()).toBe(1);
    // A change of role changes the width of the disc's outline.
    const { x, width } = await boxOf(node);
    expect(x + width / 2).toBeCloseTo(before.x + before.width / 2, 0);
  }
  await window.page.locator('[data-node="2"]').click();
  await expectBesideRing('.menu');
  await window.choose('Show details');
  await expectBesideRing('.inspector');
  await window.button('Deselect node').click();
});

it('the ring’s buttons fit the smallest window beside the Partition menu of sites', async () => {
  await window.page.setViewportSize(SMALLEST);
  await expect.poll(() => hiddenPx('.ring > header')).toBe(0);
});

it('the gist of several warnings takes one line at every width, and a click shows them whole', async () => {
  await window.page.setViewportSize(LAPTOP);
  await window.set('Minimum timeout', 78);
  await window.set('to', 90);
  await window.page.getByText('A vote outlasts the timeout.').waitFor();
  for (const width of [SMALLEST.width, 1200, 1280, 1420, LAPTOP.width]) {
    await window.page.setViewportSize({ ...LAPTOP, width });
    await expect.poll(() => hiddenPx('.settings .foot'), { message: `${width} px` }).toBe(0);
  }
  await window.button(/^A vote outlasts/).click();
  expect(await heightOf('.settings .foot')).toBeGreaterThan(60);
  await window.button('Restore size').click();
});

it('a range takes one line with its heartbeat and tag, and leaves the curves room for a third row', async () => {
  await window.set('Heartbeat', 500);
  await window.page.locator('.ranges .heartbeat').getByText('500').waitFor();
  await window.field('Ranges').getByText('recommended').waitFor();
  for (const size of [SMALLEST, { width: 1280, height: 800 }, { width: 1366, height: 768 }]) {
    await window.page.setViewportSize(size);
    await expect.poll(() => heightOf('.ranges tbody')).toBeLessThan(2 * 25);
    await expect.poll(() => hiddenPx('.comparison .rows')).toBe(0);
  }
  await expect.poll(() => hiddenPx('.tags:has(.merit)')).toBe(0);
  await expect.poll(() => heightOf('.curve .area')).toBeGreaterThanOrEqual(120);
  await window.page
    .locator('.ranges tbody')
    .evaluate((body) => void body.appendChild(body.querySelector('tr')!.cloneNode(true)));
  expect(await hiddenPx('.comparison')).toBe(0);
  await expect.poll(() => hiddenPx('.curve .one:first-child .plot-canvas')).toBe(0);
  await expect.poll(() => heightOf('.curve .area')).toBeGreaterThanOrEqual(120);
});

it.each([
  ['empirical:11.2/11.4/11.9', '11.4 ms, p99 11.9'],
  ['lognormal:0.6:0.5+0.1%:lognormal:400:1', '0.6 ms, spikes'],
])('the summary of the latency %s is whole at every width', async (latency, summary) => {
  await window.set('Latency within a site', latency);
  await window.page.locator('.settings .summary', { hasText: summary }).waitFor();
  for (const width of [SMALLEST.width, 1280, LAPTOP.width]) {
    await window.page.setViewportSize({ ...LAPTOP, width });
    const cutPx = () =>
      window.page.locator('.settings .summary').evaluate((box) => box.scrollWidth - box.clientWidth);
    await expect.poll(cutPx).toBe(0);
    expect(await heightOf('.settings .summary')).toBeLessThanOrEqual(await heightOf('.summarised .field'));
  }
});

it.each(['Live', 'Advisor', 'Experiments'])(
  'no field of %s cuts off the longest number that it accepts',
  async (screen) => {
    const { page } = window;
    await page.setViewportSize(SMALLEST);
    await page.locator('nav button', { hasText: screen }).click();
    if (screen === 'Advisor') {
      await window.button('etcd').click();
      await page.locator('details:not([open]) > summary', { hasText: 'Environment' }).click();
    }
    const fields = await page.locator('.text input[type="text"]:enabled:visible').all();
    expect(fields.length).toBeGreaterThan(5);
    const cut: string[] = [];
    for (const field of fields)
      for (const text of ['12500', '1000000', '12500.125']) {
        await field.fill(text);
        if (await field.evaluate((input) => input.scrollWidth > input.clientWidth))
          cut.push(`${text} in ${(await field.getAttribute('aria-description')) ?? ''}`);
        await field.press('Escape');
      }
    expect(cut).toEqual([]);
  },
);
