import { expect, it, onTestFinished } from 'vitest';
import { expectEvent } from '../e2e/labWindow';
import { AppFolder } from './appFolder';
import { DesktopWindow } from './desktopWindow';

it('a storm of real nodes is explained and summed up, and one click ends it', async () => {
  const folder = new AppFolder();
  onTestFinished(() => folder.remove());
  const window = await DesktopWindow.forTest(folder);
  await window.leader();
  await window.set('Minimum timeout', 12);
  await window.set('to', 24);
  await window
    .field('Split-vote rate')
    .getByRole('status')
    .filter({ hasText: /^No leader can be elected/ })
    .waitFor();
  await expectEvent(window.page, /Terms \d+–\d+: \d+ elections started, none won/);
  await window.button('Back to 150–300 ms').click();
  expect(await window.leader()).toMatch(/[A-E]/);
  await window.page.getByText('safety checks pass').waitFor();
});
