import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { electronEnvironment, findElectron, missingForElectron } from '../lib/electron.mjs';
import { ROOT, SetupError } from '../lib/project.mjs';

/** @typedef {import('playwright-core').JSHandle<import('electron').BrowserWindow>} WindowHandle */

/** The size of the page in every picture, px. */
export const SIZE = { width: 1280, height: 800 };

/** Much longer than a measurement takes, ms. */
const PATIENCE_MS = 240_000;

/**
 * Runs the desktop app with an empty profile and the light theme, for as long as `work` takes.
 *
 * @param {(page: import('playwright-core').Page, window: WindowHandle) => Promise<void>} work
 */
export async function inNewApp(work) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-pictures-'));
  let app;
  try {
    app = await launch(folder);
    const page = await app.firstWindow();
    page.setDefaultTimeout(PATIENCE_MS);
    await page
      .getByText(/leads term \d+/)
      .first()
      .waitFor();
    /** @type {WindowHandle} */
    const window = await app.browserWindow(page);
    await window.evaluate((own, { width, height }) => {
      own.setContentSize(width, height);
    }, SIZE);
    await page
      .waitForFunction(`innerWidth === ${SIZE.width} && innerHeight === ${SIZE.height}`, null, {
        timeout: 10_000,
      })
      .catch(() => {
        throw new SetupError(
          `The pictures need a display with room for a page of ${SIZE.width} × ${SIZE.height}.`,
        );
      });
    await work(page, window);
  } finally {
    await app?.close();
    await rm(folder, { recursive: true, force: true, maxRetries: 10 });
  }
}

/** @param {string} folder for the profile and the runs */
async function launch(folder) {
  const executablePath = await findElectron(ROOT);
  const missing = await missingForElectron(ROOT);
  if (executablePath === null || missing !== null) {
    throw new SetupError(
      `The pictures show the desktop app, but there is no ${missing} here. Take them where \`npm start\` has opened the app.`,
    );
  }
  // Only `setUp` guarantees the package.
  const { _electron } = await import('playwright-core');
  return _electron.launch({
    executablePath,
    args: [ROOT, `--user-data-dir=${folder}`],
    env: { ...electronEnvironment(), RAFT_LAB_RUNS: join(folder, 'runs') },
    colorScheme: 'light',
  });
}
