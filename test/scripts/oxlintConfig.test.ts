import { spawnSync } from 'node:child_process';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import rules from '../../eslint.config.js';
import { oxlintConfig } from '../../scripts/lib/oxlintConfig.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import { folderForTest } from '../folders';

it('Oxlint applies the rules of eslint.config.js, each to its own files', async () => {
  const folder = folderForTest();
  const files = {
    '.oxlintrc.json': JSON.stringify(oxlintConfig(rules)),
    'tsconfig.json': JSON.stringify({ compilerOptions: { strict: true, types: [] } }),
    'src/node/floating.ts': 'Promise.resolve();',
    'src/node/upwards.ts': "export * from '../lab/cluster/cluster';",
    'src/lab/basics/later.ts': "export * from '../cluster/cluster';",
    'src/lab/cluster/earlier.ts': "export * from '../basics/later';",
    'src/lab/tool.ts': "export * from '../tools/advisor';",
    'src/main/tool.ts': "export * from '../tools/advisor';",
    'src/main/toolList.ts': "export * from '../tools/advisor';",
    'src/main/coloured.ts': "export { styleText } from 'node:util';",
    'src/lab/untyped.ts': "export const value: number = JSON.parse('1');",
    'src/node/variable.ts': 'export let count = 0;\ncount += 1;',
    'test/untyped.test.ts': "export const value: number = JSON.parse('1');",
    'test/floating.test.ts': 'Promise.resolve();',
    'scripts/unused.mjs': 'const unused = 1;',
    'out/ignored.js': 'const unused = 1;',
  };
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');

  const { stdout } = spawnSync(process.execPath, ['node_modules/oxlint/bin/oxlint', '--format=json'], {
    cwd: folder,
    encoding: 'utf8',
  });
  const found = JSON.parse(stdout).diagnostics.map(({ filename, code }) => `${filename} ${code}`);
  expect(found.sort()).toEqual([
    'scripts/unused.mjs eslint(no-unused-vars)',
    'src/lab/basics/later.ts eslint(no-restricted-imports)',
    'src/lab/tool.ts eslint(no-restricted-imports)',
    'src/lab/untyped.ts typescript(no-unsafe-assignment)',
    'src/main/coloured.ts eslint(no-restricted-imports)',
    'src/main/tool.ts eslint(no-restricted-imports)',
    'src/node/floating.ts typescript(no-floating-promises)',
    'src/node/upwards.ts eslint(no-restricted-imports)',
    'src/node/variable.ts import(no-mutable-exports)',
    'test/floating.test.ts typescript(no-floating-promises)',
  ]);
});
