// @module-tag essential
import { once } from 'node:events';
import { mkdir, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import type { Browser, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { expectEvent } from './labWindow';
import { setUpLab } from './setUp';
import { ARTIFACTS, newPage, type ServedLab } from './support';

/** The three journeys, in the built window, against five real processes. */
let lab: ServedLab;
let browser: Browser;
let page: Page;
const complaints: string[] = [];

setUpLab({}, async (started) => {
  ({ lab, browser } = started);
  await mkdir(ARTIFACTS, { recursive: true });
  page = await newPage(browser, {
    viewport: { width: 1280, height: 800 },
    colorScheme: 'light',
    acceptDownloads: true,
  });
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  page.on('pageerror', ({ message }) => complaints.push(message));
  await page.goto(lab.url);
});

/** Who leads, as the window says it. */
const LEADS = /^\s*[A-E]\s+leads term \d+/;

async function leader(): Promise<string> {
  return (await page.getByText(LEADS).first().innerText()).trim().charAt(0);
}

/** Of the page's text and background, from 0 (black) to 1 (white). */
function brightness(): Promise<{ text: number; background: number }> {
  return page.evaluate(() => {
    const { color, backgroundColor } = getComputedStyle(document.body);
    const [text = NaN, background = NaN] = [color, backgroundColor].map((rgb) => {
      const [r = NaN, g = NaN, b = NaN] = Array.from(rgb.matchAll(/\d+/g), Number);
      return (r + g + b) / (3 * 255);
    });
    return { text, background };
  });
}

describe('after launch, the window', () => {
  it('shows five processes and a leader, with no dialog, message or token in the address', async () => {
    await page.getByText(/leads term \d+/).waitFor();
    expect(await leader()).toMatch(/[A-E]/);
    expect(new URL(page.url()).search).toBe('');
    expect(await page.getByRole('dialog').count()).toBe(0);
    expect(
      await page.getByRole('list', { name: 'Messages', exact: true }).getByRole('listitem').count(),
    ).toBe(0);
    await page.screenshot({ path: join(ARTIFACTS, 'live-light-1280x800.png') });
  });

  it('also opens from a link in another web page, such as a browser terminal', async () => {
    const terminal = createServer((_, response) => {
      response.setHeader('Content-Type', 'text/html').end(`<a href="${lab.url}">${lab.url}</a>`);
    }).listen(0, 'localhost');
    await once(terminal, 'listening');
    const { port } = terminal.address() as AddressInfo;
    const other = await newPage(browser, {});
    await other.goto(`http://localhost:${port}`);
    await other.getByRole('link').click();
    await other.getByText(/leads term \d+/).waitFor();
    expect(new URL(other.url())).toMatchObject({ origin: new URL(lab.url).origin, search: '' });
    await other.context().close();
    terminal.close();
  });

  it('shows light text on a dark background in dark mode', async () => {
    const light = await brightness();
    expect(light.background).toBeGreaterThan(light.text + 0.5);
    await page.emulateMedia({ colorScheme: 'dark' });
    const dark = await brightness();
    expect(dark.text).toBeGreaterThan(dark.background + 0.5);
    await page.screenshot({ path: join(ARTIFACTS, 'live-dark-1280x800.png') });
    await page.emulateMedia({ colorScheme: 'light' });
  });
});

describe('when the cluster is disturbed', () => {
  it('partitioning the leader elects another, and healing restores all links', async () => {
    const before = await leader();
    await page.keyboard.press('p');
    await expect.poll(leader).not.toBe(before);
    await page.keyboard.press('h');
    await expectEvent(page, 'All links are healed');
  });

  it('the user can rewind the election vote by vote and return to the live cluster', async () => {
    const told = page.getByRole('group', { name: 'Time', exact: true }).locator('p');
    const termIn = (text: string): number => Number(/term (\d+)/.exec(text)?.[1]);
    await page.keyboard.press('<');
    await expect
      .poll(async () => {
        await page.keyboard.press('<');
        return told.innerText();
      })
      .toMatch(/^[A-E] asks [A-E] for its vote in term \d+; [A-E] grants it$/);
    // Nobody leads this term yet.
    const term = termIn(await told.innerText());
    await page.keyboard.press('Space');
    await told.waitFor({ state: 'detached' });
    expect(termIn(await page.getByText(LEADS).first().innerText())).toBeGreaterThanOrEqual(term);
  });
});

describe('tuning the election timeout', () => {
  it('retunes the running cluster without a restart', async () => {
    const pids = async () => {
      await page.getByRole('button', { name: 'Details', exact: true }).click();
      const details = await page.getByRole('dialog').innerText();
      await page.getByRole('button', { name: 'Details', exact: true }).click();
      return details.match(/pid \d+/g) ?? [];
    };
    const before = await pids();
    expect(before).not.toEqual([]);
    await page.getByLabel('to', { exact: true }).fill('190');
    await page.getByLabel('to', { exact: true }).press('Enter');
    await expectEvent(page, 'election timeout 150–300 ms → 150–190 ms');
    expect(await pids()).toEqual(before);
  });

  it('is followed by a measurement of ten leader crashes, with the split-vote rate and interval', async () => {
    await page.getByLabel('Measurement options').click();
    await page.getByLabel('Until').selectOption('trials');
    await page.getByLabel('Trials').fill('10');
    await page.getByLabel('Trials').press('Tab');
    await page
      .getByRole('button', { name: /^measure/i })
      .last()
      .click();
    await expect
      .poll(() =>
        page
          .getByText(/^\d+ of 10 leader crashes$/)
          .first()
          .isVisible(),
      )
      .toBe(true);
    await page.getByLabel('Measuring').waitFor({ state: 'detached' });
    await page.screenshot({ path: join(ARTIFACTS, 'measured-light-1280x800.png') });
  });
});

describe('export', () => {
  it('saves a CSV of ten trials in one click, matching the run on disk', async () => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export', exact: true }).click();
    const file = await download;
    expect(file.suggestedFilename()).toMatch(/compact\.csv$/);
    const text = await readFile(await file.path(), 'utf8');
    const rows = parse<Record<string, string>>(text, { columns: true });
    expect(rows).toHaveLength(10);
    for (const row of rows) {
      expect(row).toMatchObject({
        nodes: '5',
        crash_mode: 'drop',
        election_timeout_max_ms: '190',
      });
      expect(Number(row['downtime_ms'])).toBeGreaterThan(0);
    }
    const run = rows[0]!['run_id']!;
    const onDisk = await readFile(join(lab.runsFolder, run, 'trials.csv'), 'utf8');
    const stored = parse<Record<string, string>>(onDisk, { columns: true });
    expect(stored).toMatchObject(rows.map(({ other_settings: _others, ...row }) => row));
    for (const row of stored) {
      expect(row['alive']).toBe('4');
      expect(row['new_leader']).not.toBe(row['old_leader']);
    }
  });
});

it('the window logs no errors or warnings, including content security policy violations', () => {
  expect(complaints).toEqual([]);
});
