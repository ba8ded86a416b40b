import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, SetupError } from '../lib/project.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page @param {string | RegExp} name */
const press = (page, name) => page.getByRole('button', { name, exact: true }).first().click();

/** @param {Page} page @param {string} label @param {number} value */
async function enter(page, label, value) {
  const field = page.getByRole('textbox', { name: label, exact: true });
  await field.fill(String(value));
  await field.press('Enter');
  await field.blur();
}

/** @param {Page} page @param {Record<string, number>} keys each key, and the seconds to wait after it */
async function pressInTurn(page, keys) {
  for (const [key, seconds] of Object.entries(keys)) {
    await page.keyboard.press(key);
    await page.waitForTimeout(1000 * seconds);
  }
}

/** Compares the current and the recommended range until one is best. @param {Page} page */
async function compareRanges(page) {
  await press(page, /^Compare with /);
  const next = page.getByRole('button', { name: /^(Export comparison|Measure 30 s more|Use \d)/ });
  while ((await next.innerText()).startsWith('Measure')) {
    await next.click();
    await next.waitFor({ state: 'detached' });
  }
  if ((await next.innerText()).startsWith('Use'))
    throw new SetupError('By chance, the comparison ended in a trade-off. Take this picture again.');
}

/** The accessible names of Live's panels, in the order of the list in docs/live.md. */
const LIVE_PANELS = [
  'Cluster settings',
  'Split-vote rate',
  'Downtime',
  'Comparison',
  'The cluster',
  'Terms and commits',
];

const NUMBER_STYLE =
  'position: fixed; z-index: 99; width: 22px; translate: -50% -50%; border-radius: 50%; background: #17191f; color: white; font-weight: 650; line-height: 22px; text-align: center';

/** Draws a number on the upper left corner of each of Live's panels. @param {Page} page */
async function numberPanels(page) {
  for (const [i, name] of LIVE_PANELS.entries()) {
    await page.getByRole('region', { name, exact: true }).evaluate(
      (panel, { number, style }) => {
        const { left, top } = panel.getBoundingClientRect();
        const label = panel.ownerDocument.createElement('div');
        label.textContent = String(number);
        label.style.cssText = `${style}; left: ${left + 4}px; top: ${top + 2}px`;
        panel.ownerDocument.body.append(label);
      },
      { number: i + 1, style: NUMBER_STYLE },
    );
  }
}

/** Makes up the output of ping for a link whose round trips begin at `leastMs` and have a short tail. @param {number} leastMs */
function pingFile(leastMs) {
  const replies = Array.from({ length: 600 }, (_, i) => {
    const ms = leastMs - 2 * Math.log(1 - (((i * 389) % 600) + 0.5) / 600);
    return `64 bytes from 192.0.2.2: icmp_seq=${i + 1} ttl=56 time=${ms.toFixed(1)} ms`;
  });
  return { name: 'ping.txt', mimeType: 'text/plain', buffer: Buffer.from(replies.join('\n')) };
}

/**
 * The screenshots in docs/, by their names: how each comes about in a window that has just opened.
 *
 * @type {Readonly<Record<string, (page: Page) => Promise<unknown>>>}
 */
export const SCENES = {
  live: async (page) => {
    await compareRanges(page);
    await page.waitForTimeout(4000);
    // Crash, restart, partition and heal.
    await pressInTurn(page, { k: 4, r: 4, p: 5, h: 3 });
    await page.getByText('5 processes on loopback UDP').waitFor();
    await numberPanels(page);
  },
  'own-cluster': async (page) => {
    await enter(page, 'Nodes', 3);
    await page.getByText('3 processes on loopback UDP').waitFor();
    await press(page, 'Sites: one site');
    for (const [i, name] of ['oslo', 'riga', 'rome'].entries())
      await page.getByLabel(`Name of site ${i + 1}`).fill(name);
    for (const [pair, ms] of Object.entries({ 'oslo – riga': 24, 'oslo – rome': 44, 'riga – rome': 50 }))
      await page.getByLabel(`${pair}: from a file`).setInputFiles(pingFile(ms));
    await page
      .getByRole('dialog')
      .getByText('assumed', { exact: true })
      .first()
      .waitFor({ state: 'detached' });
    await press(page, 'Apply');
    await page.getByRole('button', { name: /^Compare with / }).waitFor();
    await press(page, /^Per node/);
    await page.getByLabel('Prefer as leader').selectOption({ index: 1 });
    await press(page, 'Apply');
    await page.waitForTimeout(2000);
    await page.keyboard.press('m');
    await page.getByRole('button', { name: /^Stop/ }).first().waitFor();
    await page.getByText('3 processes on loopback UDP').waitFor();
    await page
      .getByRole('region', { name: 'Comparison' })
      .getByRole('button', { name: /^Export/ })
      .waitFor();
    await page.waitForTimeout(4000);
  },
  learn: async (page) => {
    await press(page, 'Learn');
    await press(page, /A split vote, and why timeouts are random/);
    await press(page, /^(Start|Next step)/);
    await page.getByText('E is elected in term 1.').waitFor();
    await press(page, /^Next step/);
    await press(page, /None of them/);
    await page.getByText('Correct: None of them').waitFor();
  },
  sweep: async (page) => {
    await press(page, 'Experiments');
    await press(page, /^How wide must the range be/);
    await page.getByRole('status').getByText('36 cells, 180 000 trials').waitFor();
    await page.getByRole('application').focus();
    for (const key of [...Array(6).fill('ArrowRight'), 'ArrowDown', 'ArrowDown'])
      await page.keyboard.press(key);
  },
  references: async (page) => {
    await press(page, 'Experiments');
    await press(page, /^Published experiments/);
    await press(page, /^Reproduce/);
    await page
      .getByText(/^Reproduced/)
      .first()
      .waitFor();
  },
  advisor: async (page) => {
    await press(page, 'Advisor');
    await press(page, 'etcd');
    await page.getByLabel('Current configuration').fill('heartbeat-interval: 100\nelection-timeout: 1000');
    await page.getByText('Environment', { exact: true }).click();
    await enter(page, 'Nodes', 3);
    await page.getByText('Environment', { exact: true }).click();
    await enter(page, 'Elections observed', 12);
    await page.getByText('recommended, 3000 ms').waitFor();
  },
  diagnose: async (page) => {
    await press(page, 'Diagnose');
    const folder = join(ROOT, 'test/fixtures/diagnose/incidents/etcd/etcd-17');
    const logs = readdirSync(folder).filter((name) => name.endsWith('.log'));
    await page.getByLabel('Log files').setInputFiles(logs.map((name) => join(folder, name)));
    await page.getByRole('region', { name: 'What happened' }).waitFor();
  },
  runs: async (page) => {
    await compareRanges(page);
    await press(page, 'Runs');
    await page.locator('tbody input').nth(1).waitFor();
    for (const box of await page.locator('tbody input').all()) await box.click();
    await press(page, /^Compare \d/);
    await page.getByRole('heading', { name: /is best/ }).waitFor();
  },
};

/**
 * The README's animation: a retuned range, a crash and a partition. Only `play` is recorded.
 *
 * @type {Readonly<Record<'prepare' | 'play', (page: Page) => Promise<void>>>}
 */
export const TOUR = {
  prepare: async (page) => {
    await page.getByRole('button', { name: /^Compare with / }).waitFor();
    await page.waitForTimeout(8000);
  },
  play: async (page) => {
    await page.waitForTimeout(1500);
    const field = page.getByRole('textbox', { name: 'to', exact: true });
    await field.selectText();
    await field.pressSequentially('500', { delay: 250 });
    await field.press('Enter');
    await field.blur();
    await page.waitForTimeout(3000);
    await pressInTurn(page, { k: 3, r: 2, p: 4, h: 3 });
  },
};
