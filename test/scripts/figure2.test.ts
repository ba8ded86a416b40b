import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

it('every name in the table of Figure 2 is in the file that docs/raft.md gives for it', () => {
  const places = [...read('docs/raft.md').matchAll(/\| `(\w+)` in `([\w/]+\.ts)` /g)];
  expect(places).toHaveLength(9);
  for (const [, name, file] of places)
    expect(read(`src/node/${file}`), file).toMatch(new RegExp(`^(export \\w+| ) ${name}\\b`, 'm'));
});
