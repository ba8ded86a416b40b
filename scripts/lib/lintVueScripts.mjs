import { cp, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import tseslint from 'typescript-eslint';
import { parse } from 'vue/compiler-sfc';
import { oxlintConfig } from './oxlintConfig.mjs';
import { ROOT } from './project.mjs';
import { run } from './run.mjs';

const SUFFIX = '.script.ts';

/**
 * Applies the rules that need types to the scripts of the Vue components in `src`. Oxlint has types only for TypeScript
 * files, so it runs on a temporary copy in which each script is such a file.
 *
 * @param {string} project the folder with `src` and `tsconfig.json`
 * @param {Parameters<typeof oxlintConfig>[0]} blocks an ESLint configuration
 * @returns {Promise<{ code: number, report: string }>} the report has the components' paths and lines
 */
export async function lintVueScripts(project, blocks) {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-lint-'));
  try {
    await cp(join(project, 'src'), join(folder, 'src'), { recursive: true });
    await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
    const include = [`src/**/*${SUFFIX}`, 'src/**/*.d.ts'];
    const tsconfig = { extends: join(project, 'tsconfig.json'), include };
    await writeFile(join(folder, 'tsconfig.json'), JSON.stringify(tsconfig));
    await writeFile(join(folder, '.oxlintrc.json'), JSON.stringify(oxlintConfig(blocks.map(typedRulesOf))));
    const paths = await readdir(join(folder, 'src'), { recursive: true });
    const components = paths.filter((path) => path.endsWith('.vue')).map((path) => join('src', path));
    for (const path of components)
      await writeFile(join(folder, path + SUFFIX), scriptsOf(await readFile(join(folder, path), 'utf8')));

    let report = '';
    const code = await run(
      process.execPath,
      ['node_modules/oxlint/bin/oxlint', '--format=unix', ...components.map((path) => path + SUFFIX)],
      { cwd: folder, onOutput: (text) => (report += text) },
    );
    return { code, report: report.replaceAll(SUFFIX, '') };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** @param {Parameters<typeof oxlintConfig>[0][number]} block */
function typedRulesOf({ files, rules = {} }) {
  const typed = tseslint.configs.disableTypeChecked.rules ?? {};
  return { files, rules: Object.fromEntries(Object.entries(rules).filter(([name]) => name in typed)) };
}

/** Blanks everything but the scripts, so that lines and columns stay. @param {string} component */
function scriptsOf(component) {
  const { script, scriptSetup } = parse(component).descriptor;
  const isScript = (/** @type {number} */ at) =>
    [script, scriptSetup].some((block) => block && block.loc.start.offset <= at && at < block.loc.end.offset);
  const code = component.replace(/./g, (character, at) => (isScript(at) ? character : ' '));
  const generic = scriptSetup?.attrs['generic'];
  const parameters = typeof generic === 'string' ? generic.split(/,(?![^<]*>)/) : [];
  return [code, ...parameters.map(asAlias), 'export {};'].join('\n');
}

/** A module has no type parameters, so each stands for its constraint. @param {string} parameter */
function asAlias(parameter) {
  const [name, constraint = 'unknown'] = parameter.split(' extends ');
  return `type ${name} = ${constraint};`;
}
