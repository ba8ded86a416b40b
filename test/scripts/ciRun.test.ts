// @module-tag slow
import { spawnSync } from 'node:child_process';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join, resolve } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';
import { needs } from '../needs';
import { folderForTest } from '../folders';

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
    *) printf "%s\\n" "data: $RAFT_LAB_TEST_DATA" "electron: $ELECTRON_EXEC_PATH" "wrapper: $RAFT_LAB_TEST_DESKTOP" "npm $*"
       exit "$TESTS_EXIT" ;;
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
    const env = { PATH, TESTS_EXIT: '0', ...variables };
    const { status, stdout, stderr } = spawnSync(join(folder, 'clone/.ci/run'), { env, encoding: 'utf8' });
    return { status, lines: stdout.trimEnd().split('\n'), stderr };
  }

  beforeEach(async () => {
    folder = folderForTest();
    for (const path of ['.ci/run', 'package.json', 'scripts/lib/nodeVersion.cjs'])
      await cp(join(ROOT, path), join(folder, 'clone', path));
    for (const [name, script] of Object.entries(PROGRAMS))
      await write(`bin/${name}`, `#!/bin/sh\n${script}\n`);
    await write('clone/scripts/electronPath.mjs', "console.log('../downloaded');");
  });

  it('runs in a lone clone, and names the third-party data as not run', () => {
    const { status, lines } = ciRun();
    expect([status, lines.at(-1)]).toEqual([0, 'npm test --silent -- --all']);
    expect(lines).toContain('data: ');
    expect(lines[0]).toMatch(/^not run: .*third-party data.*conformance.*histories.*Figure 16/);
  });

  it('fails if the tests fail', () => {
    expect(ciRun({ TESTS_EXIT: '1' }).status).toBe(1);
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

  it('requires the desktop tests, except in a lone clone without Electron', async () => {
    expect(ciRun().lines).toContain('wrapper: .ci/on-desktop');
    await write('clone/scripts/electronPath.mjs', 'process.exit(1);');
    expect(ciRun().lines).toContain('wrapper: ');
    for (const path of THIRD_PARTY) await write(`shared/${path}`);
    expect(ciRun().lines).toContain('wrapper: .ci/on-desktop');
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
