import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { COMPARE_PATIENCE_MS, storeEarlierTrials } from '../e2e/earlierTrials';
import { expectEvent } from '../e2e/labWindow';
import { ARTIFACTS } from '../e2e/support';
import { isAlive } from '../processes/support';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';
import { needs } from '../needs';

/** Launch, tune and measure, and export, in a new profile. Each test continues from the one before. */
let folder: AppFolder;
let window: DesktopWindow;

beforeAll(async () => {
  folder = new AppFolder();
  await storeEarlierTrials(folder.runs);
  window = await DesktopWindow.launch(folder, { env: { RAFT_LAB_LAUNCH_FILE: folder.launchFile } });
});
afterEach(() => {
  window.expectNoErrors();
});
afterAll(() => window.end().finally(() => folder.remove()));

/** Runs in the page. The result receives each distinct layout of Live's panels, as of every later frame. */
function watchLayouts(): string[] {
  const layouts: string[] = [];
  const panels = [...document.querySelectorAll('.live .card')];
  const look = (): void => {
    const layout = JSON.stringify(panels.map((panel) => panel.getBoundingClientRect()));
    if (!layouts.includes(layout)) layouts.push(layout);
    requestAnimationFrame(look);
  };
  look();
  return layouts;
}

it('the app shows five running nodes and a leader, and tells its launcher that it is ready', async () => {
  await expect.poll(() => folder.stages()).toEqual(['started', 'window', 'ready']);
  expect(await window.leader()).toMatch(/[A-E]/);
  await expect.poll(async () => (await window.nodePids()).filter(isAlive)).toHaveLength(5);
  expect(await window.page.title()).toBe('Raft Lab');
  await window.page.screenshot({ path: join(ARTIFACTS, 'electron.png') });
});

it('the page has a secure origin of its own, and gets no Node, permission or second window', async () => {
  const seen = await window.page.evaluate(async () => ({
    origin: location.origin,
    isSecureContext,
    node: [typeof require, typeof process],
    notifications: await Notification.requestPermission(),
    opensWindow: open(location.href) !== null,
  }));
  expect(seen).toEqual({
    origin: 'app://lab',
    isSecureContext: true,
    node: ['undefined', 'undefined'],
    notifications: 'denied',
    opensWindow: false,
  });
});

it('the page runs in the sandbox', needs('a user other than root'), async () => {
  const metrics = await window.app.evaluate(({ app }) => app.getAppMetrics());
  const { pid, sandboxed } = metrics.find(({ type }) => type === 'Tab')!;
  // Electron reports `sandboxed` only on macOS and Windows. On Linux, the sandbox has a PID namespace.
  const depth = async (of: number) =>
    /^NSpid:.*/m.exec(await readFile(`/proc/${of}/status`, 'utf8'))![0].split('\t').length;
  expect(process.platform === 'linux' ? (await depth(pid)) > (await depth(process.pid)) : sandboxed).toBe(
    true,
  );
});

it('the majority elects a leader during a partition, and the isolated node follows after it', async () => {
  const faults = window.field('Faults of the live cluster');
  await window.leader();
  await window.page.keyboard.press('p');
  await expect.poll(() => faults.innerText()).toMatch(/[A-E] is isolated/);
  const isolated = /[A-E](?= is isolated)/.exec(await faults.innerText())![0];
  await expect.poll(() => window.leader()).not.toBe(isolated);
  await faults.getByRole('button', { name: 'Heal' }).click();
  await expectEvent(window.page, 'All links are healed');
  await expect.poll(() => window.page.getByLabel(/^Node [A-E], follower/).count()).toBe(4);
});

it('the application menu crashes the leader, and another is elected', async () => {
  await window.leader();
  await window.chooseInMenu('crashLeader');
  await expectEvent(window.page, 'is killed (SIGKILL)');
  await expectEvent(window.page, /elected in term \d+.* after the crash/);
  await window.chooseInMenu('restartAll');
  await expect.poll(() => window.field('Faults of the live cluster').innerText()).toBe('');
});

it('a typed range retunes the running cluster', async () => {
  await window.set('to', 190);
  await expectEvent(window.page, 'election timeout 150–300 ms → 150–190 ms');
});

it('Compare applies the better of two ranges, moves no panel, and blocks sleep only meanwhile', async () => {
  await window.verdict.getByText(/^Recommended: 150–500 ms/).waitFor();
  const main = window.field('Comparison').locator('.primary');
  expect(await main.innerText()).toMatch(/^Compare/);
  expect(folder.calls('sleep')).toEqual([]);
  const layouts = await window.page.evaluateHandle(watchLayouts);
  await main.click();
  await window.field('Measuring').waitFor();
  await window.field('Measuring').waitFor({ state: 'detached', timeout: COMPARE_PATIENCE_MS });
  await window.verdict.getByText(/^150–500 ms is best/).waitFor();
  expect(await window.field('to').inputValue()).toBe('500');
  expect(await layouts.jsonValue()).toEqual([expect.stringContaining('width')]);
  await expect.poll(() => folder.calls('sleep')).toEqual(['prevent-app-suspension', 'allowed']);
  await window.page.screenshot({ path: join(ARTIFACTS, 'electron-comparison.png') });
});

it('Export and its shortcuts save the measured ranges, and its menu the trials of the better one', async () => {
  const ranges = await window.export('Export comparison');
  expect(ranges).toMatchObject([
    { label: '150-190 ms', best_measured: 'false', current: 'false' },
    { label: '150-500 ms', best_measured: 'true', current: 'true' },
  ]);
  expect(folder.calls('save').at(-1)).toMatch(
    /ranges-150-190-ms-vs-150-500-ms-5-nodes-latency-15-ms-load-2-s-fast\.csv$/,
  );
  expect(await window.export('Export')).toEqual(ranges);
  for (const key of ['e', 'ControlOrMeta+e']) expect(await window.exportByKey(key)).toEqual(ranges);
  const trials = await window.exportTrials();
  expect(trials).toHaveLength(Number(ranges[1]!['trials']));
  expect(new Set(trials.map((row) => row['election_timeout_max_ms']))).toEqual(new Set(['500']));
});

it('the application menu starts a measurement, and Stop ends it and allows sleep again', async () => {
  await window.set('to', 200);
  await expectEvent(window.page, 'election timeout 150–500 ms → 150–200 ms');
  await window.chooseInMenu('measure');
  await expect.poll(() => folder.calls('sleep').at(-1)).toBe('prevent-app-suspension');
  await window.button(/^Stop/).first().click();
  await window.field('Measuring').waitFor({ state: 'detached' });
  await expect.poll(() => folder.calls('sleep').at(-1)).toBe('allowed');
});

it('a copy button writes to the system’s clipboard', async () => {
  await window.app.evaluate(({ clipboard }) => clipboard.writeText('nothing yet'));
  for (const name of ['Experiments', 'File', 'Copy']) await window.button(name).click();
  await expect.poll(() => window.app.evaluate(({ clipboard }) => clipboard.readText())).toContain('cluster');
  await window.page.keyboard.press('Escape');
  await window.button('Live').click();
});

it('closing the window ends the nodes and the app, without a dialog', async () => {
  await expect.poll(async () => (await window.nodePids()).filter(isAlive)).toHaveLength(5);
  const pids = await window.nodePids();
  expect(await window.close()).toBe(0);
  expect(pids.filter(isAlive)).toEqual([]);
  expect(folder.calls('dialog')).toEqual([]);
});
