import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectEvent } from './labWindow';
import { launchChromium, newPage, serveLab, type ServedLab } from './support';

/** What only a real browser can tell: hands on the ring and the slider, sizes, and a lab that goes away. */
let lab: ServedLab;
let browser: Browser;
let page: Page;
let ended = false;

beforeAll(async () => {
  lab = await serveLab();
  browser = await launchChromium();
  page = await newPage(browser, { viewport: { width: 1280, height: 800 } });
  await page.goto(lab.url);
  await page.getByText(/leads term \d+/).waitFor();
});

afterAll(async () => {
  await browser.close();
  if (!ended) await lab.end();
});

async function centre(of: Locator): Promise<readonly [number, number]> {
  const box = await of.boundingBox();
  if (box === null) throw new Error('it is not to be seen');
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function drag(from: readonly [number, number], to: readonly [number, number]): Promise<void> {
  await page.mouse.move(...from);
  await page.mouse.down();
  await page.mouse.move((from[0] + to[0]) / 2, (from[1] + to[1]) / 2, { steps: 4 });
  await page.mouse.move(...to, { steps: 4 });
  await page.mouse.up();
}

/** While a menu is there, what is beneath it takes no clicks. */
async function closeMenu(): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

const disc = (node: number): Locator => page.locator(`[data-node="${node}"] .disc`);

describe('the ring', () => {
  it('cuts a link when a node is dragged onto another, and mends it the same way', async () => {
    await drag(await centre(disc(1)), await centre(disc(3)));
    await page.locator('.ring .faults').getByText('A→C, C→A cut.').waitFor();
    expect(await page.getByRole('menu').count()).toBe(0);
    await drag(await centre(disc(3)), await centre(disc(1)));
    await page.locator('.ring .faults').getByText('A→C, C→A cut.').waitFor({ state: 'detached' });
  });

  it('cuts one way with Shift', async () => {
    await page.keyboard.down('Shift');
    await drag(await centre(disc(2)), await centre(disc(5)));
    await page.keyboard.up('Shift');
    const cut = page.getByText('B → E cut', { exact: true });
    await expect.poll(() => cut.isVisible()).toBe(true);
    await page.keyboard.press('h');
    await expect.poll(() => cut.count()).toBe(0);
  });

  it('opens a node’s menu on right-click, from which the node is paused and resumed', async () => {
    await disc(4).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Pause' }).click();
    const label = () => page.locator('[data-node="4"]').getAttribute('aria-label');
    await expect.poll(label).toMatch(/^Node D, paused/);
    await disc(4).click();
    await page.getByRole('menuitem', { name: 'Resume' }).click();
    await expect.poll(label).toMatch(/^Node D, (follower|leader|candidate)/);
    await closeMenu();
  });

  it('opens the menu of a link', async () => {
    const [ax, ay] = await centre(disc(1));
    const [bx, by] = await centre(disc(2));
    await page.mouse.click((ax + bx) / 2, (ay + by) / 2);
    await expect.poll(() => page.getByRole('menuitem', { name: 'Cut A → B only' }).isVisible()).toBe(true);
    await closeMenu();
  });
});

describe('the slider', () => {
  it('retunes the cluster when a drag ends, and undoes it in one step', async () => {
    const to = page.getByLabel('to', { exact: true });
    const [x, y] = await centre(page.getByRole('slider', { name: 'Longest election timeout' }));
    await drag([x, y], [x - 20, y]);
    await expect.poll(async () => Number(await to.inputValue())).toBeLessThan(260);
    const tuned = await to.inputValue();
    await expectEvent(page, `→ 150–${tuned} ms`);
    await page.getByRole('button', { name: 'Undo settings change' }).click();
    await expect.poll(() => to.inputValue()).toBe('300');
  });

  it('follows the cluster again after a drag that ends where it began', async () => {
    const [x, y] = await centre(page.getByRole('slider', { name: 'Longest election timeout' }));
    // The first two take the thumb to where the pointer is; the third ends at that value again.
    for (let i = 0; i < 3; i++) {
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x - 60, y, { steps: 4 });
      await page.mouse.move(x, y, { steps: 4 });
      await page.mouse.up();
    }
    const other = await page.context().newPage();
    await other.goto(lab.url);
    await other.getByLabel('to', { exact: true }).fill('350');
    await other.keyboard.press('Enter');
    await expect.poll(() => page.getByLabel('to', { exact: true }).inputValue()).toBe('350');
    await other.close();
  });
});

describe('the window’s layout', () => {
  it('scrolls in a very small window, so all controls are reachable at 200% zoom', async () => {
    await page.setViewportSize({ width: 640, height: 400 });
    const measure = page.getByRole('button', { name: 'Measure', exact: true });
    await measure.scrollIntoViewIfNeeded();
    const box = await measure.boundingBox();
    expect(box === null ? null : box.x + box.width).toBeLessThanOrEqual(640);
  });

  it.each([
    [1280, 800],
    [1280, 640],
    [1024, 720],
    [1920, 1080],
  ])('fits Live without clipping or scrolling at %d × %d', async (width, height) => {
    await page.setViewportSize({ width, height });
    const overflowing = () =>
      page.evaluate(() =>
        [document.documentElement, ...document.querySelectorAll('main, .live, .panel, .ring, .top, .chart')]
          .filter((box) => box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1)
          .map((box) => box.className),
      );
    // Charts take a frame or two to follow their cards.
    await expect.poll(overflowing).toEqual([]);
    expect(await page.getByRole('table', { name: 'Split votes and downtime' }).isVisible()).toBe(true);
  });
});

describe('a lab that stops responding', () => {
  it('is reported immediately, and the window keeps its last state', async () => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await lab.end();
    ended = true;
    await page.getByRole('alert').getByText('The lab is not responding.').waitFor();
    expect(await page.getByRole('button', { name: /^Node A/ }).count()).toBe(1);
  });

  it('is not needed to open a popover for the first time', async () => {
    await page.getByRole('button', { name: /More settings/ }).click();
    await expect.poll(() => page.getByText('Blocking writes').isVisible()).toBe(true);
  });
});
