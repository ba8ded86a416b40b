import type { Page } from 'playwright-core';
import { MS_PER_DAY } from '../src/shared/basics/quantity';
import { atMost, quantile, told, type Figure } from './figure';
import { delay, ROOT } from './lab';
import { enter, onLive, timeMs, untilLeader } from './onLive';
import { memoryMb } from './processTree';

const STORMS = [
  { nodes: 5, minMs: 12, maxMs: 24 },
  { nodes: 9, minMs: 25, maxMs: 28 },
] as const;
type Storm = (typeof STORMS)[number];

/** Time for the predictions to end after a change, ms. */
const SETTLE_MS = 15_000;
const PROBES = 15;
const MINUTE_MS = 60_000;

const nameOf = ({ nodes, minMs, maxMs }: Storm): string => `${nodes} nodes at ${minMs}–${maxMs} ms`;

/** Compares the desktop app in a storm with the same app just before. */
export async function storm(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const utilityProcesses of [false, true])
    for (const one of STORMS)
      await onLive(ROOT, { cluster: { nodes: one.nodes }, utilityProcesses }, async (page) => {
        await delay(SETTLE_MS);
        const calm = await probe(page);
        await begin(page, one);
        await delay(SETTLE_MS);
        const stormy = await probe(page);
        const backMs = await timeMs(async () => {
          await enter(page, /^to$/, 600);
          await enter(page, /^from/, 300);
          await untilLeader(page);
        });
        figures.push(
          atMost(
            `${nameOf(one)}${utilityProcesses ? ', packaged' : ''}: two clicks ÷ calm`,
            stormy.clicksMs / calm.clicksMs,
            2,
            '×',
          ),
          told('  in ms', `${stormy.clicksMs.toFixed(0)} ÷ ${calm.clicksMs.toFixed(0)}`),
          atMost('  greatest age of the status line', stormy.behindMs / 1000, 1, 's'),
          atMost('  until a good range shows its leader', backMs / 1000, 3, 's'),
        );
      });
  return figures;
}

/** Compares the tenth minute of a storm with the second. */
export async function longStorm(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const one of STORMS)
    await onLive(ROOT, { cluster: { nodes: one.nodes } }, async (page, pid) => {
      await begin(page, one);
      const fromMs = performance.now();
      const after = async (minutes: number) => {
        await delay(fromMs + minutes * MINUTE_MS - performance.now());
        return { mb: (await memoryMb(pid, 'proportional')) ?? NaN, ...(await probe(page)) };
      };
      const [early, late] = [await after(2), await after(10)];
      figures.push(
        atMost(`${nameOf(one)}: two clicks after 10 ÷ 2 minutes`, late.clicksMs / early.clicksMs, 1.2, '×'),
        atMost('  memory (PSS) of all processes', late.mb / early.mb, 1.2, '×'),
        told('  in MB', `${late.mb.toFixed(0)} ÷ ${early.mb.toFixed(0)}`),
        atMost('  greatest age of the status line', late.behindMs / 1000, 1, 's'),
      );
    });
  return figures;
}

async function begin(page: Page, { minMs, maxMs }: Storm): Promise<void> {
  await enter(page, /^from/, minMs);
  await enter(page, /^to$/, maxMs);
}

/** Returns the median time from Live to Runs and back, and the greatest age of the newest event. A halt shows in that age. */
async function probe(page: Page): Promise<{ clicksMs: number; behindMs: number }> {
  const open = (name: string) => page.getByRole('navigation').getByText(name, { exact: true }).click();
  const clicksMs: number[] = [];
  let behindMs = 0;
  for (let round = 0; round < PROBES; round++) {
    const [hours = 0, minutes = 0, seconds = 0] = (await page.locator('footer.status time').innerText())
      .split(':')
      .map(Number);
    const ageMs = Date.now() - new Date().setHours(hours, minutes, 0, 1000 * seconds);
    behindMs = Math.max(behindMs, (ageMs + MS_PER_DAY) % MS_PER_DAY);
    clicksMs.push(
      await timeMs(async () => {
        await open('Runs');
        await open('Live');
        await page.getByText('Terms and commits').first().waitFor();
      }),
    );
    await delay(1000);
  }
  return { clicksMs: quantile(clicksMs, 0.5), behindMs };
}
