import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'espree';
import { satisfies } from 'semver';
import { describe, expect, it } from 'vitest';
import { withDroppedFlags } from '../../scripts/lib/droppedFlags.cjs';
import { IN_WORDS, isSupported } from '../../scripts/lib/nodeVersion.cjs';
import { inPlainPath } from '../../scripts/lib/plainPath.mjs';
import { ROOT } from '../../scripts/lib/project.mjs';
import { folderForTest } from '../folders';

const textOf = (path) => readFileSync(join(ROOT, path), 'utf8');
const { engines, scripts } = JSON.parse(textOf('package.json'));
const VERSIONS = Array.from({ length: 20 * 40 }, (_, i) => `${12 + Math.floor(i / 40)}.${i % 40}.0`);

describe('the supported versions of Node', () => {
  it('are those from 26 that every locked package allows', () => {
    const ranges = Object.entries<{ engines?: { node?: string } }>(
      JSON.parse(textOf('package-lock.json')).packages,
    )
      .filter(([path]) => path !== '')
      .flatMap(([, { engines: own }]) => own?.node ?? []);
    const needed = [...new Set(['>=26', ...ranges])];
    const allowed = VERSIONS.filter((version) => needed.every((range) => satisfies(version, range)));
    expect(VERSIONS.filter((version) => satisfies(version, engines.node))).toEqual(allowed);
    expect(VERSIONS.filter(isSupported)).toEqual(allowed);
  });

  it.each(['README.md', 'CONTRIBUTING.md'])('are named in %s', (page) => {
    expect(textOf(page)).toContain(`Node ${IN_WORDS}`);
  });

  it.each([
    ['scripts/run.cjs', { ecmaVersion: 5 }],
    ['scripts/lib/nodeVersion.cjs', { ecmaVersion: 5 }],
    ['scripts/lab.mjs', { ecmaVersion: 2020, sourceType: 'module' }],
  ])('are checked by %s in syntax that old versions parse', (path, options) => {
    expect(() => parse(textOf(path).replace(/^#!.*/, ''), options)).not.toThrow();
  });

  it('are checked by every script of the project', () => {
    const own = Object.values<string>(scripts).flatMap((line) => line.match(/scripts\/\w+\.\w+/g) ?? []);
    expect(new Set(own)).toEqual(new Set(['scripts/run.cjs', 'scripts/lab.mjs']));
  });

  it.each(['scripts/run.cjs start', 'scripts/lab.mjs --version'])(
    'make %s refuse 24.11 at once',
    async (line) => {
      const pretend = join(folderForTest(), 'pretend.cjs');
      await writeFile(pretend, `Object.defineProperty(process.versions, 'node', { value: '24.11.0' });`);
      const said = spawnSync(process.execPath, ['-r', pretend, ...line.split(' ')], {
        cwd: ROOT,
        encoding: 'utf8',
      });
      expect(said).toMatchObject({ status: 1, stdout: '' });
      expect(said.stderr).toMatch(
        /^Raft Lab needs Node 26 or later\. This is Node 24\.11\.0\.\n.*https:\/\/nodejs\.org.*\n$/,
      );
    },
  );
});

describe('flags that npm took because the shell dropped `--`', () => {
  it.each([
    ['start', { npm_config_self_test: 'true' }, [], ['--self-test']],
    ['start', { npm_config_browser: 'true', npm_config_open: '' }, [], ['--browser', '--no-open']],
    ['start', { npm_config_port: 'true' }, ['8080'], ['--port', '8080']],
    ['dev', { npm_config_port: '8080' }, [], ['--port=8080']],
    ['start', { npm_config_browser: 'firefox' }, ['--no-open'], ['--no-open']],
    ['test', { npm_config_rest: 'true' }, ['--all'], ['--rest', '--all']],
    ['torture', { npm_config_real: 'true', npm_config_minutes: 'true' }, ['5'], ['--real', '--minutes', '5']],
  ])('reach %s from %j, and not the commands that it starts', (script, env, words, expected) => {
    expect(withDroppedFlags(script, words, env)).toEqual(expected);
    expect(env).toEqual({});
  });

  it('reach the script through the real npm, or are refused by npm 12', () => {
    const options = { cwd: ROOT, encoding: 'utf8', shell: process.platform === 'win32' } as const;
    // `npm test --silent` passes its log level on, which would hide npm's refusal.
    const words = ['start', '--loglevel=error', '--self-test', '--no-open'];
    const { status, stderr } = spawnSync('npm', words, options);
    const refuses = Number.parseInt(spawnSync('npm', ['--version'], options).stdout, 10) >= 12;
    expect([status, stderr]).toEqual(
      refuses
        ? [1, expect.stringContaining('EUNKNOWNCONFIG')]
        : [2, expect.stringContaining('--self-test tests no browser')],
    );
  });
});

it('a clone whose path contains # is built through a plain path, into its own folder', async () => {
  const root = join(folderForTest(), 'C#');
  await mkdir(join(root, 'src'), { recursive: true });
  await writeFile(join(root, 'src/a.ts'), 'source');
  const used = await inPlainPath(root, async (cwd) => {
    await writeFile(join(cwd, 'out/a.js'), await readFile(join(cwd, 'src/a.ts')));
    return cwd;
  });
  expect(used).not.toContain('#');
  expect(await readFile(join(root, 'out/a.js'), 'utf8')).toBe('source');
  expect(await readFile(join(root, 'src/a.ts'), 'utf8')).toBe('source');
});
