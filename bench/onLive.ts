import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { launchDesktop, type DesktopPlan } from './measureOnDesktop';

/** Runs `use` on the desktop app of the project in `root`, in a new profile, from the moment that it shows a leader. */
export async function onLive<T>(
  root: string,
  plan: DesktopPlan,
  use: (page: Page, pid: number) => Promise<T>,
): Promise<T> {
  const profile = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const app = await launchDesktop(root, profile, plan);
  try {
    const page = await app.firstWindow();
    const pid = await app.evaluate(() => process.pid);
    await untilLeader(page);
    return await use(page, pid);
  } finally {
    await app.close();
    await rm(profile, { recursive: true, maxRetries: 5 });
  }
}

export function untilLeader(page: Page): Promise<void> {
  return untilText(page, '.leadership', 'leads term');
}

/** Polls evenly. A locator's waits grow to half a second, which would blur the times. */
export async function untilText(page: Page, selector: string, text: string, isShown = true): Promise<void> {
  const has = `document.querySelector(${JSON.stringify(selector)})?.textContent.includes(${JSON.stringify(text)})`;
  const endMs = performance.now() + 60_000;
  while ((await page.evaluate(has)) !== isShown) {
    if (performance.now() > endMs) throw new Error(`"${text}" did not ${isShown ? 'appear' : 'go away'}.`);
    await page.waitForTimeout(40);
  }
}

export async function enter(page: Page, name: RegExp, value: number | string): Promise<void> {
  const field = page.getByRole('textbox', { name }).or(page.getByRole('spinbutton', { name })).first();
  await field.fill(String(value));
  await field.press('Enter');
}

export async function timeMs(act: () => Promise<unknown>): Promise<number> {
  const fromMs = performance.now();
  await act();
  return performance.now() - fromMs;
}
