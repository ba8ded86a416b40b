import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { QUIET } from './support';

let window: LabWindow;
let page: Page;

setUpWindow({ cluster: QUIET }, (started) => ({ window, page } = started));

const PADDING_PX = 5;
const selected = () => page.evaluate(() => String(getSelection()));

/** The point this far left of the end of a field's text, which is right-aligned. */
async function fromEnd(label: string, px: number): Promise<[number, number]> {
  const { x, y, width, height } = (await window.field(label).boundingBox())!;
  return [x + width - PADDING_PX - px, y + height / 2];
}

it.each(['to', 'Latency, one way'])(
  'the first click on “%s” selects the number, and the second places the caret',
  async (label) => {
    const value = await window.field(label).inputValue();
    const point = await fromEnd(label, 5);
    for (const leave of ['Enter', 'Tab', 'Escape']) {
      await page.mouse.click(...point);
      expect(await selected()).toBe(value);
      await page.keyboard.press(leave);
    }
    await page.mouse.click(...point);
    await page.mouse.click(...point);
    await expect.poll(selected).toBe('');
    await page.keyboard.press('Escape');
  },
);

it('a drag selects a part of a number, and a later click on its label selects all', async () => {
  await page.mouse.click(...(await fromEnd('to', 5)));
  await page.keyboard.press('Escape');
  await page.mouse.move(...(await fromEnd('to', 2)));
  await page.mouse.down();
  await page.mouse.move(...(await fromEnd('to', 17)), { steps: 4 });
  await page.mouse.up();
  expect(await selected()).toBe('00');
  await page.keyboard.press('Escape');
  await page.locator('label', { hasText: /^to$/ }).click();
  expect(await selected()).toBe('300');
  await page.keyboard.press('Escape');
});

it('a drag on the enlarged ring hits its node in a browser without currentCSSZoom', async () => {
  await page.addInitScript('delete Element.prototype.currentCSSZoom');
  await page.reload();
  await window.button('Enlarge the ring').click();
  const disc = (node: number) => page.locator(`[data-node="${node}"] .disc`);
  await expect.poll(async () => (await disc(1).boundingBox())!.x).toSatisfy((x) => x > 350 && x < 750);
  await disc(2).hover({ force: true });
  await page.mouse.down();
  await expect
    .poll(async () => {
      await disc(4).hover({ force: true });
      return window.field('The cluster').textContent();
    })
    .toContain('Cut B ↔ D');
});
