import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { folders as lintOrder } from '../../eslint.config.js';

const root = fileURLToPath(new URL('../../', import.meta.url));

const page = readFileSync(`${root}docs/architecture.md`, 'utf8');

it('every file that docs/architecture.md refers to exists', () => {
  const paths = [
    ...page.matchAll(/`((?:shared|node|lab|service|terminal|tools|main|renderer)\/[\w/]+(?:\.ts|\/))`/g),
  ].map(([, path = '']) => path);
  expect(paths.length).toBeGreaterThan(30);
  expect(paths.filter((path) => !existsSync(`${root}src/${path}`))).toEqual([]);
});

function listedIn(part: string) {
  const from = page.search(new RegExp(`^\\| \`src/${part}\` `, 'm'));
  return [...page.slice(from, page.indexOf('\n\n', from)).matchAll(/`(\w+)\/`/g)].map(([, name]) => name);
}

const PARTS_IN_ORDER = ['shared', 'lab', 'service', 'terminal', 'tools'];

it.each([...PARTS_IN_ORDER, 'main', 'renderer'])(
  'docs/architecture.md lists the folders of src/%s',
  (part) => {
    const entries = readdirSync(`${root}src/${part}`, { withFileTypes: true });
    const folders = entries.filter((one) => one.isDirectory()).map(({ name }) => name);
    expect(folders.length).toBeGreaterThan(2);
    expect(listedIn(part).sort()).toEqual(folders.sort());
  },
);

it.each(PARTS_IN_ORDER)('the lint rules have the same order of folders in src/%s', (part) => {
  expect(lintOrder[part]).toEqual(listedIn(part));
});
