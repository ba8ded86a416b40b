import { execFileSync } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeEach, expect, it } from 'vitest';
import { storeComparison } from '../e2e/exportJourney';
import { needs } from '../needs';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

const TABLE = 'ranges-150-300-ms-vs-150-500-ms-5-nodes-latency-15-ms-load-2-s-fast.csv';
let folder: AppFolder;
let window: DesktopWindow;
const downloads = () => readdir(join(folder.path, 'Downloads'));

beforeEach(async () => {
  folder = AppFolder.forTest();
  await storeComparison(folder.runs);
  window = await DesktopWindow.forTest(folder);
  await window.ranges.nth(1).waitFor();
});

it('closing the window right after Export still saves the complete table', async () => {
  await window.page.keyboard.press('e');
  await expect.poll(() => folder.calls('save')).toHaveLength(1);
  expect(await window.close()).toBe(0);
  expect(await downloads()).toEqual([TABLE]);
  const rows = parse(await readFile(folder.calls('save')[0]!), { columns: true });
  expect(rows).toMatchObject([{ recommended: 'false' }, { recommended: 'true' }]);
});

it(
  'a slow export shows its progress, keeps its runs, and ends before the app does',
  needs('Linux'),
  async () => {
    // A named pipe is a disk that is as slow as the test wants.
    const pipe = join(folder.path, 'slow.csv');
    execFileSync('mkfifo', [pipe]);
    await window.willAnswer({ paths: [pipe], buttons: ['Replace'] });
    await window.button('More export options').click();
    await window.choose(/^All trials/);
    await window.page.getByRole('progressbar', { name: /^Saving .*-trials\.csv/ }).waitFor();

    await window.button('Runs').click();
    await window.button(/^Delete .*150–500/).click();
    await window.page.getByText(/^Nothing was deleted/).waitFor();

    await window.clickClose();
    await window.page
      .getByText(/Raft Lab will quit after saving/)
      .first()
      .waitFor();
    expect(parse(await readFile(pipe), { columns: true })).toHaveLength(2000);
    expect(await window.exitCode()).toBe(0);
  },
);
