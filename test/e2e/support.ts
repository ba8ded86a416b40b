import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { findChromium, NO_CHROMIUM } from '../../scripts/lib/chromium.mjs';
import { BUSY_MACHINE_FLAGS } from '../../scripts/lib/steps.mjs';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { frugalPage } from './frugalPage.mjs';

/** The build under test. */
export const OUT = fileURLToPath(new URL('../../out', import.meta.url));
/** Screenshots and the like; kept, not committed. */
export const ARTIFACTS = fileURLToPath(new URL('../../test-artifacts', import.meta.url));

const CHROMIUM_ARGS = [
  '--disable-gpu',
  // A test's page does not live long enough for the last tier of optimization to pay off.
  '--js-flags=--no-turbofan',
  // Chromium refuses its sandbox to root.
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
];

async function executablePath(): Promise<string> {
  const path = await findChromium();
  if (path === null) throw new Error(NO_CHROMIUM);
  return path;
}

/** What has not come by then does not come, ms: longer than the busiest machine takes. */
export const PATIENCE_MS = 90_000;

export async function launchChromium(): Promise<Browser> {
  return chromium.launch({
    executablePath: await executablePath(),
    args: CHROMIUM_ARGS,
    // Scrollbars take room from the layout, as they do for a user on Linux or Windows.
    ignoreDefaultArgs: ['--hide-scrollbars'],
    timeout: PATIENCE_MS,
  });
}

/** A page in a new profile. */
export async function newPage(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(PATIENCE_MS);
  await context.addInitScript(frugalPage);
  return context.newPage();
}

export interface ServedLab {
  /** The address that the terminal prints. */
  readonly url: string;
  readonly runsFolder: string;
  /** Ctrl+C; resolves to the exit code. */
  readonly end: () => Promise<number | null>;
}

/** What `end` resolves to. On Windows a signal terminates the process, which then has no exit code. */
export const ENDED_WELL = process.platform === 'win32' ? null : 0;

export interface ServeOptions {
  /** The folder for runs and settings, which is kept. Absent: a temporary one. */
  readonly keptFolder?: string;
  /** The stored cluster settings. Absent: those of a first launch, or those in `keptFolder`. */
  readonly cluster?: ClusterSettings;
}

/** No latency and no client load. With those of a first launch, the nodes use half a processor. */
export const QUIET = DEFAULT_SETTINGS;

/** A lab that uses this folder then starts with these settings. */
export function storeCluster(runsFolder: string, cluster: ClusterSettings): Promise<void> {
  return writeFile(join(runsFolder, 'settings.json'), JSON.stringify({ format: 1, cluster }));
}

/** `raft-lab serve`, as a person starts it. */
export async function serveLab({ keptFolder, cluster }: ServeOptions = {}): Promise<ServedLab> {
  const runsFolder = keptFolder ?? (await mkdtemp(join(tmpdir(), 'raft-lab-runs-')));
  if (cluster !== undefined) await storeCluster(runsFolder, cluster);
  const child = spawn(process.execPath, [...BUSY_MACHINE_FLAGS, join(OUT, 'main/cli.js'), 'serve'], {
    env: { ...process.env, RAFT_LAB_RUNS: runsFolder, XDG_CONFIG_HOME: join(runsFolder, '.config') },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const url = await firstMatch(child, /http:\/\/\S+/);
  return {
    url,
    runsFolder,
    async end() {
      const exit = once(child, 'exit') as Promise<[number | null]>;
      child.kill('SIGINT');
      const [code] = await exit;
      if (keptFolder === undefined) await rm(runsFolder, { recursive: true, force: true, maxRetries: 5 });
      return code;
    },
  };
}

/** The first text on a process's standard output that fits. */
export async function firstMatch(child: ChildProcess, pattern: RegExp): Promise<string> {
  let text = '';
  return new Promise((resolve, reject) => {
    child.stdout?.setEncoding('utf8').on('data', (part: string) => {
      text += part;
      const match = pattern.exec(text)?.[0];
      if (match !== undefined) resolve(match);
    });
    child.once('exit', (code) => {
      reject(new Error(`It ended (exit code ${code ?? 'none'}) after printing: ${text}`));
    });
  });
}
