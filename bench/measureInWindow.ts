import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { listRuns } from '../src/lab/runs/library';
import { delay } from './lab';
import type { Measured } from './measureCommand';
import { launchChromium } from './window';

/** The window's predictions end within this time, ms. */
export const SETTLE_MS = 10_000;

type Timed = Pick<Measured, 'trials' | 'clean' | 'seconds'>;

/** Serves the window of the project in `root`, and times `M`, `W` and a second `M`. */
export function measureInWindow(
  root: string,
  runsFolder: string,
): Promise<{ first: Timed; curveSeconds: number; second: Timed }> {
  return inWindow(root, runsFolder, async (page) => ({
    first: await timeMeasure(page, runsFolder),
    curveSeconds: await secondsOf(page, 'w'),
    second: await timeMeasure(page, runsFolder),
  }));
}

async function timeMeasure(page: Page, runsFolder: string): Promise<Timed> {
  const seconds = await secondsOf(page, 'm');
  const { trials = 0, clean = 0 } = (await listRuns(runsFolder))[0]?.summary ?? {};
  return { trials, clean, seconds };
}

async function inWindow<T>(root: string, runsFolder: string, work: (page: Page) => Promise<T>): Promise<T> {
  const browser = await launchChromium();
  const lab = spawn(process.execPath, [join(root, 'out/main/cli.js'), 'serve'], {
    env: { ...process.env, RAFT_LAB_RUNS: runsFolder },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(lab, 'exit');
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.goto(await addressIn(lab.stdout));
    return await work(page);
  } finally {
    await browser.close();
    lab.kill('SIGINT');
    await exited;
  }
}

async function addressIn(input: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface({ input })) {
    const address = /http:\/\/\S+/.exec(line)?.[0];
    if (address !== undefined) return address;
  }
  throw new Error('raft-lab serve printed no address');
}

async function secondsOf(page: Page, key: string): Promise<number> {
  await delay(SETTLE_MS);
  return secondsOfJob(page, key);
}

/** Presses a key, and times the job that the key starts. */
export async function secondsOfJob(page: Page, key: string): Promise<number> {
  const startedMs = performance.now();
  await page.keyboard.press(key);
  // A locator's own waiting would take processor time from the measurement.
  for (const isRunning of [true, false]) {
    await page.waitForFunction(
      (wanted) =>
        [...document.querySelectorAll('button')].some((button) => button.textContent.trim() === 'Stop') ===
        wanted,
      isRunning,
      { polling: 200, timeout: isRunning ? 10_000 : 1_800_000 },
    );
  }
  return (performance.now() - startedMs) / 1000;
}
