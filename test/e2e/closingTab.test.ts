import { expect, it, onTestFinished } from 'vitest';
import { LabWindow } from './labWindow';
import { ENDED_WELL, launchChromium, QUIET, serveLab } from './support';

it('closing a tab applies the value that was being typed', async () => {
  const lab = await serveLab({ cluster: QUIET });
  const browser = await launchChromium();
  onTestFinished(async () => {
    await browser.close();
    expect(await lab.end()).toBe(ENDED_WELL);
  });
  const first = await LabWindow.open(browser, lab.url);
  await first.field('to').fill('640');
  await first.page.close({ runBeforeUnload: true });
  const second = await LabWindow.open(browser, lab.url);
  await expect.poll(() => second.field('to').inputValue()).toBe('640');
});
