import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';

it('no test, script or benchmark names a relative path outside the repository', () => {
  const files = ['test', 'scripts', 'bench'].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.(ts|mjs)$/.test(name))
      .map((name) => join(ROOT, folder, name)),
  );
  const outside = files.flatMap((file) =>
    Array.from(readFileSync(file, 'utf8').matchAll(/['`]((?:\.\.\/)+\w+\/[^'`]*)/g), ([, path = '']) => path)
      .filter((path) => relative(ROOT, resolve(dirname(file), path)).startsWith('..'))
      .map((path) => `${relative(ROOT, file)}: ${path}`),
  );
  expect(files.length).toBeGreaterThan(300);
  expect(outside).toEqual([]);
});
