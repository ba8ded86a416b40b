import { readFile } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { expectTableOfTheClick, storeComparison } from './exportJourney';
import { LabWindow } from './labWindow';
import { ENDED_WELL, launchChromium, serveLab } from './support';

it('a browser saves the table of the click, and a chart’s picture', async () => {
  const lab = await serveLab({ cluster: FIRST_SETTINGS });
  const browser = await launchChromium();
  onTestFinished(async () => {
    await browser.close();
    expect(await lab.end()).toBe(ENDED_WELL);
  });
  await storeComparison(lab.runsFolder);
  const window = await LabWindow.open(browser, lab.url);
  await expectTableOfTheClick(window);

  const download = window.page.waitForEvent('download');
  await window.button('Options for Downtime').click();
  await window.choose(/PNG/);
  expect((await readFile(await (await download).path())).toString('latin1', 0, 4)).toBe('\x89PNG');
  expect(window.errors).toEqual([]);
});
