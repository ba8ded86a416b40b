import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { median } from 'simple-statistics';
import { listRuns } from '../src/lab/runs/library';
import { openRun } from '../src/lab/runs/openRun';
import { atMost, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { measureCommand } from './measureCommand';
import { launchDesktop } from './measureOnDesktop';
import { storeCopies } from './storedRuns';

const ROUNDS = 9;
const FEW = 100;
const MANY = 5000;
/** Time for Live to pool its runs and predict its table, ms. */
const SETTLE_MS = 8000;
const KEY_MS = 120;

type Use = Record<'resultMs' | 'startFreezeMs' | 'freezeMs' | 'windowMb' | 'mainMb' | 'sortMs', number>;

/** Compares the desktop app on a year's runs with the app on a few. Each ratio is the median over pairs of starts. */
export async function manyRuns(): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  try {
    const measured = join(folder, 'measured');
    await measureCommand(ROOT, '--fast --nodes 5 --latency 15 --load 2 --trials 500', measured);
    const run = await openRun(measured, (await listRuns(measured))[0]?.runId ?? '');
    const profileOf = (runs: number): string => join(folder, String(runs));
    for (const runs of [FEW, MANY]) await storeCopies(run, join(profileOf(runs), 'runs'), runs);
    const rounds: Record<'few' | 'many', Use>[] = [];
    for (let round = 0; round < ROUNDS; round += 1)
      rounds.push({ few: await use(profileOf(FEW)), many: await use(profileOf(MANY)) });

    const middle = (key: keyof Use, side: 'few' | 'many'): number =>
      Math.round(median(rounds.map((round) => round[side][key])));
    const both = (name: string, key: keyof Use) =>
      told(name, `${middle(key, 'many')} ÷ ${middle(key, 'few')}`);
    const ratio = (name: string, key: keyof Use, limit: number, unit: string): Figure[] => [
      atMost(
        `${name}, ${MANY} ÷ ${FEW} runs`,
        median(rounds.map(({ few, many }) => many[key] / few[key])),
        limit,
        '×',
      ),
      both(`  in ${unit}`, key),
    ];
    return [
      ...ratio('start until Live shows a stored result', 'resultMs', 2, 'ms'),
      ...ratio('longest freeze on Live after the start', 'startFreezeMs', 1.5, 'ms'),
      ...ratio('longest freeze on Runs', 'freezeMs', 1.5, 'ms'),
      ...ratio('memory of the window', 'windowMb', 1.5, 'MB'),
      both('memory of the main process, MB', 'mainMb'),
      both('first sort by a figure, ms', 'sortMs'),
    ];
  } finally {
    await rm(folder, { recursive: true, maxRetries: 10 });
  }
}

async function use(profile: string): Promise<Use> {
  const startedMs = performance.now();
  const app = await launchDesktop(ROOT, profile, {});
  try {
    const page = await app.firstWindow();
    await page.getByRole('button', { name: 'Runs', exact: true }).waitFor();
    const takeFreezeMs = await watchFreezes(page);
    await page.waitForFunction(() =>
      document.querySelector('[aria-label="Shown run"]')?.textContent.includes('trials'),
    );
    const resultMs = performance.now() - startedMs;
    await delay(SETTLE_MS);
    const startFreezeMs = await takeFreezeMs();
    const sortMs = await browseRuns(page);
    const freezeMs = await takeFreezeMs();
    const processes = await app.evaluate((electron) => electron.app.getAppMetrics());
    const megabytesOf = (wanted: string): number =>
      ((processes.find(({ type }) => type === wanted)?.memory.workingSetSize ?? NaN) * 1024) / 1e6;
    return {
      resultMs,
      startFreezeMs,
      freezeMs,
      sortMs,
      windowMb: megabytesOf('Tab'),
      mainMb: megabytesOf('Browser'),
    };
  } finally {
    await app.close();
  }
}

/** Returns a function that gives the longest wait of a short timer in the page since the previous call, ms. */
async function watchFreezes(page: Page): Promise<() => Promise<number>> {
  const waits = await page.evaluateHandle(() => {
    const all: number[] = [];
    let lastMs = performance.now();
    setInterval(() => {
      all.push(performance.now() - lastMs);
      lastMs = performance.now();
    }, 10);
    return all;
  });
  return () => waits.evaluate((all) => Math.max(...all.splice(0)));
}

/** Opens, scrolls, selects, searches and sorts the list. Returns the time that sorting took, ms. */
async function browseRuns(page: Page): Promise<number> {
  const isAnswered = () => document.querySelector('table[aria-busy="false"]') !== null;
  await page.getByRole('button', { name: 'Runs', exact: true }).click();
  await page.locator('.runs thead input').click();
  await page.locator('.runs tbody .name').first().focus();
  for (const key of ['PageDown', 'PageDown', 'End', 'PageUp', 'Home'])
    await page.keyboard.press(key, { delay: 3 * KEY_MS });
  await page.locator('.runs input[type="search"]').pressSequentially('150-500', { delay: KEY_MS });
  await page.waitForFunction(isAnswered);
  await page.keyboard.press('Escape');
  await page.locator('.runs thead button').last().click();
  const clickedMs = performance.now();
  await page.waitForFunction(isAnswered);
  return performance.now() - clickedMs;
}
