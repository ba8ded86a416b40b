// @module-tag slow
import { execFileSync } from 'node:child_process';
import { relative, sep } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { filesOf, tierOf } from '../../scripts/lib/tiers.mjs';

/** In two parts, because Vitest would take the whole comment for a tag of this file. */
const tagged = (tag: string) => ['// @module', `tag ${tag}\n`].join('-');

it.each([
  ['test/lab/a.test.ts', '', 'first'],
  ['test/renderer/a.test.ts', tagged('slow'), 'rest'],
  ['test/processes/a.test.ts', '', 'rest'],
  ['test/desktop/a.test.ts', '', 'rest'],
  ['test/e2e/a.test.ts', tagged('essential'), 'first'],
])('%s that begins with %j is in the tier "%s"', (path, text, tier) => {
  expect(tierOf(path, text)).toBe(tier);
});

it.each([
  ['test/processes/a.test.ts', 'slow'],
  ['test/lab/a.test.ts', 'essential'],
])('%s cannot have the tag %s', (path, tag) => {
  expect(() => tierOf(path, tagged(tag))).toThrow('has no effect');
});

it('the two tiers together run every test file once', () => {
  const listed = (tier: string): string[] => {
    const words = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'];
    const env = { ...process.env, RAFT_LAB_TEST_TIER: tier };
    const files = JSON.parse(execFileSync(process.execPath, words, { cwd: ROOT, env, encoding: 'utf8' }));
    return files.map(({ file }) => relative(ROOT, file).replaceAll(sep, '/')).sort();
  };
  for (const tier of ['first', 'rest']) expect(listed(tier)).toEqual(filesOf(tier).sort());
});
