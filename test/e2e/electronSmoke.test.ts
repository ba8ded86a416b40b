import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { _electron } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { electronEnvironment, findElectron } from '../../scripts/lib/electron.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import { expectEvent } from './labWindow';
import { npmStart } from './npmStart';
import { ARTIFACTS, PATIENCE_MS } from './support';

// vitest.config.ts leaves this file out unless Electron's binary and a display are available.

const IS_ROOT = process.getuid?.() === 0;

let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-electron-'));
  await mkdir(ARTIFACTS, { recursive: true });
});
afterAll(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));

// Chromium refuses its sandbox to root, and `npm start` never turns the sandbox off.
it.skipIf(IS_ROOT)('npm start reaches a ready Electron window, and not the browser', async () => {
  const printed = await npmStart({ RAFT_LAB_RUNS: join(folder, 'runs') });
  await writeFile(join(ARTIFACTS, 'npm-start.log'), printed);
  expect(printed).toContain('Raft Lab is ready in its own window.');
});

it('the app shows a live cluster in a sandboxed Electron window, and exits when it closes', async () => {
  const app = await _electron.launch({
    executablePath: (await findElectron(ROOT))!,
    args: [ROOT, `--user-data-dir=${join(folder, 'profile')}`],
    chromiumSandbox: !IS_ROOT,
    env: electronEnvironment(),
    timeout: PATIENCE_MS,
  });
  onTestFinished(() => app.close());
  app.context().setDefaultTimeout(PATIENCE_MS);
  const window = await app.firstWindow();
  await window.getByText(/leads term \d+/).waitFor();
  await window.screenshot({ path: join(ARTIFACTS, 'electron.png') });
  expect(await app.evaluate(({ app }) => app.commandLine.hasSwitch('no-sandbox'))).toBe(IS_ROOT);
  expect(await window.evaluate('location.origin')).toBe('app://lab');
  expect(await window.evaluate('typeof require')).toBe('undefined');
  await window.getByText('Crash leader').click();
  await expectEvent(window, /elected in term \d+.* after the crash/);
});
