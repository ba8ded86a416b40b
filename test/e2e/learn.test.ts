import type { Browser, Locator, Page } from 'playwright-core';
import { afterEach, expect, it } from 'vitest';
import { expectAccessible, loadAxe } from './axe';
import { expectEvent, LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { QUIET, type ServedLab } from './support';

/** The course on real nodes, and the manual, in a real browser. */
let lab: ServedLab;
let browser: Browser;
let window: LabWindow;
let page: Page;

setUpWindow({ cluster: QUIET }, async (started) => {
  ({ lab, browser, window, page } = started);
  await loadAxe(page);
  await page.keyboard.press('o');
});

afterEach(async () => {
  const leave = window.button('Leave');
  if (await leave.isVisible()) await leave.click();
  await page.getByRole('heading', { name: 'Learn Raft' }).waitFor();
});

const node = (letter: string): Locator => page.getByRole('button', { name: new RegExp(`^Node ${letter},`) });

/** Waits until the lesson rests after this step. */
async function restsAfter(step: number): Promise<void> {
  if (step > 0) await page.locator('[aria-current="step"].held', { hasText: String(step) }).waitFor();
  await page.locator('[aria-label="Lesson"] .primary[aria-disabled="false"]').waitFor();
}

async function open(lesson: RegExp, step = 0): Promise<void> {
  await window.button(lesson).click();
  await restsAfter(0);
  if (step === 0) return;
  await window.button(new RegExp(`^Step ${step} of`)).click();
  await restsAfter(step);
}

it('a lesson shows a split vote in slow motion by keyboard, goes back, and can be taken over', async () => {
  const lesson = window.button(/^A split vote, and why/);
  await expect.poll(() => window.button(/^Roles and/).evaluate((one) => one.matches(':focus'))).toBe(true);
  await expectAccessible(page);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await restsAfter(0);
  await page.getByRole('banner').getByText('30 ×').waitFor();
  await page.keyboard.press('Enter');
  await restsAfter(1);
  await page.keyboard.press('Enter');
  await page.getByText('Who becomes the leader?').waitFor();
  await expectAccessible(page);
  await page.keyboard.press('3');
  await page.getByText('Correct: None of them').waitFor();
  await page.getByText('no leader · term 2').waitFor();
  const tally = await page.getByText('no leader, votes: ').innerText();
  expect(tally.match(/\d/g)?.sort()).toEqual(['1', '1', '1']);
  for (const letter of 'ABC') expect(await node(letter).getAttribute('aria-label')).toContain(', candidate,');
  await expectAccessible(page);

  await restsAfter(2);
  await page.keyboard.press('b');
  await restsAfter(1);
  await expect.poll(() => node('E').getAttribute('aria-label')).toContain('leader, term 1');

  await page.keyboard.press('k');
  await page.getByText('You control the cluster.').waitFor();
  await expectAccessible(page);
  await page.getByText(/^\s*[A-D]\s+leads term/).waitFor();
  await expectEvent(page, 'after the crash (in slow motion)');
  await page.keyboard.press('Enter');
  await restsAfter(1);
  await expect.poll(() => node('E').getAttribute('aria-label')).toContain('leader, term 1');

  await window.button('Leave').click();
  await lesson.getByText('Resume at step 1 of 5').waitFor();
});

it('lesson progress is remembered in another browser', async () => {
  const other = await LabWindow.open(browser, lab.url);
  await other.page.keyboard.press('o');
  expect(await other.button(/Resume at step/).innerText()).toMatch(/A split vote[^]*Resume at step 1 of 5/);
  await other.page.close();
});

it.each([
  [/^Diverging logs/, 1, { width: 1024, height: 720 }, 7, 30],
  [/^When a majority/, 5, { width: 1920, height: 1080 }, 5, 80],
])('%s has whole, legible logs', async (lesson, step, size, rows, leastRowPx) => {
  await page.setViewportSize(size);
  await open(lesson, step);
  const logs = page.getByRole('region', { name: 'Logs' });
  await expect
    .poll(async () => (await logs.getByRole('application').boundingBox())!.height)
    .toBeGreaterThanOrEqual(rows * leastRowPx);
  expect(await logs.locator('.scroller').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
  expect(await logs.getByRole('button', { name: 'Follow newest' }).count(), 'no entry is out of view').toBe(
    0,
  );
});

it('the manual opens at the screen’s page, is searchable, and loads only from the lab', async () => {
  const origins = new Set<string>();
  page.on('request', (request) => origins.add(new URL(request.url()).origin));
  await page.keyboard.press('F1');
  const manual = page.getByRole('dialog', { name: 'Manual' });
  await manual.getByRole('heading', { name: 'Learn Raft' }).waitFor();
  await expectAccessible(page);

  await manual.getByLabel('Search the manual').fill('make it repeatable');
  await page.keyboard.press('Enter');
  const heading = manual.getByRole('heading', { name: 'Make it repeatable' });
  await expect
    .poll(async () => (await heading.boundingBox())!.y)
    .toBeLessThan(page.viewportSize()!.height - 40);

  await manual.getByRole('button', { name: 'Overview' }).click();
  await expect
    .poll(() => manual.getByRole('img').evaluate((one: HTMLImageElement) => one.naturalWidth))
    .toBeGreaterThan(0);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  expect([...origins]).toEqual([new URL(lab.url).origin]);
});
