import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import type { DesktopWindow } from './desktopWindow';

const RELEASED = join(import.meta.dirname, '../fixtures/released/format-8');
export const RUN_ID = '2027-01-01T02-50-21Z-capped';
export const FILE_NAME =
  'capped-5-nodes-150-300-ms-disk-0-ms-latency-15-ms-loss-40-time-cap-400-ms-simulated';

/** Fills a folder with the runs, sweeps and settings that 0.5.0 stored. */
export async function copyReleasedTo(folder: string): Promise<void> {
  for (const name of ['runs', 'sweeps'])
    await cp(join(RELEASED, name), join(folder, name), { recursive: true });
}

/** The released run in the list, where its settings follow its name. */
export const releasedRunIn = (window: DesktopWindow) => window.button(/^capped\b/);

export async function openReleasedRun(window: DesktopWindow): Promise<void> {
  await window.button('Runs').click();
  await releasedRunIn(window).click();
  await window.field('Name of the run').waitFor();
}
