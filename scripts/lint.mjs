import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ESLint } from 'eslint';
import rules from '../eslint.config.js';
import { oxlintConfig } from './lib/oxlintConfig.mjs';
import { ROOT } from './lib/project.mjs';
import { run } from './lib/run.mjs';

// eslint.config.js defines all rules. Oxlint applies them in a tenth of the time, but cannot check Vue components.
await writeFile(join(ROOT, '.oxlintrc.json'), JSON.stringify(oxlintConfig(rules)));
const oxlintCode = await run(process.execPath, ['node_modules/oxlint/bin/oxlint']);

// The first parse of a component changes TypeScript's program, which discards all inferred types. After a pass without
// rules, the program no longer changes.
await new ESLint({ cwd: ROOT, ruleFilter: () => false }).lintFiles('**/*.vue');
const eslint = new ESLint({ cwd: ROOT });
const results = await eslint.lintFiles('**/*.vue');
process.stdout.write(await (await eslint.loadFormatter()).format(results));

if (oxlintCode !== 0 || results.some(({ errorCount }) => errorCount > 0)) process.exitCode = 1;
