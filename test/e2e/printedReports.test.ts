import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { raftLab } from '../main/cli/raftLab';
import { launchChromium, newPage } from './support';

const PX_PER_MM = 96 / 25.4;
/** An A4 page without the report's margins. */
const A4 = { width: Math.floor(176 * PX_PER_MM), height: Math.floor(261 * PX_PER_MM) };

const folder = folderForSuite();
const CLUSTER = `--engine simulation --latency lognormal:0.6:0.52 --persist lognormal:4:0.87 --load 20 --trials 100 --json --out ${folder}`;

let browser;
beforeAll(async () => {
  browser = await launchChromium();
});
afterAll(() => browser.close());

async function stored(command, cluster = CLUSTER) {
  const { runFolder, folder: sweepFolder } = JSON.parse((await raftLab(`${command} ${cluster}`)).out);
  return runFolder ?? sweepFolder;
}

const DESIGNS = [3, 5, 7].flatMap((nodes) =>
  ['', '--pre-vote', '--check-quorum', '--pre-vote --check-quorum'].map(
    (options) => `measure --nodes ${nodes} ${options}`,
  ),
);

it.each([
  [
    'a run with several warnings',
    ['measure --stall 400 --pre-vote --check-quorum --loss 1% --precision 0.1% --trial-cap 400'],
  ],
  ['twelve designs', DESIGNS],
  ['a sweep of six cells', ['sweep --vary election-timeout=150-200,150-300,150-400 --vary nodes=3,5']],
  [
    'a sweep with panels',
    ['sweep --vary timeout-width=100,150,300 --vary nodes=3,5,7 --vary loss=0,1%,2%,3%'],
  ],
])('the report of %s has its answer, a table and a chart on the first A4 page', async (_, commands) => {
  const folders = [];
  for (const command of commands) folders.push(await stored(command));
  const path = `${folder}/report.html`;
  await raftLab(`report ${folders.join(' ')} --out ${path}`);
  const page = await newPage(browser, { viewport: A4 });
  await page.emulateMedia({ media: 'print' });
  await page.setContent(await readFile(path, 'utf8'));
  const boxes = await Promise.all(
    ['.lead', 'table', 'figure'].map((part) => page.locator(part).first().boundingBox()),
  );
  expect(boxes.toSorted((a, b) => a.y - b.y)).toEqual(boxes);
  for (const { x, y, width, height } of boxes as Record<'x' | 'y' | 'width' | 'height', number>[]) {
    expect(y + height).toBeLessThanOrEqual(A4.height);
    expect(x + width).toBeLessThanOrEqual(A4.width);
  }
});

it.each([
  ['two settings', '--vary timeout-width=150,300 --vary nodes=3,5'],
  [
    'settings with long values',
    '--vary persist=1,lognormal:4:0.87 --vary places=us-east+london+india,us-east+us-west+london+india+us-east --vary node-timeouts=A=100-140,A=100-140+B=1200-1400',
  ],
  [
    'four settings, whose table is folded',
    '--vary election-timeout=150-300,1500-3000 --vary nodes=3,5 --vary heartbeat=10%..40%/10 --vary loss=0,1%,2%,3%',
  ],
])('the report of a sweep over %s has whole tables, on screen and on paper', async (_, axes) => {
  const path = `${folder}/tables.html`;
  const sweep = await stored(`sweep ${axes}`, `--engine simulation --trials 10 --json --out ${folder}`);
  await raftLab(`report ${sweep} --out ${path}`);
  const page = await newPage(browser, { viewport: { width: 1280, height: 800 } });
  await page.setContent(await readFile(path, 'utf8'));
  const hidden = () =>
    page.locator('.wide').evaluateAll((all) => all.filter((wide) => !wide.checkVisibility()).length);
  const overflowPx = () =>
    page
      .locator('.wide')
      .evaluateAll((all) => Math.max(...all.map((wide) => wide.scrollWidth - wide.clientWidth)));
  expect(await overflowPx()).toBe(0);
  // Letter paper is wider than A4.
  await page.setViewportSize(A4);
  await page.emulateMedia({ media: 'print' });
  expect([await overflowPx(), await hidden()]).toEqual([0, 0]);
});
