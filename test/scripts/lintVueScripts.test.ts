// @module-tag slow
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import rules from '../../eslint.config.js';
import { lintVueScripts } from '../../scripts/lib/lintVueScripts.mjs';

it('rules that need types apply to both scripts of a component, and report its lines', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-project-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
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
    'src/Generic.vue': [
      '<script setup lang="ts" generic="Row, Key extends string">',
      "import {} from 'vue';",
      'const { row, name } = defineProps<{ row: Row; name: Key }>();',
      'const pair = [row, name.trim()];',
      '</script>',
    ],
  };
  await mkdir(join(folder, 'src'));
  for (const [path, lines] of Object.entries(files)) await writeFile(join(folder, path), lines.join('\n'));

  const { code, report } = await lintVueScripts(folder, rules);
  const found = [...report.matchAll(/^src.(\S+:\d+):.*\((\S+)\)\]$/gm)].map(
    ([, at, rule]) => `${at} ${rule}`,
  );
  expect(found.sort()).toEqual([
    'Faulty.vue:4:1 no-floating-promises',
    'Faulty.vue:9:5 no-unnecessary-condition',
  ]);
  expect(code).toBe(1);
});
