import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ROOT, say } from '../lib/project.mjs';

/** The icons drawn from the page's own, px: one for macOS and Windows, and for Linux sizes of the hicolor theme. */
const ICONS = [
  { path: 'packaging/icon.png', size: 1024 },
  ...[16, 24, 32, 48, 64, 128, 256, 512].map((size) => ({
    path: `src/main/electron/icons/${size}x${size}.png`,
    size,
  })),
];

/** @param {import('playwright-core').Page} page */
export async function drawIcons(page) {
  const svg = await readFile(join(ROOT, 'src/renderer/icon.svg'), 'base64');
  for (const { path, size } of ICONS) {
    await writeFile(join(ROOT, path), await page.evaluate(pngOf, { svg, size }), 'base64');
    say(path);
  }
}

/** Runs in the page. Both pictures are Base64. @param {{ svg: string, size: number }} icon */
async function pngOf({ svg, size }) {
  const image = new Image();
  image.src = `data:image/svg+xml;base64,${svg}`;
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width: size, height: size });
  canvas.getContext('2d')?.drawImage(image, 0, 0, size, size);
  return canvas.toDataURL().replace('data:image/png;base64,', '');
}
