import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ESLint } from 'eslint';
import tseslint from 'typescript-eslint';
import rules from '../eslint.config.js';
import { lintVueScripts } from './lib/lintVueScripts.mjs';
import { oxlintConfig } from './lib/oxlintConfig.mjs';
import { ROOT } from './lib/project.mjs';
import { run } from './lib/run.mjs';

// eslint.config.js defines all rules. Oxlint applies them in a tenth of the time, but cannot read Vue templates.
await writeFile(join(ROOT, '.oxlintrc.json'), JSON.stringify(oxlintConfig(rules)));
const oxlintCode = await run(process.execPath, ['node_modules/oxlint/bin/oxlint']);

const typed = await lintVueScripts(ROOT, rules);
process.stdout.write(typed.report);

const eslint = new ESLint({ cwd: ROOT, overrideConfig: tseslint.configs.disableTypeChecked });
const results = await eslint.lintFiles('**/*.vue');
process.stdout.write(await (await eslint.loadFormatter()).format(results));

if (oxlintCode !== 0 || typed.code !== 0 || results.some(({ errorCount }) => errorCount > 0))
  process.exitCode = 1;
