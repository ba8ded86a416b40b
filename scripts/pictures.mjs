import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireChromium } from './lib/chromium.mjs';
import { main, ROOT, say, SetupError } from './lib/project.mjs';
import { SCENES } from './lib/scenes.mjs';
import { setUp } from './lib/setup.mjs';

/** Much longer than a measurement takes, ms. */
const PATIENCE_MS = 240_000;
/** Time for charts to be drawn and tooltips to fade, ms. */
const SETTLE_MS = 1000;

/** The icons drawn from the page's own, px: one for macOS and Windows, and for Linux sizes of the hicolor theme. */
const ICONS = [
  { path: 'packaging/icon.png', size: 1024 },
  ...[16, 24, 32, 48, 64, 128, 256, 512].map((size) => ({
    path: `src/main/electron/icons/${size}x${size}.png`,
    size,
  })),
];

/** `npm run pictures`, or `npm run pictures -- map icon` for some: from the built window, in a Chromium. */
await main(async () => {
  const all = [...Object.keys(SCENES), 'icon'];
  const wanted = process.argv.length > 2 ? process.argv.slice(2) : all;
  const unknown = wanted.filter((name) => !all.includes(name));
  if (unknown.length > 0) {
    throw new SetupError(`There is no picture ${unknown.join(', ')}: there are ${all.join(', ')}.`, 2);
  }
  await setUp();
  const executablePath = await requireChromium();
  const { chromium } = await import('playwright-core');
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const browser = await chromium.launch({ executablePath, args });
  try {
    if (wanted.includes('icon')) for (const icon of ICONS) await drawIcon(browser, icon);
    for (const [name, prepare] of Object.entries(SCENES)) {
      if (!wanted.includes(name)) continue;
      await onNewLab(async (address) => {
        const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, colorScheme: 'light' });
        page.setDefaultTimeout(PATIENCE_MS);
        await page.goto(address);
        await prepare(page);
        await page.mouse.move(0, 0);
        await page.waitForTimeout(SETTLE_MS);
        await page.screenshot({ path: join(ROOT, 'docs', `${name}.png`) });
        await page.close();
        say(`docs/${name}.png`);
      });
    }
  } finally {
    await browser.close();
  }
});

/** @param {import('playwright-core').Browser} browser @param {{ path: string, size: number }} icon */
async function drawIcon(browser, { path, size }) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  const svg = await readFile(join(ROOT, 'src/renderer/icon.svg'), 'base64');
  await page.setContent(
    `<style>body { margin: 0 } img { display: block; width: 100vw }</style><img src="data:image/svg+xml;base64,${svg}">`,
  );
  await page.screenshot({ path: join(ROOT, path), omitBackground: true });
  await page.close();
  say(path);
}

/** A lab without earlier runs, for as long as `work` takes. @param {(address: string) => Promise<void>} work */
async function onNewLab(work) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-pictures-'));
  const lab = spawn(process.execPath, [join(ROOT, 'out/main/cli.js'), 'serve', '--port', '0'], {
    env: { ...process.env, RAFT_LAB_RUNS: join(folder, 'runs') },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(lab, 'exit');
  try {
    const [line] = await once(lab.stdout.setEncoding('utf8'), 'data');
    await work(/http:\S+/.exec(String(line))?.[0] ?? '');
  } finally {
    lab.kill('SIGINT');
    await ended;
    await rm(folder, { recursive: true, force: true });
  }
}
