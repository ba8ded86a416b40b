import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import type { Diagnosis } from '../../../src/shared/diagnosis/diagnosis';
import { parseSweep } from '../../../src/shared/sweep/experimentFile';
import { folderForSuite } from '../../folders';
import { requireWellFormed } from '../../markup';
import { raftLab } from '../../main/cli/raftLab';
import { copyRun } from '../../lab/runs/copiedRuns';
import { needs } from '../../needs';

const incident = (name: string): string =>
  fileURLToPath(new URL(`../../fixtures/diagnose/incidents/etcd/${name}`, import.meta.url));
const SLOW_DISK = incident('etcd-17');
const logOf = (member: string): Buffer => readFileSync(join(SLOW_DISK, `${member}.log`));

const root = folderForSuite();

const emptyFolder = (): string => mkdtempSync(join(root, 'logs-'));

function folderWithLogs(): string {
  const folder = emptyFolder();
  for (const member of ['m1', 'm2', 'm3'])
    cpSync(join(SLOW_DISK, `${member}.log`), join(folder, `${member}.log`));
  return folder;
}

async function diagnosed(...words: string[]): Promise<Diagnosis> {
  const { code, out, err } = await raftLab('diagnose --json', ...words);
  expect({ code, err }).toEqual({ code: 0, err: '' });
  return JSON.parse(out) as Diagnosis;
}

function pipeIn(stream: object): void {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(stream as typeof process.stdin);
}

it('diagnose prints the answer, then the remedy, then the log lines with their locations', async () => {
  const { code, out } = await raftLab('diagnose', SLOW_DISK);
  expect(code).toBe(0);
  expect(out).toMatch(
    /^\n1 election in \d+ s; it followed an fsync of 3 s on the leader\.\nFix the disk of m1/,
  );
  expect(out).toMatch(
    /What to do.*term 3: m3 won · leader stall \(disk\).*m1\.log:\d+ .*slow fdatasync.*Read \d+/s,
  );
  expect(out).toMatch(/truth\.json: Not used/);
});

it('an unknown log format gives exit code 2 and a list of the known formats', async () => {
  const path = join(emptyFolder(), 'nginx.log');
  writeFileSync(path, '10.0.0.1 - - [05/Jan/2026:08:00:00 +0000] "GET / HTTP/1.1" 200 612\n');
  const { code, out, err } = await raftLab('diagnose', path);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toMatch(/etcd.*Consul/s);
});

describe('the input of diagnose', () => {
  it('may be nested folders with compressed files', async () => {
    const folder = emptyFolder();
    for (const member of ['m1', 'm2', 'm3']) {
      mkdirSync(join(folder, member, 'log'), { recursive: true });
      writeFileSync(join(folder, member, 'log', 'etcd.log.gz'), gzipSync(logOf(member)));
    }
    expect((await diagnosed(folder)).elections).toMatchObject([
      { term: 2, leader: 'm1', cause: 'startup' },
      { term: 3, leader: 'm3', cause: 'leader-stall' },
    ]);
  });

  it.each([[[]], [['-']]])('may be piped in, with the operands %j', async (operands) => {
    pipeIn(Readable.from([logOf('m1')]));
    expect((await diagnosed(...operands)).files).toMatchObject([{ name: 'standard input' }]);
  });

  it('is required when stdin is a terminal', async () => {
    pipeIn({ isTTY: true });
    expect(await raftLab('diagnose')).toMatchObject({
      code: 2,
      err: expect.stringContaining('Specify log') as string,
    });
  });

  it('that is reached twice is read once', needs('POSIX'), async () => {
    const folder = folderWithLogs();
    symlinkSync('m1.log', join(folder, 'z.log'));
    expect((await diagnosed(folder, join(folder, 'm2.log'))).files).toHaveLength(3);
  });

  async function refusal(...words: string[]): Promise<string> {
    const { code, out, err } = await raftLab('diagnose', ...words);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    return err;
  }

  it('is refused if it is missing or an empty folder', async () => {
    expect(await refusal(join(root, 'none.log'))).toMatch(/^There is no file/);
    expect(await refusal(SLOW_DISK, emptyFolder())).toMatch(/has no files/);
  });

  it.each(['.', 'loop'])('is refused with a link to %s', needs('POSIX'), async (target) => {
    const folder = folderWithLogs();
    symlinkSync(target, join(folder, 'loop'));
    expect(await refusal(folder)).toMatch(/loop is a symbolic link loop/);
  });

  it('is refused if it cannot be read', needs('POSIX', 'a user other than root'), async () => {
    const folder = folderWithLogs();
    chmodSync(join(folder, 'm2.log'), 0);
    expect(await refusal(folder)).toMatch(/m2\.log cannot be read/);
  });

  it('is never overwritten by an output', async () => {
    const path = join(folderWithLogs(), 'm1.log');
    expect(await refusal(path, '--csv', path)).toMatch(/both an input and an output/);
    expect(await refusal(join(path, '..'), '--csv', path)).toMatch(/both an input and an output/);
  });

  it('is not overwritten if it is the configuration of --present', async () => {
    const path = join(emptyFolder(), 'etcd.yaml');
    writeFileSync(path, 'election-timeout: 1000\n');
    expect(await refusal(SLOW_DISK, '--present', path, '--replay', path)).toMatch(
      /both an input and an output/,
    );
  });

  it('is refused before an output could replace a stored run’s file', async () => {
    const runs = emptyFolder();
    const run = join(runs, copyRun(runs, 0));
    expect(await refusal(SLOW_DISK, '--csv', join(run, 'trials.csv'))).toMatch(/of the stored run/);
  });

  it('is refused if two outputs are one file', needs('POSIX'), async () => {
    const folder = emptyFolder();
    symlinkSync('a', join(folder, 'b'));
    expect(await refusal(SLOW_DISK, '--csv', join(folder, 'a'), '--report', join(folder, 'b'))).toMatch(
      /different files/,
    );
  });

  it.each([
    ['--replay-on etcd', /needs --replay/],
    ['--csv a --report ./a', /different files/],
    ['--csv -', /need a file/],
    ['--present election-timeout=10', /at least 5/],
  ])('is refused with %s', async (flags, problem) => {
    expect(await refusal(SLOW_DISK, ...flags.split(' '))).toMatch(problem);
  });
});

it('diagnose writes a CSV, a report and a replay, and does not read them as input later', async () => {
  const folder = folderWithLogs();
  const [csv, report, replay] = ['e.csv', 'r.html', 'r.yaml'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  const words = [folder, '--csv', csv, '--report', report, '--replay', replay, '--replay-on', 'etcd'];
  const first = await raftLab('diagnose', ...words);
  expect(first.code).toBe(0);
  expect(readFileSync(csv, 'utf8')).toMatch(/^term,.*\r\n2,.*startup.*\r\n3,.*leader-stall/);
  requireWellFormed(readFileSync(report, 'utf8'));
  expect(parseSweep(readFileSync(replay, 'utf8'), replay).base.system).toBe('etcd');
  expect(await raftLab('diagnose', ...words)).toEqual(first);
  const later = await diagnosed(folder);
  expect(later.files).toHaveLength(3);
  expect(later.remedy.otherFiles.filter(({ usedAs }) => usedAs !== null)).toEqual([]);
});

it('with nothing to replay, diagnose prints the diagnosis and exits with 1', async () => {
  const { code, out, err } = await raftLab(
    'diagnose',
    incident('etcd-03'),
    '--replay',
    join(root, 'none.yaml'),
  );
  expect({ code, err }).toEqual({
    code: 1,
    err: 'There is nothing to replay: no other settings are recommended.\n',
  });
  expect(out).toContain('Elections');
});

it('docs/diagnose.md names every column of the CSV', async () => {
  const csv = join(root, 'columns.csv');
  await raftLab('diagnose', SLOW_DISK, '--csv', csv);
  const page = readFileSync(new URL('../../../docs/diagnose.md', import.meta.url), 'utf8');
  for (const column of readFileSync(csv, 'utf8').split('\r\n')[0]!.split(','))
    expect(page).toContain(`\`${column}\``);
});
