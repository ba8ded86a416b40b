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

it('the offers move nothing in the smallest window, where they replace a longer sentence', async () => {
  const { page } = window;
  await page.setViewportSize({ width: 1008, height: 540 });
  await window.button('150–300 ms, 3 nodes, PreVote').waitFor();
  const places = await page.evaluateHandle(() => {
    const verdict = document.querySelector('.comparison .verdict')!;
    const seen: { text: string; tableY: number }[] = [];
    new MutationObserver(() =>
      seen.push({
        text: verdict.textContent,
        tableY: document.querySelector('.comparison .rows')!.getBoundingClientRect().y,
      }),
    ).observe(verdict, { childList: true, characterData: true, subtree: true });
    return seen;
  });
  await window.set('Disk write', 5);
  await expect
    .poll(async () => (await places.jsonValue()).slice(-2).map(({ text }) => text))
    .toEqual([expect.stringContaining('A wider range'), expect.stringContaining('would help')]);
  const [usual, offered] = (await places.jsonValue()).slice(-2);
  expect(offered!.tableY).toBeCloseTo(usual!.tableY, 1);
});

it('one click measures three designs and keeps the hardware, and a second saves them', async () => {
  const { page } = window;
  await page.setViewportSize({ width: 1280, height: 800 });
  const compare = window.button(/^Compare with 2 designs/);
  await compare.waitFor();
  const curves = () => window.field('Tuning curve').boundingBox();
  const before = await curves();
  await compare.click();
  await window.verdict.getByText(/^Comparing 3 designs/).waitFor();
  expect(await curves()).toEqual(before);
  await window.field('Measuring').waitFor({ state: 'detached', timeout: COMPARE_PATIENCE_MS });
  const rows = await window.export('Export');
  expect(rows.filter((row) => row['source'] === 'measured')).toMatchObject([
    { label: '150-300 ms, 3 nodes', nodes: '3', pre_vote: 'false' },
    { label: '150-300 ms, 3 nodes, PreVote', nodes: '3', pre_vote: 'true' },
    { nodes: '5', pre_vote: 'false', best_measured: '', current: 'false' },
  ]);
});
