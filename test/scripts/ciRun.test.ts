import { spawnSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ROOT } from '../../scripts/lib/project.mjs';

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
  npm: `case "$*" in
    *build*) ;;
    *test:all*) printf "%s\\n" "npm $*" "data: $RAFT_LAB_TEST_DATA" "5 passed, 0 failed" ;;
    *) echo "npm $*"; eval "$FIRST_TIER" ;;
  esac`,
};

describe.skipIf(process.platform === 'win32')('.ci/run (needs bash)', () => {
  let folder: string;

  async function write(path: string, text = ''): Promise<void> {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text, { mode: 0o755 });
  }

  function ciRun(data = '', FIRST_TIER = 'echo 2 passed, 0 failed') {
    const PATH = [join(folder, 'bin'), dirname(process.execPath), process.env['PATH']].join(delimiter);
    const env = { PATH, RAFT_LAB_TEST_DATA: data, FIRST_TIER };
    const { status, stdout, stderr } = spawnSync(join(folder, 'clone/.ci/run'), { env, encoding: 'utf8' });
    return { status, lines: stdout.trimEnd().split('\n'), stderr };
  }

  beforeEach(async () => {
    folder = await realpath(await mkdtemp(join(tmpdir(), 'raft-lab-ci-')));
    for (const path of ['.ci/run', 'package.json', 'scripts/lib/nodeVersion.cjs'])
      await cp(join(ROOT, path), join(folder, 'clone', path));
    for (const [name, script] of Object.entries(PROGRAMS))
      await write(`bin/${name}`, `#!/bin/sh\n${script}\n`);
  });
  afterEach(() => rm(folder, { recursive: true }));

  it('runs in a lone clone, and names the third-party data as not run', () => {
    const { status, lines } = ciRun();
    expect([status, lines.at(-3), lines.at(-1)]).toEqual([0, 'data: ', '7 passed, 0 failed']);
    expect(lines[0]).toMatch(/^not run: .*third-party data.*conformance.*histories.*Figure 16/);
    expect(lines.filter((line) => line.startsWith('npm'))).toEqual([
      'npm test --silent',
      'npm run --silent test:all -- --rest',
    ]);
  });

  it.each([
    ['echo 2 passed, 3 failed; exit 1', '7 passed, 3 failed'],
    ['echo 2 passed, 0 failed; exit 1', '7 passed, 1 failed'],
    ['echo no tally', '5 passed, 1 failed'],
  ])('runs the rest, and fails, if npm test ends with: %s', (firstTier, tally) => {
    const { status, lines } = ciRun('', firstTier);
    expect([status, lines.at(-1)]).toEqual([1, tally]);
  });

  it('uses the data that RAFT_LAB_TEST_DATA names in a lone clone', () => {
    const { lines } = ciRun('/data');
    expect(lines).toContain('data: /data');
    expect(lines.join()).not.toContain('not run');
  });

  it('uses the data beside the clone', async () => {
    for (const path of THIRD_PARTY) await write(`shared/${path}`);
    const { status, lines } = ciRun();
    expect([status, resolve(lines.at(-3)!.replace('data: ', ''))]).toEqual([0, join(folder, 'shared')]);
    expect(lines.join()).not.toContain('not run');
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
