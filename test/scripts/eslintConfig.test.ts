// @module-tag slow
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ESLint } from 'eslint';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { folderForTest } from '../folders';

it('rules that need types apply to both scripts of a component, and report its lines', async () => {
  const folder = folderForTest();
  const files = {
    'tsconfig.json': [JSON.stringify({ compilerOptions: { strict: true, types: [] } })],
    'src/save.ts': ['export const save = (): Promise<void> => Promise.resolve();'],
    'src/Faulty.vue': [
      '<template><p>150–300 ms</p></template>',
      '<script lang="ts">',
      "import { save } from './save';",
      'save();',
      '</script>',
      '<script setup lang="ts">',
      "import { ref } from 'vue';",
      'const count = ref(0);',
      'if (count) count.value = 1;',
      '</script>',
    ],
  };
  await mkdir(join(folder, 'src'));
  for (const [path, lines] of Object.entries(files)) await writeFile(join(folder, path), lines.join('\n'));

  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');

  const eslint = new ESLint({
    cwd: folder,
    overrideConfigFile: join(ROOT, 'eslint.config.js'),
    overrideConfig: { languageOptions: { parserOptions: { tsconfigRootDir: folder } } },
  });
  const found = (await eslint.lintFiles('**/*.vue'))
    .flatMap(({ messages }) => messages)
    .filter(({ ruleId }) => !ruleId?.startsWith('vue/'))
    .map(({ line, ruleId }) => `${line} ${ruleId}`);
  expect(found).toEqual([
    '4 @typescript-eslint/no-floating-promises',
    '9 @typescript-eslint/no-unnecessary-condition',
  ]);
});
