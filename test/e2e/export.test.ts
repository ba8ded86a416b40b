import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { expectTableOfTheClick, storeComparison } from './exportJourney';
import { LabWindow } from './labWindow';
import { setUpLab } from './setUp';

let window: LabWindow;

setUpLab({ cluster: FIRST_SETTINGS }, async ({ lab, browser }) => {
  await storeComparison(lab.runsFolder);
  window = await LabWindow.open(browser, lab.url);
});

it('a browser saves the table of the click, and a chart’s picture', async () => {
  await expectTableOfTheClick(window);

  const download = window.page.waitForEvent('download');
  await window.button('Options for Downtime').click();
  await window.choose(/PNG/);
  expect((await readFile(await (await download).path())).toString('latin1', 0, 4)).toBe('\x89PNG');
  expect(window.errors).toEqual([]);
});
