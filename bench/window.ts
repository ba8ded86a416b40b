import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from 'playwright-core';
import { childSpawner } from '../src/lab/spawn/childSpawner';
import { openLab } from '../src/main/openLab';
import { startBrowserHost } from '../src/main/server/browserHost';
import { atMost, quantile, told, type Figure } from './figure';
import { delay, ROOT } from './lab';

const WARM_UP_MS = 5000;
const TRACE_MS = 10_000;
const SLIDER_STEPS = 5;
const BUSY_PER_SECOND = 1000;

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Microseconds, both. */
  readonly ts: number;
  readonly dur?: number;
  /** The thread's own time within `dur`: what others take of a busy machine is left out. */
  readonly tdur?: number;
}

export function launchChromium(): Promise<Browser> {
  const executablePath = process.env['CHROMIUM_PATH'];
  if (executablePath === undefined) throw new Error('npm run bench names a Chromium in CHROMIUM_PATH');
  return chromium.launch({ executablePath, args: process.getuid?.() === 0 ? ['--no-sandbox'] : [] });
}

/**
 * The window with five nodes: what its main thread does for each frame it draws, with the charts running, then with the logs
 * of a busy cluster.
 */
export async function window(): Promise<Figure[]> {
  const runsFolder = await mkdtemp(join(tmpdir(), 'raft-lab-bench-'));
  const lab = await openLab({
    host: 'browser',
    spawner: childSpawner(`${ROOT}out/main/node.cjs`),
    scenariosFolder: 'scenarios',
    runsFolder,
  });
  const host = await startBrowserHost({ lab, rendererFolder: `${ROOT}out/renderer`, port: 0 });
  const browser = await launchChromium();
  try {
    return await measure(browser, host.url);
  } finally {
    await browser.close();
    await host.close();
    await lab.close();
    await rm(runsFolder, { recursive: true });
  }
}

/** From choosing a system until its answer is on screen. */
async function adviceFigures(page: Page): Promise<Figure[]> {
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  await press('Advisor');
  const startedMs = performance.now();
  await press('etcd');
  await page.getByRole('region', { name: 'Verdict' }).waitFor();
  const seconds = (performance.now() - startedMs) / 1000;
  await press('Live');
  return [atMost('window: advice for etcd', seconds, 2, 's')];
}

async function measure(browser: Browser, url: string): Promise<Figure[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(url);
  await page.getByText(/leads term \d+/).waitFor();
  const charts = await framesOf(browser, page);
  const measured = await measuredHalfWidth(page);
  const halfWidths = await predictionHalfWidths(page);
  const advice = await adviceFigures(page);
  await page.keyboard.press('l');
  await page.getByText('More settings').click();
  await page.getByLabel('Load', { exact: true }).fill(`${BUSY_PER_SECOND}`);
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
  const logs = await framesOf(browser, page);
  const busy = `window, logs at ${BUSY_PER_SECOND} commands a second`;
  return [
    ...advice,
    atMost('window: half-width of the split-vote rate after Measure, at most 30 s', measured, 1.5, 'points'),
    atMost('window: main thread per frame, p95', quantile(charts, 0.95), 8, 'ms'),
    told('window: main thread per frame, p50', `${quantile(charts, 0.5).toFixed(2)} ms`),
    told('window: frames drawn', `${(charts.length / (TRACE_MS / 1000)).toFixed(1)} /s`),
    atMost(
      `window: prediction's 95% CI 2 s after the slider stops, widest of ${SLIDER_STEPS}`,
      Math.max(...halfWidths),
      0.5,
      'points',
    ),
    atMost(`${busy}: main thread per frame, p95`, quantile(logs, 0.95), 16.7, 'ms'),
    told(`${busy}: frames drawn`, `${(logs.length / (TRACE_MS / 1000)).toFixed(1)} /s`),
  ];
}

/** Half the width of the measured rate's interval after one press of Measure, in percentage points. */
async function measuredHalfWidth(page: Page): Promise<number> {
  await page.keyboard.press('m');
  await page.getByLabel('Measuring').waitFor();
  await page.getByLabel('Measuring').waitFor({ state: 'detached', timeout: 120_000 });
  return halfWidthOf(page);
}

async function halfWidthOf(page: Page): Promise<number> {
  const interval = await page
    .getByLabel('Split-vote rate')
    .getByText(/^95% CI/)
    .innerText();
  const [low = NaN, high = NaN] = interval.replace('95% CI', '').split('–').map(parseFloat);
  return (high - low) / 2;
}

/** Half the width of the interval on screen, in percentage points. Each step is to a range that is not cached. */
async function predictionHalfWidths(page: Page): Promise<number[]> {
  const halfWidths: number[] = [];
  for (let step = 0; step < SLIDER_STEPS; step += 1) {
    await page.getByRole('slider', { name: 'Longest election timeout' }).press('ArrowRight');
    await delay(2000);
    halfWidths.push(Number((await halfWidthOf(page)).toFixed(2)));
  }
  return halfWidths;
}

/** Once the window has settled: the main thread's time for each frame, ms. */
async function framesOf(browser: Browser, page: Page): Promise<number[]> {
  await delay(WARM_UP_MS);
  await browser.startTracing(page, {
    categories: ['devtools.timeline', 'disabled-by-default-devtools.timeline'],
  });
  await delay(TRACE_MS);
  const trace = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: TraceEvent[] };
  return mainThreadMsPerFrame(trace.traceEvents);
}

/** For each frame that the page drew, how long its main thread was busy from that frame to the next one. */
function mainThreadMsPerFrame(events: readonly TraceEvent[]): number[] {
  const thread = ({ pid, tid }: TraceEvent) => `${pid}:${tid}`;
  // Frames are committed on both ends, this callback runs on the main thread alone.
  const page = mostFrequent(events.filter(({ name }) => name === 'FireAnimationFrame').map(thread));
  const frames = events
    .filter((event) => thread(event) === page && event.name === 'Commit')
    .map(({ ts }) => ts)
    .sort((a, b) => a - b);
  const tasks = events
    .filter((event) => thread(event) === page && event.name === 'RunTask')
    .sort((a, b) => a.ts - b.ts);
  const busyUs = new Array<number>(Math.max(0, frames.length - 1)).fill(0);
  let frame = -1;
  for (const { ts, dur = 0, tdur = dur } of tasks) {
    // A frame is committed within its task: a task belongs to the last frame that was committed before it ended.
    while ((frames[frame + 1] ?? Infinity) <= ts + dur) frame += 1;
    const sum = busyUs[frame];
    if (sum !== undefined) busyUs[frame] = sum + tdur;
  }
  return busyUs.map((us) => us / 1000);
}

function mostFrequent(keys: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
}
