import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { setUpLab } from './setUp';
import { ARTIFACTS, newPage, QUIET } from './support';

/** Focus and layout of the window, which only a real browser can show. */
let page: Page;

setUpLab({ cluster: QUIET }, async ({ lab, browser }) => {
  page = await newPage(browser, { viewport: { width: 1024, height: 800 } });
  await page.goto(lab.url);
  await page
    .getByText(/leads term/)
    .first()
    .waitFor();
});

const field = (label: string): Locator => page.getByLabel(label, { exact: true });
const hasFocus = (locator: Locator) => locator.evaluate((element) => element === document.activeElement);
const boxOf = async (locator: Locator) => (await locator.boundingBox())!;

it('a tooltip opens beside its element, and closes when the pointer has left', async () => {
  const button = page.getByRole('button', { name: 'Crash leader', exact: true });
  const tip = page.locator('.tip', { hasText: 'SIGKILL' });
  await button.hover();
  const { y, height } = await boxOf(button);
  await expect.poll(async () => (await boxOf(tip)).y - y - height).toSatisfy((px) => px > 0 && px < 12);
  await page.mouse.move(500, 0, { steps: 5 });
  await tip.waitFor({ state: 'detached' });
});

it('after Enter in a field, Tab goes to the next one and other keys are shortcuts', async () => {
  await field('Minimum timeout').fill('400');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  expect(await hasFocus(field('to'))).toBe(true);
  await field('to').fill('x');
  await page.keyboard.press('Enter');
  expect(await hasFocus(field('to'))).toBe(true);
  await field('to').fill('800');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Space');
  await page.getByRole('button', { name: 'Resume' }).locator('.lucide-play').click();
  expect(await field('to').inputValue()).toBe('800');
});

it('the labels of the timeout slider do not overprint, however long they are', async () => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.locator('.range .scale .label').waitFor();
  // One evaluation, because the labels are replaced when the scale follows a retune.
  const overlaps = await page.locator('.range .scale').evaluate((root) => {
    const scale = root.parentElement!.appendChild(root.cloneNode(true) as Element);
    const labels = [...scale.querySelectorAll('span:not(:has(span), :empty)')];
    labels[1]!.textContent = 'recommended 12000–24000';
    labels[2]!.textContent = '30000 ms';
    const boxes = labels.map((label) => label.getBoundingClientRect());
    scale.remove();
    return boxes.slice(1).map(({ left, top }, at) => top < boxes[at]!.bottom && left < boxes[at]!.right);
  });
  await page.setViewportSize({ width: 1024, height: 800 });
  expect(overlaps).toEqual([false, false]);
});

it('a downtime stays on one line with its unit', async () => {
  const lines = await page.locator('.answer .downtime').evaluate((line) => {
    line.style.width = '0';
    const counts = [...line.children].map((figure) => figure.getClientRects().length);
    line.style.width = '';
    return counts;
  });
  expect(lines).toEqual([1, 1]);
});

it('the ring’s buttons and nodes keep their places when the view is paused or the network is partitioned', async () => {
  const buttons = page.locator('.ring > header button');
  const stage = page.locator('.ring .stage');
  const places = async () => await Promise.all((await buttons.all()).map(boxOf));
  const [before, stageBefore] = [await places(), await boxOf(stage)];
  expect(before).toHaveLength(4);
  await buttons.filter({ hasText: 'Pause' }).click();
  await buttons.filter({ hasText: 'Resume' }).waitFor();
  expect(await places()).toEqual(before);
  await buttons.filter({ hasText: 'Resume' }).click();
  await buttons.filter({ hasText: 'Partition' }).click();
  await page.getByRole('menuitem', { name: /^Partition leader/ }).click();
  await page.locator('.ring .faults p').waitFor();
  expect([await places(), await boxOf(stage)]).toEqual([before, stageBefore]);
  await page.getByRole('button', { name: /^Election: [A-E] isolated/ }).waitFor();
  await page.locator('.leadership', { hasText: 'leads' }).waitFor();
  await field('Who wins').waitFor();
  // A busy machine can add a remark, for which the card keeps no room beside the winners.
  const hiddenPx = await field('Split-vote rate').evaluate(
    (card) => card.scrollHeight - card.clientHeight - card.querySelector('.remarks')!.clientHeight,
  );
  expect(hiddenPx).toBeLessThanOrEqual(0);
  await page.keyboard.press('h');
  await page.locator('.ring .faults p').waitFor({ state: 'detached' });
});

it('every panel can fill the window, and Escape returns', async () => {
  const buttons = page.getByRole('button', { name: /^Enlarge/ });
  const byButton = (await buttons.all()).map((button) => () => button.click());
  const byMenu = ['Downtime', 'Terms and commits'].map((chart) => async () => {
    await page.getByRole('button', { name: `Options for ${chart}` }).click();
    await page.getByRole('menuitem', { name: 'Enlarge' }).click();
    await page.getByRole('menu').waitFor({ state: 'detached' });
  });
  expect(byButton).toHaveLength(4);
  for (const enlarge of [...byButton, ...byMenu]) {
    await enlarge();
    expect((await boxOf(page.locator('.enlarged'))).width).toBeGreaterThan(900);
    expect(await buttons.count()).toBe(0);
    await page.keyboard.press('Escape');
    await expect.poll(() => buttons.count()).toBe(4);
  }
});

it('the enlarged ring has larger text, keeps the terms below it, and still takes drags and keys', async () => {
  const node = (id: number) => page.locator(`[data-node="${id}"] .disc`);
  const letter = page.locator('[data-node="1"] .letter');
  const before = await boxOf(letter);
  await page.getByRole('button', { name: 'Enlarge the ring' }).click();
  await expect.poll(async () => (await boxOf(letter)).height / before.height).toBeGreaterThan(1.2);
  const [ring, terms] = [await boxOf(field('The cluster')), await boxOf(field('Terms and commits'))];
  expect(terms.y).toBeGreaterThan(ring.y + ring.height);
  expect(await field('Terms and commits').isVisible()).toBe(true);
  await node(2).hover({ force: true });
  await page.mouse.down();
  const to = await boxOf(node(4));
  await page.mouse.move(to.x + to.width / 2, to.y + to.height / 2, { steps: 5 });
  await page.getByText('Cut B ↔ D').waitFor();
  await page.mouse.up();
  await page.locator('.ring .faults p').waitFor();
  await page.keyboard.press('h');
  await page.locator('.ring .faults p').waitFor({ state: 'detached' });
  await page.keyboard.press('Escape');
});

it('a hint in the settings cuts nothing off', async () => {
  await field('to').fill('400');
  await page.keyboard.press('Enter');
  await page.locator('.remark').first().waitFor();
  const hiddenPx = () =>
    page
      .locator('.live .card')
      .evaluateAll((cards) => cards.map((card) => card.scrollHeight - card.clientHeight));
  await expect.poll(hiddenPx).toEqual(Array(6).fill(0));
  const hint = await boxOf(page.locator('.remark', { hasText: 'Equal timeouts split the votes.' }));
  expect(hint.height).toBeLessThanOrEqual((await boxOf(page.locator('.settings .foot'))).height);
  await field('to').fill('800');
  await page.keyboard.press('Enter');
});

it('a partition is named outside the ring, and the header says when no majority is left', async () => {
  const chip = page.locator('.leadership');
  for (const key of ['p', 'k', 'k']) {
    const before = await chip.filter({ hasText: 'leads' }).innerText();
    await page.keyboard.press(key);
    await chip.filter({ hasNotText: before }).waitFor();
  }
  await page.getByText('No majority: 2 reachable, 3 needed').waitFor();
  const badge = await boxOf(page.locator('.ring .faults p'));
  const stage = await boxOf(page.locator('.ring .stage'));
  expect(badge.y).toBeGreaterThanOrEqual(stage.y + stage.height);
  await page.screenshot({ path: join(ARTIFACTS, 'no-majority.png') });
});

it('an event of any length stays inside the status bar', async () => {
  const fits = await page.locator('footer.status').evaluate((bar) => {
    bar.querySelector('.event')!.append(' and more'.repeat(50));
    return (
      bar.scrollHeight <= bar.clientHeight &&
      bar.scrollWidth <= bar.clientWidth &&
      bar.getBoundingClientRect().bottom <= innerHeight
    );
  });
  expect(fits).toBe(true);
});

it('a long sweep name leaves room for the progress', async () => {
  await page.getByRole('button', { name: 'Experiments', exact: true }).click();
  await page
    .getByRole('form', { name: 'Custom sweep' })
    .getByLabel('Name', { exact: true })
    .fill('A long name '.repeat(6));
  await page.getByLabel('Trials per cell').fill('100000');
  await page.getByRole('button', { name: 'Start sweep' }).click();
  const words = page.locator('.sweep .words', { hasText: 'left' });
  await words.waitFor();
  const overflowPx = await words.evaluate((text) => text.scrollWidth - text.parentElement!.clientWidth);
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  expect(overflowPx).toBeLessThanOrEqual(0);
});

it('every metric of a sweep stays within its row of controls', async () => {
  await page.getByRole('button', { name: 'All experiments' }).click();
  const form = page.getByRole('form', { name: 'Custom sweep' });
  await form.getByRole('textbox', { name: 'Client load' }).fill('2');
  await form.getByLabel('Trials per cell').fill('20');
  await form.getByRole('button', { name: 'Start sweep' }).click();
  const metrics = page.getByLabel('Metric shown');
  for (const name of ['Expected spurious elections', 'Clients p99']) await metrics.getByText(name).waitFor();
  const row = await boxOf(page.locator('.controls', { has: metrics }));
  const last = await boxOf(metrics.locator('.segment').last());
  expect(last.x + last.width).toBeLessThanOrEqual(row.x + row.width);
});
