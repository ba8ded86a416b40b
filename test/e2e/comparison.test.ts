import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { COMPARE_PATIENCE_MS, EARLIER_TRIALS, storeEarlierTrials } from './earlierTrials';
import { expectEvent, LabWindow } from './labWindow';
import { setUpLab } from './setUp';
import { ARTIFACTS } from './support';

/** A comparison on real nodes in the smallest common window. Each test continues from the one before. */
let window: LabWindow;
let firstPlaces: Awaited<ReturnType<typeof places>>;

setUpLab({ cluster: { ...FIRST_SETTINGS, electionTimeoutMaxMs: 190 } }, async ({ lab, browser }) => {
  await storeEarlierTrials(lab.runsFolder);
  window = await LabWindow.open(browser, lab.url);
  await window.page.setViewportSize({ width: 1280, height: 640 });
  firstPlaces = await places();
});
afterEach(() => {
  expect(window.errors).toEqual([]);
});

/** The boxes of the settings, the toolbar's buttons, the main action and the table's head. */
async function places() {
  const { page } = window;
  const toolbar = page.getByRole('banner');
  const parts = {
    ...Object.fromEntries(
      ['Nodes', 'jitter', 'Minimum timeout', 'to'].map((label) => [
        label,
        page.getByRole('textbox', { name: label, exact: true }),
      ]),
    ),
    ...Object.fromEntries(
      ['Faults', 'Crash leader', 'Export'].map((name) => [
        name,
        toolbar.getByRole('button', { name, exact: true }),
      ]),
    ),
    latency: page.getByRole('textbox', { name: /^Latency/ }),
    sites: page.getByRole('button', { name: /^Sites/ }),
    measure: toolbar.locator('.control'),
    more: page.getByText('More settings'),
    verdict: window.verdict,
    faults: window.field('Faults of the live cluster'),
    head: window.field('Ranges').locator('thead'),
  };
  const boxes = await Promise.all(Object.values(parts).map((part) => part.boundingBox()));
  return Object.fromEntries(Object.keys(parts).map((name, at) => [name, boxes[at]]));
}

async function expectNothingMoved(verdict: RegExp): Promise<void> {
  await window.verdict.getByText(verdict).waitFor();
  expect(await places()).toEqual(firstPlaces);
}

it('nothing moves with a recommendation, a crash, a lost majority or a partition', async () => {
  const { keyboard } = window.page;
  await expectNothingMoved(/^Recommended: 150–500 ms/);
  const faults = window.field('Faults of the live cluster');
  const expectFaults = async (words: RegExp): Promise<void> => {
    await expect.poll(() => faults.innerText()).toMatch(words);
    await expectNothingMoved(/^Recommended: 150–500 ms/);
  };
  for (const down of [/[A-E] is down/, /[A-E] and [A-E] are down/]) {
    await window.page.getByText(/leads term/).waitFor();
    await window.button('Crash leader').click();
    await expectFaults(down);
  }
  await faults.getByRole('button', { name: 'Restart all' }).click();
  await expectFaults(/^$/);
  await window.page.getByText(/leads term/).waitFor();
  await keyboard.press('p');
  await expectFaults(/is isolated/);
  await faults.getByRole('button', { name: 'Heal' }).click();
  await expectFaults(/^$/);
});

it('one drag reaches the recommended range and changes the cluster once, and a click on a curve applies a range', async () => {
  const { mouse } = window.page;
  const thumb = (await window.field('Longest election timeout').boundingBox())!;
  const mark = (await window.page.locator('.slider .advised').boundingBox())!;
  await mouse.move(thumb.x + 8, thumb.y + 8);
  await mouse.down();
  // The slider takes the pointer's place on the thumb from the first movement, so the steps are about a pixel.
  await mouse.move(mark.x + 1, thumb.y + 8, { steps: 40 });
  await mouse.up();
  await expectEvent(window.page, 'election timeout 150–190 ms → 150–500 ms');
  const plot = (await window.field('Tuning curve').locator('.area').first().boundingBox())!;
  await mouse.move(plot.x + 0.7 * plot.width, plot.y + plot.height / 2);
  await window.field('Tuning curve').getByText('150–700 ms').waitFor();
  await mouse.down();
  await mouse.up();
  await expectEvent(window.page, 'election timeout 150–500 ms → 150–700 ms');
  await window.set('to', 190);
  await expectNothingMoved(/^Recommended: 150–500 ms/);
});

it('one click compares two ranges and applies the better, and a second saves the comparison', async () => {
  await window.field('Comparison').locator('.primary').click();
  await expectNothingMoved(/^Comparing 2 designs/);
  await window.field('Measuring').waitFor({ state: 'detached', timeout: COMPARE_PATIENCE_MS });
  await expectNothingMoved(/^150–500 ms is best/);
  expect(await window.field('to').inputValue()).toBe('500');
  const rows = await window.export('Export comparison');
  expect(rows).toMatchObject([
    { label: '150-190 ms', best_measured: 'false', recommended: 'false', current: 'false' },
    { label: '150-500 ms', best_measured: 'true', recommended: 'true', current: 'true' },
  ]);
  for (const row of rows) {
    expect(row['pooled_runs'].split(' ')).toHaveLength(2);
    expect(Number(row['trials'])).toBeGreaterThan(EARLIER_TRIALS);
  }
  expect(await window.exportTrials()).toHaveLength(Number(rows[1]!['trials']));
});

it('the verdict and three rows are in view, and the plot keeps the measured cluster', async () => {
  await window.set('to', 900);
  const rows = window.field('Ranges').locator('tbody tr');
  await expect.poll(() => rows.count()).toBe(3);
  await expectNothingMoved(/^150–500 ms is best/);
  const [frame, last] = await Promise.all([window.field('Ranges').boundingBox(), rows.last().boundingBox()]);
  expect(last!.y + last!.height).toBeLessThanOrEqual(frame!.y + frame!.height + 0.5);
  expect(await window.verdict.evaluate((text) => text.scrollHeight - text.clientHeight)).toBe(0);
  expect(await window.field('Terms and commits').textContent()).toContain('measured cluster');
  await window.page.screenshot({ path: join(ARTIFACTS, 'comparison-1280x640.png') });
});

it('a new node count applies at once, and moves nothing', async () => {
  await window.page.getByRole('textbox', { name: 'Nodes', exact: true }).fill('3');
  await window.page.keyboard.press('Enter');
  await expect.poll(() => window.page.locator('[data-node]').count()).toBe(3);
  await expectNothingMoved(/^(Recommended|Keep )/);
});

it('three regions with jitter move nothing and survive a reload, and a site can be cut off', async () => {
  const { page } = window;
  await window.button('Sites: one site').click();
  await window.button('Apply').click();
  await window.set('jitter', 3);
  await expectEvent(page, 'uniform 0–1 ms, round trips (us-east, london, singapore)');
  await expectNothingMoved(/^(Recommended|Keep )/);
  await page.reload();
  await window.button('Sites: us-east, london, singapore').waitFor();
  expect(await window.field('jitter').inputValue()).toBe('±3');
  expect(await window.field('Latency within a site').inputValue()).toBe('0.5');
  await window.field('The cluster').getByText('236 ms', { exact: true }).waitFor();
  await window.button('Partition').click();
  await window.choose(/^Cut off london/);
  await window
    .field('Faults of the live cluster')
    .getByText('B is isolated: site london is cut off.')
    .waitFor();
});
