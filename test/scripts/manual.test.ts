import { readdirSync, readFileSync } from 'node:fs';
import { decode } from 'modern-gif';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { MAX_ANIMATION_BYTES } from '../../scripts/pictures/animation.mjs';
import { SCENES } from '../../scripts/pictures/scenes.mjs';
import { medianOf, shownP99Ms } from '../../src/shared/delays/delayTail';
import { ASSUMED_CONDITIONS } from '../../src/shared/predict/adviceInputs';
import { MANUAL_PAGES } from '../../src/renderer/state/view/viewStore';

const ROOT = new URL('../../', import.meta.url);

const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');
const files = readdirSync(new URL('docs/', ROOT)).filter((name) => name.endsWith('.md'));
const contents = z
  .array(z.object({ group: z.string(), pages: z.array(z.string()) }))
  .parse(JSON.parse(read('docs/contents.json')));

it('docs/contents.json lists every page exactly once', () => {
  expect(contents.flatMap(({ pages }) => pages.map((page) => `${page}.md`)).sort()).toEqual(
    [...files].sort(),
  );
});

it('the README lists the same pages in the same groups, under their titles', () => {
  const listed = [...read('README.md').matchAll(/^\| (\w[^|]*?) +\| (\[.*)$/gm)].map(
    ([, group, links = '']) => ({
      group,
      links: links.match(/\[.*?\]\(.*?\)/g),
    }),
  );
  const titleOf = (page: string) => /^# (.*)/.exec(read(`docs/${page}.md`))?.[1];
  expect(listed).toEqual(
    contents.map(({ group, pages }) => ({
      group,
      links: pages.map((page) => `[${titleOf(page)}](docs/${page}.md)`),
    })),
  );
});

it.each(Object.entries(MANUAL_PAGES))(
  'the page of the screen %s opens with a picture that can be retaken',
  (_, page) => {
    const [, picture] = /^# .*\n\n!\[.+\]\((.+)\.png\)\n/.exec(read(`docs/${page}.md`)) ?? [];
    expect(Object.keys(SCENES)).toContain(picture);
  },
);

it('the table of defaults has the environment that the Advisor assumes', () => {
  const { latency, persist } = ASSUMED_CONDITIONS;
  const page = read('docs/inputs.md').replaceAll(/ +/g, ' ');
  expect(page).toContain(
    `| One-way latency | 0 | A LAN: ${medianOf(latency)} ms, p99 ${shownP99Ms(latency)} ms |`,
  );
  expect(page).toContain(
    `| Disk write | 1 ms | ${medianOf(persist)} ms, p99 ${Math.round(shownP99Ms(persist))} ms |`,
  );
});

it('the README shows an animation that is within its size limit', () => {
  const [, path] = /^!\[.+\]\((.+\.gif)\)$/m.exec(read('README.md'))!;
  const gif = readFileSync(new URL(`../../${path}`, import.meta.url));
  expect(decode(gif).frames.length).toBeGreaterThan(1);
  expect(gif.length).toBeLessThan(MAX_ANIMATION_BYTES);
});
