// @module-tag slow
import { spawnSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { needs } from '../needs';

const THIRD_PARTY = [
  'conformance/cases.json',
  'reference/fig16-trials.csv',
  'reference/fig16.json',
  'histories/verdicts.json',
];

/** Stand-ins, so that the script neither installs nor tests anything. */
const PROGRAMS = {
  'apt-get': 'exit 0',
  sudo: 'exit 0',
  uname: 'echo Linux',
  npm: `case "$*" in
    *build* | ci*) ;;
    *test/desktop) echo "npm $*"; echo "electron: $ELECTRON_EXEC_PATH"; eval "$DESKTOP" ;;
    *test:all*) printf "%s\\n" "npm $*" "data: $RAFT_LAB_TEST_DATA" "5 passed, 0 failed" ;;
    *) echo "npm $*"; eval "$FIRST_TIER" ;;
  esac`,
};

describe('.ci/run', needs('POSIX'), () => {
  let folder: string;

  async function write(path: string, text = ''): Promise<void> {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text, { mode: 0o755 });
  }

  function ciRun(variables: NodeJS.ProcessEnv = {}) {
    const PATH = [join(folder, 'bin'), dirname(process.execPath), process.env['PATH']].join(delimiter);
    const env = {
      PATH,
      FIRST_TIER: 'echo 2 passed, 0 failed',
      DESKTOP: 'echo 10 passed, 0 failed',
      ...variables,
    };
    const { status, stdout, stderr } = spawnSync(join(folder, 'clone/.ci/run'), { env, encoding: 'utf8' });
    return { status, lines: stdout.trimEnd().split('\n'), stderr };
  }

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'raft-lab-ci-'));
    for (const path of ['.ci/run', 'package.json', 'scripts/lib/nodeVersion.cjs'])
      await cp(join(ROOT, path), join(folder, 'clone', path));
    for (const [name, script] of Object.entries(PROGRAMS))
      await write(`bin/${name}`, `#!/bin/sh\n${script}\n`);
    await write('clone/.ci/on-desktop', '#!/bin/sh\necho on a display\nexec "$@"\n');
    await write('clone/scripts/electronPath.mjs', "console.log('../downloaded');");
    for (const binary of ['downloaded', 'given', 'runtime']) await write(binary);
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('runs in a lone clone, and names the third-party data as not run', () => {
    const { status, lines } = ciRun();
    expect([status, lines.at(-1)]).toEqual([0, '17 passed, 0 failed']);
    expect(lines).toContain('data: ');
    expect(lines[0]).toMatch(/^not run: .*third-party data.*conformance.*histories.*Figure 16/);
    expect(lines.filter((line) => /^(npm|on a)/.test(line))).toEqual([
      'npm test --silent',
      'npm run --silent test:all -- --rest --no-desktop',
      'on a display',
      'npm test --silent -- test/desktop',
    ]);
  });

  it.each([
    ['echo 2 passed, 3 failed; exit 1', '17 passed, 3 failed'],
    ['echo 2 passed, 0 failed; exit 1', '17 passed, 1 failed'],
    ['echo no tally', '15 passed, 1 failed'],
  ])('runs the rest, and fails, if npm test ends with: %s', (firstTier, tally) => {
    const { status, lines } = ciRun({ FIRST_TIER: firstTier });
    expect([status, lines.at(-1)]).toEqual([1, tally]);
  });

  it('names the failures of every stage at the end', () => {
    const failing = (name) => `echo failed: ${name}; echo 2 passed, 1 failed; exit 1`;
    const { lines } = ciRun({ FIRST_TIER: failing('first'), DESKTOP: failing('last') });
    expect(lines.slice(-3)).toEqual(['failed: first', 'failed: last', '9 passed, 2 failed']);
  });

  it('uses the data that RAFT_LAB_TEST_DATA names in a lone clone', () => {
    const { lines } = ciRun({ RAFT_LAB_TEST_DATA: '/data' });
    expect(lines).toContain('data: /data');
    expect(lines.join()).not.toContain('not run');
  });

  it('uses the data beside the clone', async () => {
    for (const path of THIRD_PARTY) await write(`shared/${path}`);
    const { status, lines } = ciRun();
    expect([status, resolve(lines.find((line) => line.startsWith('data: '))!.replace('data: ', ''))]).toEqual(
      [0, join(folder, 'shared')],
    );
    expect(lines.join()).not.toContain('not run');
  });

  it('takes Electron from ELECTRON_EXEC_PATH, else from beside the clone, else from its download', async () => {
    expect(ciRun().lines).toContain('electron: ../downloaded');
    for (const path of THIRD_PARTY) await write(`shared/${path}`);
    await write('shared/electron/runtime', '#!/bin/sh\necho ../runtime\n');
    expect(ciRun().lines).toContain('electron: ../runtime');
    expect(ciRun({ ELECTRON_EXEC_PATH: '../given' }).lines).toContain('electron: ../given');
  });

  it('names a missing Electron as not run in a lone clone, and fails if one was provided for', async () => {
    const ending = ({ status, lines }) => [status, lines.at(-2).split(' the desktop app')[0], lines.at(-1)];
    const failure = [1, 'failed:', '7 passed, 1 failed'];
    expect(ending(ciRun({ ELECTRON_EXEC_PATH: '../missing' }))).toEqual(failure);
    await write('clone/scripts/electronPath.mjs', 'process.exit(1);');
    expect(ending(ciRun())).toEqual([0, 'not run:', '7 passed, 0 failed']);
    for (const path of THIRD_PARTY) await write(`shared/${path}`);
    await write('shared/electron/runtime', '#!/bin/sh\nexit 1\n');
    expect(ending(ciRun())).toEqual(failure);
  });

  it('fails if the desktop tests cannot start', () => {
    const { status, lines } = ciRun({ DESKTOP: 'exit 1' });
    expect([status, lines.at(-1)]).toEqual([1, '7 passed, 1 failed']);
  });

  it.each(THIRD_PARTY)('fails if the data beside the clone lacks %s', async (missing) => {
    for (const path of THIRD_PARTY) if (path !== missing) await write(`shared/${path}`);
    expect(ciRun()).toEqual({
      status: 1,
      lines: ['0 passed, 1 failed'],
      stderr: expect.stringContaining(`${missing.replace('/cases.json', '')} is missing`),
    });
  });
});
