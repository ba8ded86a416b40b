import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ROOT, say, SetupError } from '../lib/project.mjs';
import { SIZE } from './newApp.mjs';

/** @typedef {import('./newApp.mjs').WindowHandle} WindowHandle */
/** @typedef {import('playwright-core').JSHandle<import('electron').NativeImage>} ImageHandle */

/** The animation is part of every clone and of the app's manual. */
export const MAX_ANIMATION_BYTES = 2_000_000;

const FRAME_MS = 160;

/**
 * Saves what the window shows during `play` as a GIF, at its real speed.
 *
 * @param {WindowHandle} window
 * @param {string} path from the project's root
 * @param {() => Promise<void>} play
 * @throws {SetupError} if the animation is too large; the old file then stays
 */
export async function recordAnimation(window, path, play) {
  const ended = new AbortController();
  const [captures] = await Promise.all([
    captureUntil(window, ended.signal),
    play().finally(() => {
      ended.abort();
    }),
  ]);
  const frames = [];
  for (const { image, shownMs } of captures) frames.push({ data: await pixelsOf(image), delay: shownMs });
  // Only `setUp` guarantees the package.
  const { encode } = await import('modern-gif');
  const gif = Buffer.from(await encode({ ...SIZE, frames }));
  if (gif.length >= MAX_ANIMATION_BYTES) {
    throw new SetupError(
      `${path} would have ${gif.length} bytes, but must stay under ${MAX_ANIMATION_BYTES}: shorten its scene.`,
    );
  }
  await writeFile(join(ROOT, path), gif);
  say(path);
}

/**
 * The images stay in the app, because encoding or copying one would delay the nodes' timers.
 *
 * @param {WindowHandle} window
 * @param {AbortSignal} signal
 */
async function captureUntil(window, signal) {
  const captures = [];
  while (!signal.aborted) {
    const startMs = performance.now();
    const [image] = await Promise.all([window.evaluateHandle((own) => own.capturePage()), sleep(FRAME_MS)]);
    captures.push({ image, shownMs: performance.now() - startMs });
  }
  return captures;
}

/** Returns RGBA, where Electron has BGRA. @param {ImageHandle} image */
async function pixelsOf(image) {
  const bitmap = await image.evaluate(async (own, size) => {
    // The inspector holds a result weakly, and can lose one that is ready at once to the garbage collector.
    await new Promise((resolve) => setImmediate(resolve));
    return own.resize(size).toBitmap().toString('base64');
  }, SIZE);
  const pixels = Buffer.from(bitmap, 'base64');
  for (let at = 0; at < pixels.length; at += 4) pixels.writeUIntLE(pixels.readUIntBE(at, 3), at, 3);
  return pixels;
}
