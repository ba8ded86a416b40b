import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectEvent } from './labWindow';
import { startStandInApp, type StandInApp } from './standInApp';
import { launchSharedChromium, type SharedChromium } from './support';

/** The built Electron app under Node: the module `electron` is a stand-in whose windows are Chromium pages. */
let browser: SharedChromium;
let userData: string;
let app: StandInApp;
let page: Page;
const complaints: string[] = [];

beforeAll(async () => {
  browser = await launchSharedChromium();
  userData = await mkdtemp(join(tmpdir(), 'raft-lab-user-'));
  browser.context.on('page', (opened) => {
    opened.on('console', (message) => {
      if (message.type() === 'error') complaints.push(message.text());
    });
    opened.on('pageerror', ({ message }) => complaints.push(message));
  });
  const opened = browser.context.waitForEvent('page');
  app = startStandInApp(browser, { userData, env: { RAFT_LAB_LAUNCH_FILE: join(userData, 'stages') } });
  page = await opened;
});

afterAll(async () => {
  await app.kill();
  await browser.close();
  await rm(userData, { recursive: true, force: true });
});

async function standInState(): Promise<Record<string, unknown>> {
  const told = once(app.process, 'message') as Promise<[Record<string, unknown>]>;
  app.process.send({ tell: true });
  return (await told)[0];
}

describe('the Electron app', () => {
  it('shows a live cluster of five with a leader', async () => {
    await page.getByText(/leads term \d+/).waitFor();
    expect(await page.evaluate('location.origin')).toBe('http://lab.localhost');
    expect(await page.title()).toBe('Raft Lab');
  });

  it('tells its launcher that it is ready', async () => {
    const stages = async () => (await readFile(join(userData, 'stages'), 'utf8')).match(/(?<="stage":")\w+/g);
    await expect.poll(stages).toEqual(['started', 'window', 'ready']);
  });

  it('uses a sandboxed, isolated renderer and a secure app scheme', async () => {
    const seen = await standInState();
    expect(seen['privileged']).toMatchObject([
      { scheme: 'app', privileges: { standard: true, secure: true } },
    ]);
    expect(seen['permissions']).toBe('handled');
    expect(seen['openHandlers']).toBe(1);
    expect(seen['preferences']).toMatchObject({
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
    });
  });

  it('retunes the running cluster from the window', async () => {
    await page.getByText('More settings').click();
    const heartbeat = page.getByLabel('Heartbeat');
    await heartbeat.fill('60');
    await heartbeat.press('Enter');
    await expectEvent(page, 'heartbeat 75 ms → 60 ms');
  });

  it('crashes the leader from its menu, and a new leader is elected', async () => {
    app.process.send({ click: 'crashLeader' });
    await expectEvent(page, 'is killed (SIGKILL)');
    await expectEvent(page, /elected in term \d+.* after the crash/);
  });

  it('measures in utility processes that host many nodes, and blocks sleep only meanwhile', async () => {
    const blockers = async () => (await standInState())['blockers'];
    expect(await blockers()).toEqual([]);
    app.process.send({ click: 'measure' });
    await expect.poll(blockers).toEqual(['prevent-app-suspension']);
    await expect
      .poll(() => page.getByLabel('Shown run').textContent())
      .toMatch(/fast, no flush\s+\([1-9]\d* trials/);
    expect(await page.getByLabel('Measuring', { exact: true }).isVisible()).toBe(true);
    await page.getByRole('button', { name: /^Stop/ }).first().click();
    await expect.poll(blockers).toEqual([]);
  });

  it('copies to the clipboard', async () => {
    await page.getByRole('button', { name: 'Experiments', exact: true }).click();
    await page.getByRole('button', { name: 'File', exact: true }).click();
    await page.getByRole('button', { name: 'Copy', exact: true }).click();
    await expect.poll(() => page.getByText('Copied to the clipboard').first().isVisible()).toBe(true);
  });

  it('logs no errors, including content security policy violations', () => {
    expect(complaints).toEqual([]);
  });

  it('ends its nodes, then itself, when its window is closed', async () => {
    await page.close();
    expect(await app.exitCode).toBe(0);
    expect(app.dialogs).toEqual([]);
  });
});
