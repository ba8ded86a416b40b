import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { TYPE_PX } from '../../../src/renderer/widgets/ui/typeScale';

const RENDERER = join(import.meta.dirname, '../../../src/renderer');
const read = (file: string) => readFileSync(join(RENDERER, file), 'utf8');
const sizes = new Map(
  [...read('styles/tokens.css').matchAll(/--size-(\w+): (.+);/g)].map(([, name, size]) => [name, size]),
);

it('every font size in the window’s styles is a token of the type scale', () => {
  const allowed = new Set(['inherit', ...[...sizes.keys()].map((name) => `var(--size-${name})`)]);
  const declared = readdirSync(RENDERER, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(vue|css)$/.test(file))
    .flatMap((file) =>
      [...read(file).matchAll(/^\s*font(?:-size)?: ([^;]+);/gm)].map(([, size = '']) => ({ file, size })),
    );
  expect(declared).not.toEqual([]);
  expect(declared.filter(({ size }) => !allowed.has(size))).toEqual([]);
});

it.each(Object.entries(TYPE_PX))('drawings use the same %s size as the styles', (name, px) => {
  expect(sizes.get(name)).toBe(`${px}px`);
});
