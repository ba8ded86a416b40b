// @module-tag slow
import { cp, readdir, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { readTextFile } from '../../../src/lab/basics/inputFile';
import { readJson } from '../../../src/lab/runs/jsonFile';
import { printable } from '../../../src/terminal/io/output';
import { makeDataFolder } from '../../../src/service/folders';
import { textOfFile } from '../../../src/shared/basics/decodeText';
import { FILE_LIMITS } from '../../../src/shared/basics/limits';
import { raftLab } from './raftLab';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

let folder: string;
let path: string;

beforeEach(() => {
  folder = folderForTest();
  path = join(folder, 'input.csv');
  vi.stubEnv('RAFT_LAB_RUNS', join(folder, 'runs'));
});

afterEach(() => {
  vi.unstubAllEnvs();
});

const PRESENT = 'advise --for etcd --present FILE';
const DELAYS = 'predict --latency empirical:FILE';
const YAML_READERS = ['run FILE', 'sweep FILE', 'scenario FILE', PRESENT];
const READERS = [...YAML_READERS, DELAYS, 'predict --places FILE', 'import FILE', 'check FILE'];

const lines = (count: number, line: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n');

async function expectRefusal(command: string, reason: RegExp): Promise<void> {
  const { code, err } = await raftLab('', ...command.split(' ').map((word) => word.replace('FILE', path)));
  expect(err).toMatch(reason);
  expect(err.trimEnd()).not.toContain('\n');
  expect(code).toBe(2);
}

describe.each(READERS)('%s', (command) => {
  const reason = /larger than|longer than|in one line/;

  it('refuses 700 MB without a line break', async () => {
    await writeFile(path, '');
    await truncate(path, 700e6);
    await expectRefusal(command, reason);
  });

  it('refuses a device that never ends', needs('POSIX'), async () => {
    await symlink('/dev/zero', path);
    await expectRefusal(command, reason);
  });
});

describe.each([
  ['an alias to itself', 'a: &a [*a]', /refers to itself: \*a/],
  ['a merge of itself', 'a: &a {<<: *a}', /refers to itself/],
  [
    'aliases that multiply',
    lines(30, (i) => `k${i}: &k${i} [${i ? `*k${i - 1}, *k${i - 1}` : 1}]`),
    /expanded/,
  ],
  ['aliases that nest', lines(200, (i) => `k${i}: &k${i} [${i ? `*k${i - 1}` : 1}]`), /levels of nesting/],
  ['many aliases', `a: &a 1\n${lines(1001, (i) => `k${i}: *a`)}`, /1,000 aliases/],
  ['many keys', lines(20_001, (i) => `k${i}: 1`), /20,000 keys/],
  ['many documents', lines(1001, () => '---'), /1,000 documents/],
  ['deep brackets', '['.repeat(100_000) + ']'.repeat(100_000), /100 levels/],
  ['deep blocks', `${'- '.repeat(100_000)}a`, /100 levels/],
])('YAML with %s', (_, text, reason) => {
  it.each(YAML_READERS)('is refused by %s', async (command) => {
    await writeFile(path, text);
    await expectRefusal(command, reason);
  });
});

it.each([
  [PRESENT, 'dotted keys', `${'a.'.repeat(10_000)}a = 1`, /100 levels/],
  [PRESENT, 'variables', `election-timeout=v0\n${lines(5000, (i) => `v${i} = v${i + 1}`)}`, /100 variables/],
  [PRESENT, 'brackets in a value', `--election-timeout=${'('.repeat(100_000)}1`, /has no numeric value/],
  [DELAYS, 'nesting', '['.repeat(100_000), /100 levels/],
  [DELAYS, 'lines', '1\n'.repeat(2_000_001), /2,000,000 lines/],
  [DELAYS, 'columns', '1,'.repeat(1001), /1,000 columns/],
  [DELAYS, 'cells', '1,2,3,4,5,6\n'.repeat(900_000), /5,000,000 cells/],
  ['predict --places FILE', 'rows', lines(1001, (i) => `s${i},1`), /1,000 rows/],
  ['check FILE', 'nesting', '['.repeat(100_000), /line 1: .*100 levels/],
])('%s refuses too many %s', async (command, _, text, reason) => {
  await writeFile(path, text);
  await expectRefusal(command, reason);
});

it('a file exactly at its size limit is read, in the terminal and in the window', async () => {
  const text = '#'.repeat(FILE_LIMITS.scenario.bytes);
  await writeFile(path, text);
  expect(readTextFile(path, 'scenario')).toBe(text);
  expect(await textOfFile(new Blob([text]), 'scenario')).toBe(text);
  await expect(textOfFile(new Blob([text, '#']), 'scenario')).rejects.toThrow('larger than 500 kB');
});

it('a YAML configuration may use aliases, merges and nulls', async () => {
  await writeFile(path, 'a: &a {election-timeout: 2345}\nb: {<<: *a}\nc: [null]\n');
  expect((await raftLab('advise --for etcd --present', path)).out).toContain('2345');
});

it('stored JSON that is nested too deeply is treated as damaged', async () => {
  await writeFile(path, '['.repeat(101) + ']'.repeat(101));
  expect(await readJson(path, z.array(z.unknown()))).toBe('damaged');
  await writeFile(path, '['.repeat(100) + ']'.repeat(100));
  expect(await readJson(path, z.array(z.unknown()))).toHaveLength(1);
  await truncate(path, 700e6);
  expect(await readJson(path, z.array(z.unknown()))).toBe('damaged');
});

it('a run whose files are devices is still listed', needs('POSIX'), async () => {
  const run = join(folder, 'runs', '2026-01-01T00-00-00Z-run');
  await cp('test/fixtures/runs/damaged/ok', run, { recursive: true });
  for (const name of await readdir(run)) {
    await rm(join(run, name));
    await symlink('/dev/zero', join(run, name));
  }
  const { code, out } = await raftLab('runs');
  expect(code).toBe(0);
  expect(out).toMatch(/damaged/i);
});

it('the error for a missing temporary folder names TMPDIR', async () => {
  await expect(makeDataFolder(join(folder, 'missing'))).rejects.toMatchObject({
    code: 'bad-argument',
    message: expect.stringContaining('set TMPDIR') as unknown,
  });
});

describe('terminal output', () => {
  it('escapes control characters, and keeps only styles where colours are on', () => {
    const text = '\x1b[1ma\x1b]0;title\x07\x1b[2J\x1b[8m\u009b1m\r\u202e\t👩‍🔬\n';
    const rest = 'a\\u001b]0;title\\u0007\\u001b[2J\\u001b[8m\\u009b1m\\u000d\\u202e\t👩‍🔬\n';
    expect(printable(text, true)).toBe(`\x1b[1m${rest}`);
    expect(printable(text, false)).toBe(`\\u001b[1m${rest}`);
  });

  it('preserves the value of JSON output', () => {
    const name = '\x1b\x7f\u009b[1m\u202e';
    expect(JSON.parse(printable(JSON.stringify({ name }), true))).toEqual({ name });
  });
});
