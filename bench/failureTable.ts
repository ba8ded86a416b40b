import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from 'simple-statistics';
import { atMost, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { launchDesktop } from './measureOnDesktop';

const ROUNDS = 5;
const LIMIT_S = 2;
/** Time from the start of the app to the click, in which Live's own predictions finish, ms. */
const SETTLE_MS = 6000;
/** Runs in the page, because polling from outside would take processor time from the simulation. */
const CLICK_AND_TIME = `new Promise((resolve) => {
  const clickedMs = performance.now();
  new MutationObserver(() => {
    if (document.body.textContent.includes('keeps writes going')) resolve(performance.now() - clickedMs);
  }).observe(document.body, { subtree: true, childList: true });
  [...document.querySelectorAll('button')].find((one) => one.textContent.includes('Which failures')).click();
})`;

/** Times the question "Which failures does my design survive?" in the desktop app, from the click to the answer. */
export async function failureTable(): Promise<Figure[]> {
  return [
    atMost('table of failures, 5 nodes', await medianSeconds(5), LIMIT_S, 's'),
    told('the same, 3 nodes', `${(await medianSeconds(3)).toFixed(2)} s`),
    told('the same, 9 nodes', `${(await medianSeconds(9)).toFixed(2)} s`),
  ];
}

async function medianSeconds(nodes: number): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const profile = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
    try {
      times.push(await firstTableMs(profile, nodes));
    } finally {
      await rm(profile, { recursive: true, maxRetries: 10 });
    }
  }
  return median(times) / 1000;
}

async function firstTableMs(profile: string, nodes: number): Promise<number> {
  const app = await launchDesktop(ROOT, profile, { cluster: { nodes } });
  try {
    const page = await app.firstWindow();
    await page.getByRole('button', { name: 'Experiments', exact: true }).click();
    await delay(SETTLE_MS);
    return await page.evaluate<number>(CLICK_AND_TIME);
  } finally {
    await app.close();
  }
}
