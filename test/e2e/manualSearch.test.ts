import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { QUIET } from './support';

let window: LabWindow;
let page: Page;

setUpWindow({ cluster: QUIET }, (started) => ({ window, page } = started));

const position = () => page.getByRole('search').getByRole('status').innerText();

/** The text of the current match, or null if it is not in view. */
const visibleMatch = () =>
  page.evaluate(() => {
    const [range] = CSS.highlights.get('current-match') ?? [];
    if (!(range instanceof Range)) return null;
    const { x, y, height } = range.getClientRects()[0]!;
    return document.elementFromPoint(x + 1, y + height / 2) === range.startContainer.parentElement
      ? String(range)
      : null;
  });

async function find(query: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+f');
  await page.keyboard.type(query);
  await page.keyboard.press('Enter');
}

it('Ctrl+F finds a word on the open page first, and Enter brings each match into view', async () => {
  await page.keyboard.press('F1');
  const title = await page.locator('article h3').innerText();
  const count = (await page.locator('article').innerText()).match(/leader/gi)!.length;
  expect(count).toBeGreaterThan(5);
  await find('LEADER');
  expect(await page.locator('article h3').innerText()).toBe(title);
  for (let n = 1; n <= count; n++) {
    expect(await position()).toBe(`${n} of ${count}`);
    await expect.poll(visibleMatch).toMatch(/^leader$/i);
    await page.keyboard.press('Enter');
  }
  await page.keyboard.press('Shift+Enter');
  expect(await position()).toBe(`${count} of ${count}`);
});

it.each([
  ['a phrase across markup, with brackets', 'click measure (m)', /^click Measure \(M\)$/i],
  ['separate words on another page', 'starttimers heartbeat', /^(startTimers|heartbeat)$/i],
])('a second search replaces the query and shows %s', async (_what, query, match) => {
  await find(query);
  await expect.poll(visibleMatch).toMatch(match);
  await window.button('Back').click();
  await page.getByRole('region', { name: 'Search results' }).waitFor();
  expect(await visibleMatch()).toBeNull();
});
