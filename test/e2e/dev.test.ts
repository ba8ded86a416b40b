import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { ROOT } from '../../scripts/lib/project.mjs';
import { SOCKET_PATH } from '../../src/shared/contract/bridge';
import { OFFER_PATH } from '../../src/shared/results/export';
import { folderForSuite } from '../folders';
import { firstMatch, launchChromium, newPage, QUIET, storeCluster } from './support';
import { needs } from '../needs';

const IS_WINDOWS = process.platform === 'win32';
const COPIED = [
  'src',
  'scripts',
  'out',
  'scenarios',
  'docs',
  'README.md',
  'electron.vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];

/** A copy of the project, so that its sources can be edited. */
const project = folderForSuite();

beforeAll(async () => {
  for (const name of COPIED) await cp(join(ROOT, name), join(project, name), { recursive: true });
  await symlink(join(ROOT, 'node_modules'), join(project, 'node_modules'), 'junction');
  await mkdir(join(project, 'runs'));
  await storeCluster(join(project, 'runs'), QUIET);
});

/** In a process group of its own, as a shell starts it. */
function startDev(words: readonly string[], env: NodeJS.ProcessEnv = {}): ChildProcess {
  return spawn(process.execPath, ['scripts/dev.mjs', ...words], {
    cwd: project,
    env: { ...process.env, RAFT_LAB_RUNS: join(project, 'runs'), ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
    detached: !IS_WINDOWS,
  });
}

async function end(dev: ChildProcess): Promise<void> {
  if (dev.exitCode !== null || dev.signalCode !== null) return;
  dev.kill();
  await once(dev, 'exit');
}

async function expectCtrlCEndsAll(dev: ChildProcess): Promise<void> {
  const group = -dev.pid!;
  process.kill(group, 'SIGINT');
  await once(dev, 'exit');
  expect(() => process.kill(group, 0)).toThrow('ESRCH');
}

async function edit(path: string, change: (text: string) => string): Promise<void> {
  const file = join(project, 'src/renderer', path);
  await writeFile(file, change(await readFile(file, 'utf8')));
}

it(
  'npm run dev gives Electron the dev server, and Ctrl+C ends both',
  needs('POSIX'),
  async ({ onTestFinished }) => {
    const electron = join(project, 'electron');
    const script = '#!/bin/sh\necho "loading $ELECTRON_RENDERER_URL"\nexec sleep 3600\n';
    await writeFile(electron, script, { mode: 0o755 });
    const dev = startDev([], { ELECTRON_EXEC_PATH: electron, DISPLAY: ':0' });
    onTestFinished(() => end(dev));
    const address = await firstMatch(dev, /(?<=loading )\S+(?=\s)/);
    expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
    expect(await (await fetch(address)).text()).toContain('/@vite/client');
    await expectCtrlCEndsAll(dev);
  },
);

describe('npm run dev in the browser', () => {
  let dev: ChildProcess;
  let url: URL;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    dev = startDev(['--no-open', '--port', '0']);
    url = new URL(await firstMatch(dev, /http:\/\/\S+(?=\s)/));
    browser = await launchChromium();
    page = await newPage(browser, {});
    await page.goto(url.href);
    await page.getByText(/leads term \d+/).waitFor();
  });

  afterAll(async () => {
    await end(dev);
    await browser.close();
  });

  const loadedAt = (): Promise<number> => page.evaluate(() => performance.timeOrigin);

  /** The HTTP status with which a WebSocket to the lab is answered. */
  function socketStatus(origin: string, query: string): Promise<number | undefined> {
    return new Promise((resolve) => {
      const socket = new WebSocket(`ws://${url.host}${SOCKET_PATH}${query}`, { origin });
      socket.on('open', () => {
        socket.terminate();
        resolve(101);
      });
      socket.on('unexpected-response', (request, { statusCode }) => {
        request.destroy();
        resolve(statusCode);
      });
    });
  }

  it('shows an edited component without reloading the page', async () => {
    const before = await loadedAt();
    await edit('shell/NavRail.vue', (text) => text.replace('</nav>', '<p>Edited just now</p></nav>'));
    await page.getByText('Edited just now').waitFor();
    expect(await loadedAt()).toBe(before);
  });

  it('reloads the page when a store is edited', async () => {
    const before = await loadedAt();
    const reloaded = page.waitForEvent('load');
    await edit('state/advisor/advisorStore.ts', (text) => `${text}\n// Edited.\n`);
    await reloaded;
    expect(await loadedAt()).toBeGreaterThan(before);
  });

  it('reaches the lab only with the token and from its own pages', async () => {
    expect(url.hostname).toBe('127.0.0.1');
    expect(await socketStatus(url.origin, url.search)).toBe(101);
    expect(await socketStatus(url.origin, '')).toBe(403);
    expect(await socketStatus('http://127.0.0.1:1', url.search)).toBe(403);
  });

  it('leaves downloads to the lab', async () => {
    const offer = `${url.origin}${OFFER_PATH}unknown`;
    expect(await (await page.request.get(offer)).text()).toContain('export it again');
    expect((await fetch(offer)).status).toBe(403);
  });

  it('does not serve stored runs', async () => {
    const file = join(project, 'runs/note.txt');
    await writeFile(file, 'private');
    expect((await fetch(`${url.origin}/@fs/${file}`)).status).toBe(403);
  });

  it('leaves no process after Ctrl+C', needs('POSIX'), () => expectCtrlCEndsAll(dev));
});
