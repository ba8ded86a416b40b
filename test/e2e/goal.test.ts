import type { Locator } from 'playwright-core';
import { expect, it } from 'vitest';
import { COMPARE_PATIENCE_MS } from './earlierTrials';
import type { LabWindow } from './labWindow';
import { setUpWindow } from './setUp';
import { QUIET } from './support';

let window: LabWindow;

setUpWindow(
  { cluster: { ...QUIET, nodes: 3, latency: { kind: 'fixed', ms: 0.3 } } },
  (started) => ({ window } = started),
);

it('an implementation of one’s own gets its disk and a goal on Live, which the comparison and its file follow', async () => {
  await window.button('Advisor').click();
  await window.button('My own implementation').click();
  await window.set('Disk write', 3);
  await window.set('Disk write, p99', 12);
  await window.set('to', 1200);
  await window.set('Minimum timeout', 600);
  await window.set('Downtime goal', 700);
  await window.verdict.getByText(/Meets your goal/).waitFor();
  await window.button(/^Compare with/).click();
  await window.field('Measuring').waitFor();
  await window.field('Measuring').waitFor({ state: 'detached', timeout: COMPARE_PATIENCE_MS });
  const rows = await window.export('Export');
  const own = rows.find((row) => row['election_timeout_min_ms'] === '600')!;
  // A busy machine puts trials in doubt, and those are not judged.
  expect(own).toMatchObject({
    goal_downtime_p99_ms: '700',
    all_goals_met: own['doubt'] ? '' : 'false',
    best_measured: rows.some((row) => row['doubt']) ? expect.not.stringContaining('true') : 'false',
    persist: expect.stringContaining('lognormal:3:'),
  });
});

it('the advised row and the strip of views are in view in a small window', async () => {
  const { page } = window;
  await page.setViewportSize({ width: 1024, height: 680 });
  await window.set('Downtime goal', 20);
  await window.verdict.getByText('No range meets your goal').waitFor();
  const isWithin = async (inner: Locator, outer: Locator) => {
    const [a, b] = [(await inner.boundingBox())!, (await outer.boundingBox())!];
    return a.y >= b.y && a.y + a.height <= b.y + b.height + 1 && a.x + a.width <= b.x + b.width;
  };
  const advised = window.field('Ranges').locator('tr', { hasText: /nearest|best/ });
  await expect.poll(() => isWithin(advised, window.field('Ranges'))).toBe(true);
  expect(await isWithin(window.button('Other goals'), window.field('Comparison'))).toBe(true);
});
