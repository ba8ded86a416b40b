import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listRuns } from '../../src/lab/runs/library';
import { AMONG_OTHERS, copyRun } from '../lab/runs/copiedRuns';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

it('a long list draws few rows, works by keyboard, and can be deleted without the user’s files', async () => {
  const folder = AppFolder.forTest();
  const ids = Array.from({ length: 300 }, (_, number) => copyRun(folder.runs, number));
  for (const place of ['thesis', '.trash/thesis~1'])
    cpSync(join(AMONG_OTHERS, 'thesis'), join(folder.runs, place), { recursive: true });
  writeFileSync(join(folder.runs, ids[7], 'notes.txt'), 'Mine.');
  const window = await DesktopWindow.forTest(folder);
  const { page } = window;
  const box = (number) => page.getByLabel(`Select copy ${number}.`, { exact: true });
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
  await window.button('Runs').click();

  await box(1).click();
  await page.keyboard.press('End');
  await expect.poll(focused).toBe('Select copy 299.');
  await page.keyboard.press('ArrowUp');
  await expect.poll(focused).toBe('Select copy 298.');
  await box(298).click({ modifiers: ['Shift'] });
  expect(await page.locator('.runs tbody tr').count()).toBeLessThan(60);
  await page.locator('.runs .scroller').evaluate((list) => (list.scrollTop = 0));
  expect([await box(0).isChecked(), await box(2).isChecked()]).toEqual([false, true]);
  expect(await focused()).toBe('Select copy 298.');

  await page.getByLabel('Search runs').fill('copy-200.');
  await page.getByText('1 of 300; 297 selected not shown').waitFor();
  await window.button('Delete 1').waitFor();
  await page.getByLabel('Search runs').fill('');
  await window.button('Delete 298').click();
  await page.getByText('298 runs deleted. Your own files stay in').waitFor();
  await page.getByRole('button', { name: /^Trash \(/ }).press('Enter');
  await page.getByRole('dialog').getByText('thesis~1').waitFor();
  await page.getByRole('button', { name: 'Empty trash', exact: true }).click();
  await window.button('Your files in the trash…').waitFor();

  expect((await listRuns(folder.runs)).map(({ runId }) => runId)).toEqual([ids[0], ids[299]]);
  expect(readdirSync(join(folder.runs, '.trash'))).toEqual(['thesis~1']);
  expect(readFileSync(join(folder.runs, ids[7], 'notes.txt'), 'utf8')).toBe('Mine.');
  for (const place of ['thesis', '.trash/thesis~1'])
    expect(readdirSync(join(folder.runs, place))).toEqual(['chapter.txt', 'trials.csv']);
});

it('a measurement whose folder is moved away ends, and says why', async () => {
  const folder = AppFolder.forTest();
  const window = await DesktopWindow.forTest(folder);
  await window.leader();
  await window.chooseInMenu('measure');
  await expect.poll(async () => (await listRuns(folder.runs))[0]?.summary?.trials ?? 0).toBeGreaterThan(0);
  const [{ runId }] = await listRuns(folder.runs);
  renameSync(join(folder.runs, runId), join(folder.path, runId));
  await window.field('Messages').getByText('was moved, deleted or disconnected').waitFor();
  expect(readdirSync(folder.runs)).not.toContain(runId);
  expect((await listRuns(folder.path))[0].summary?.trials).toBeGreaterThan(0);
});
