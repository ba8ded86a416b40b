import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const SRC = fileURLToPath(new URL('../../src', import.meta.url));

const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .filter((name) => /\.(ts|vue)$/.test(name))
  .map((name) => join(SRC, name));

/** The files that a file imports, types too; not those that it loads when they are needed. */
function importsOf(path: string): string[] {
  const sources = readFileSync(path, 'utf8').matchAll(
    /^(?:import|export|\}) .*?from '(\.[^']+)'|^import '(\.[^']+)'/gm,
  );
  return [...sources].flatMap(([, from, whole]) => {
    const target = join(dirname(path), from ?? whole ?? '');
    return [target, `${target}.ts`, join(target, 'index.ts')].filter(
      (one) => /\.\w+$/.test(one) && existsSync(one),
    );
  });
}

it('there are no circular imports', () => {
  const open: string[] = [];
  const done = new Set<string>();
  const circles: string[] = [];
  const visit = (path: string): void => {
    if (open.includes(path)) {
      const circle = [...open.slice(open.indexOf(path)), path];
      circles.push(circle.map((file) => relative(SRC, file)).join(' → '));
    } else if (!done.has(path)) {
      open.push(path);
      importsOf(path).forEach(visit);
      open.pop();
      done.add(path);
    }
  };
  files.forEach(visit);
  expect(circles).toEqual([]);
});
