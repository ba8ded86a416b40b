import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { LabWindow } from './labWindow';
import { ENDED_WELL, launchChromium, QUIET, serveLab, type ServedLab } from './support';

/** The pages of the smallest desktop window and of one that fills a screen of 1440 × 900. */
const SMALLEST = { width: 1008, height: 540 };
const LAPTOP = { width: 1438, height: 848 };
const FAR = { kind: 'fixed', ms: 80 } as const;

let lab: ServedLab;
let browser: Browser;
let window: LabWindow;

beforeAll(async () => {
  const places = {
    sites: ['east', 'west', 'north'],
    roundTrips: { east: { west: FAR, north: FAR }, west: { north: FAR } },
  };
  lab = await serveLab({ cluster: { ...QUIET, places } });
  browser = await launchChromium();
  window = await LabWindow.open(browser, lab.url);
});

afterAll(async () => {
  await browser.close();
  expect(await lab.end()).toBe(ENDED_WELL);
});

const hiddenPx = (selector: string) =>
  window.page
    .locator(selector)
    .evaluate((box) => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth);

it('the large figure’s card shows the winners of three sites without scrolling on a laptop', async () => {
  await window.page.setViewportSize(LAPTOP);
  await window.field('Who wins').waitFor();
  await expect.poll(() => hiddenPx('.card.answer')).toBe(0);
});

it('the ring’s buttons fit the smallest window beside the Partition menu of sites', async () => {
  await window.page.setViewportSize(SMALLEST);
  await expect.poll(() => hiddenPx('.ring > header')).toBe(0);
});

it('the longest of several warnings is whole at every width', async () => {
  await window.page.setViewportSize(LAPTOP);
  await window.set('from', 78);
  await window.set('to', 90);
  await window.page.getByText(/^A distant vote takes/).waitFor();
  for (const width of [SMALLEST.width, 1200, 1280, 1420, LAPTOP.width]) {
    await window.page.setViewportSize({ ...LAPTOP, width });
    await expect.poll(() => hiddenPx('.settings .foot'), { message: `${width} px` }).toBe(0);
  }
});
