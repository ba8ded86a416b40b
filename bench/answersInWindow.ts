import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Times } from './againstBaseline';
import { delay, ROOT } from './lab';
import { launchDesktop } from './measureOnDesktop';
import { enter, timeMs, untilLeader, untilText } from './onLive';

/** Time in which a person reads the verdict, and Live calculates its offers and curves, ms. */
const READING_MS = 3000;
/** The latency of the run that the others are copied from. */
export const MEASURED_LATENCY_MS = 15;
const POLL_MS = 40;
const PATIENCE_MS = 60_000;
const LOOKING = 'Looking for the best range';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();

/** Uses the desktop app on the runs of a profile, in one round per latency, and returns the times of each round. */
export async function timesInWindow(
  profile: string,
  nodes: number,
  latenciesMs: readonly number[],
): Promise<Times[]> {
  const app = await launchDesktop(ROOT, profile, { cluster: { nodes } });
  try {
    const saved = join(profile, 'saved.txt');
    await app.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    }, saved);
    const page = await app.firstWindow();
    await untilLeader(page);
    for (const name of ['Advisor', 'etcd', 'Live']) await press(page, name);
    await delay(READING_MS);
    const rounds: Times[] = [];
    for (const latencyMs of latenciesMs) {
      const ofViews = await viewTimes(page, latencyMs);
      const ofExports = await exportTimes(page, latencyMs + 2, saved);
      rounds.push({ ...ofViews, ...ofExports, ...(await otherScreenTimes(page, latencyMs)) });
    }
    return rounds;
  } finally {
    await app.close();
  }
}

/** Returns the time until the last change of an element's text, which has then stood for `READING_MS`. */
async function settledMs(page: Page, selector: string): Promise<number> {
  const startedMs = performance.now();
  let [shown, changedMs] = ['', startedMs];
  while (shown === '' || shown.includes(LOOKING) || performance.now() - changedMs < READING_MS) {
    const text = await page.evaluate<string>(`document.querySelector('${selector}')?.textContent ?? ''`);
    if (performance.now() - startedMs > PATIENCE_MS) throw new Error(`${selector} did not settle: ${text}`);
    if (text !== shown) [shown, changedMs] = [text, performance.now()];
    await delay(POLL_MS);
  }
  return changedMs - startedMs;
}

async function verdictMs(page: Page, field: RegExp, value: number): Promise<number> {
  await enter(page, field, value);
  return await settledMs(page, '.comparison .verdict');
}

async function viewTimes(page: Page, latencyMs: number): Promise<Times> {
  const open = (name: string) => page.getByRole('tab', { name }).click();
  const verdict = await verdictMs(page, /^Latency/, latencyMs);
  await open('Minimum');
  const minimum = await timeMs(() => untilText(page, '.views', 'Predicting…', false));
  await open('Failures');
  const failures = await timeMs(() => untilText(page, '.failures-view', '…', false));
  await open('Width');
  const goal = await verdictMs(page, /^Downtime goal/, 500);
  await enter(page, /^Downtime goal/, '');
  return { verdict, goal, minimum, failures };
}

/** Exports the answer for a cluster whose other views have not been opened, and then the trials of a stored run. */
async function exportTimes(page: Page, latencyMs: number, path: string): Promise<Times> {
  async function savedMs(item: RegExp): Promise<number> {
    await page.getByRole('button', { name: 'More export options' }).click();
    await page.getByRole('menuitem', { name: item }).last().click();
    const clickedMs = performance.now();
    while (!existsSync(path) && performance.now() - clickedMs < PATIENCE_MS) await delay(POLL_MS);
    const takenMs = performance.now() - clickedMs;
    await rm(path);
    return takenMs;
  }
  await verdictMs(page, /^Latency/, latencyMs);
  const noteMs = await savedMs(/^Report/);
  await enter(page, /^Latency/, MEASURED_LATENCY_MS);
  await delay(READING_MS);
  return { 'design note': noteMs, 'compact CSV': await savedMs(/^Compact/) };
}

async function otherScreenTimes(page: Page, latencyMs: number): Promise<Times> {
  await press(page, 'Runs');
  const search = page.locator('.runs input[type="search"]');
  await search.fill(`latency ${latencyMs}`);
  const searchMs = await timeMs(() => untilText(page, 'table[aria-busy="false"]', ''));
  await search.clear();

  await press(page, 'Advisor');
  const configuration = page.getByRole('textbox', { name: 'Current configuration' });
  await configuration.fill(`heartbeat-interval: 100\nelection-timeout: ${100 * latencyMs}`);
  await configuration.blur();
  const adviceMs = await settledMs(page, '.result[aria-busy]');
  await press(page, 'Live');
  return { 'search of runs': searchMs, 'advice for etcd': adviceMs };
}
