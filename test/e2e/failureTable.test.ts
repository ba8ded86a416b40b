import { expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { expectAccessible, loadAxe } from './axe';
import { LabWindow } from './labWindow';
import { setUpLab } from './setUp';

let window: LabWindow;

setUpLab({ cluster: { ...FIRST_SETTINGS, nodes: 3 } }, async ({ lab, browser }) => {
  window = await LabWindow.open(browser, lab.url);
});

it('the question about failures answers for Live’s cluster, with a table that exports and opens its trials', async () => {
  const { page } = window;
  await window.button('Experiments').click();
  await page.getByRole('button', { name: /^Which failures does my design survive/ }).click();
  await page.getByText('Only CheckQuorum keeps writes going in all seven failures.').waitFor();
  await page.getByText(/Left out: one-hub needs at least 4/).waitFor();

  const deaf = page.getByRole('table', { name: 'Outcomes' }).getByRole('row', { name: /^leader-deaf/ });
  const outcomes = await deaf.getByRole('button').allInnerTexts();
  expect(outcomes.map((text) => text.split(' ')[0])).toEqual(['stuck', 'recovers', 'stuck', 'recovers']);
  await loadAxe(page);
  await expectAccessible(page);

  const rows = await window.exportByKey('e');
  expect(rows).toHaveLength(28);
  expect(rows.filter((row) => row['availability'] === 'stuck').map((row) => row['failure'])).toEqual([
    'leader-deaf',
    'leader-deaf',
  ]);

  await deaf.getByRole('button').first().click();
  await page.getByRole('button', { name: 'Back to the sweep' }).waitFor();
  await page.getByText('stuck').first().waitFor();
  expect(window.errors).toEqual([]);
});
