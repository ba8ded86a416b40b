import { join } from 'node:path';
import { main, ROOT, say, SetupError } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { recordAnimation } from './pictures/animation.mjs';
import { drawIcons } from './pictures/icons.mjs';
import { inNewApp } from './pictures/newApp.mjs';
import { SCENES, TOUR } from './pictures/scenes.mjs';

/** Time for charts to be drawn and tooltips to fade, ms. */
const SETTLE_MS = 1000;

/** `npm run pictures`, or `npm run pictures -- map icon` for some. Each is taken in the desktop app. */
await main(async () => {
  const all = [...Object.keys(SCENES), 'tour', 'icon'];
  const wanted = process.argv.length > 2 ? process.argv.slice(2) : all;
  const unknown = wanted.filter((name) => !all.includes(name));
  if (unknown.length > 0) {
    throw new SetupError(`There is no picture ${unknown.join(', ')}: there are ${all.join(', ')}.`, 2);
  }
  await setUp();
  if (wanted.includes('icon')) await inNewApp(drawIcons);
  if (wanted.includes('tour')) {
    await inNewApp(async (page, window) => {
      await TOUR.prepare(page);
      await recordAnimation(window, 'docs/tour.gif', () => TOUR.play(page));
    });
  }
  for (const [name, prepare] of Object.entries(SCENES)) {
    if (!wanted.includes(name)) continue;
    await inNewApp(async (page) => {
      await prepare(page);
      await page.mouse.move(0, 0);
      await page.waitForTimeout(SETTLE_MS);
      await page.screenshot({ path: join(ROOT, 'docs', `${name}.png`), scale: 'css' });
      say(`docs/${name}.png`);
    });
  }
});
