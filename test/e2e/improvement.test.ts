import { expect, it } from 'vitest';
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
