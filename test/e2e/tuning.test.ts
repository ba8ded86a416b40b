import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { LabWindow } from './labWindow';
import { ARTIFACTS, ENDED_WELL, launchChromium, QUIET, serveLab, type ServedLab } from './support';

/** Tune, measure, export and restart, on real nodes. Each test continues from the one before. */
const folder = folderForSuite();
let lab: ServedLab;
let browser: Browser;
let window: LabWindow;

async function start(cluster?: typeof QUIET): Promise<void> {
  lab = await serveLab({ keptFolder: folder, cluster });
  window = await LabWindow.open(browser, lab.url);
}

async function stop(): Promise<void> {
  await window.page.context().close();
  expect(await lab.end()).toBe(ENDED_WELL);
}

beforeAll(async () => {
  browser = await launchChromium();
  await start(QUIET);
});
afterEach(() => {
  expect(window.errors).toEqual([]);
});
afterAll(async () => {
  await stop();
  await browser.close();
});

/** Longest timeout and number of trials. */
const RANGES = [
  [220, 3],
  [260, 4],
  [300, 5],
] as const;

async function expectRanges(): Promise<void> {
  await expect.poll(() => window.ranges.count()).toBe(RANGES.length);
  for (const [i, [maxMs, trials]] of [...RANGES.entries()].reverse()) {
    await window.ranges.nth(i).click();
    await expect.poll(() => window.field('to').inputValue()).toBe(`${maxMs}`);
    const rows = await window.exportTrials();
    expect(rows.map((row) => Number(row['election_timeout_max_ms']))).toEqual(Array(trials).fill(maxMs));
  }
  const all = await window.export('Export');
  expect(all.map((row) => [Number(row['election_timeout_max_ms']), Number(row['trials'])])).toEqual(RANGES);
}

it('three measured ranges are three rows, which export one by one and together', async () => {
  for (const [maxMs, trials] of RANGES) {
    await window.set('to', maxMs);
    await window.measure(trials);
  }
  await expectRanges();
  await window.page.screenshot({ path: join(ARTIFACTS, 'tuning-curve-1280x800.png') });
});

it('settings, ranges, theme, panel height and presets survive a restart', async () => {
  const height = async () =>
    Number(await window.field('Height of the lower panel').getAttribute('aria-valuenow'));
  const taller = (await height()) + 24;
  await window.field('Height of the lower panel').press('ArrowUp');
  await window.button('Help').click();
  await window.page.getByRole('menuitemradio', { name: 'light' }).click();
  await window.button('Presets').click();
  await window.choose('Save as a preset');
  await window.set('Name', 'Staging');
  await window.page.getByText('Preset “Staging” saved').waitFor();
  await stop();
  await start();
  expect(await window.field('to').inputValue()).toBe('220');
  await window.page.locator('html[data-theme="light"]').waitFor();
  await expect.poll(height).toBe(taller);
  await expectRanges();
  await window.set('to', 400);
  await window.button('Presets').click();
  await window.choose(/^Staging/);
  await expect.poll(() => window.field('to').inputValue()).toBe('220');
});

it('a partition counts as a manual election, gets its own large figure, and stays in place', async () => {
  await window.button('Partition').click();
  await window.choose(/^Partition leader/);
  await window.page.getByText('1 manual').waitFor();
  await window.button('More export options').click();
  expect(await window.exportItem(/^Manual elections/)).toMatchObject([
    { cause: 'partition', reachable: '4' },
  ]);
  await window.measure(2);
  await window.measuredRate.waitFor();
  expect(await window.field('Split-vote rate').locator('h2').innerText()).toMatch(/with [A-E] isolated/);
  expect(await window.ranges.count()).toBe(RANGES.length);
  expect((await window.exportTrials())[0]).toMatchObject({ alive: '3' });
});

it('the curve is measured without the live cluster’s partition, which stays in place', async () => {
  await window.button('Options for Tuning curve').click();
  await window.choose(/^Measure the curve/);
  const cell = window
    .field('Ranges')
    .getByRole('button', { name: /^150–(?!220|260|300)/ })
    .first();
  await cell.waitFor();
  await window.button('Stop').click();
  await window.page
    .locator('.ring .faults')
    .getByText(/^[A-E] is isolated\.$/)
    .waitFor();
  await window.button('Heal').click();
  await cell.click();
  await expect.poll(() => window.subject.textContent()).toMatch(/^Sweep cell\s(?!.*isolated)/);
  expect((await window.exportTrials())[0]).toMatchObject({
    election_timeout_max_ms: await window.field('to').inputValue(),
    alive: '4',
  });
});

it('a damaged settings file is set aside with a message, and the runs are still there', async () => {
  await stop();
  await writeFile(join(folder, 'settings.json'), '{"format": 1, "clus');
  await start();
  await window
    .field('Messages')
    .getByText(/settings file is damaged and was moved to/)
    .waitFor();
  expect(await window.field('to').inputValue()).toBe('300');
  // The runs were measured without the latency and the load of a first launch.
  await window.set('Latency, one way', 0);
  await window.page.getByText('More settings').click();
  await window.set('Load', 0);
  await window.page.keyboard.press('Escape');
  await expect
    .poll(() =>
      window
        .field('Ranges')
        .getByRole('row', { name: /^150–(220|260|300) ms(?!.*(isolated|predicted))/ })
        .count(),
    )
    .toBe(3);
});

it('one key applies the recommended range and decides the target, and the export has the trials that count', async () => {
  await window.set('Latency, one way', 15);
  await window.button('Other goals').click();
  await window.page.getByRole('textbox', { name: 'Split votes' }).fill('40');
  await window.page.keyboard.press('Enter');
  await window.page.keyboard.press('Escape');
  const answer = window.field('Split-vote rate');
  await window.button(/^Use 150–500 ms and measure/).waitFor();
  await window.page.keyboard.press('u');
  await expect
    .poll(() => window.verdict.innerText())
    .toMatch(/(meets|misses) your goal of 40% split votes \(measured\)/);
  const rows = await window.exportTrials();
  const splits = rows.filter((row) => row['split_vote'] === '1').length;
  expect(rows.length).toBeGreaterThanOrEqual(100);
  expect(await answer.innerText()).toContain(`${splits} of ${rows.length} leader crashes`);
});
