import { spawnSync } from 'node:child_process';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { listRuns } from '../../src/lab/runs/library';
import { deleteRun, restoreRun } from '../../src/lab/runs/trash';
import { endedPid, leaveLock } from '../lab/locks';
import { finishIn, startIn, type Started } from './terminal';
import { needs } from '../needs';
import { folderForTest } from '../folders';

const SIMULATE = 'measure --engine simulation --trials 200';

let folder: string;
let started: Started[] = [];

beforeEach(() => {
  folder = folderForTest();
});
afterEach(async () => {
  for (const { child } of started) child.kill('SIGKILL');
  await Promise.all(started.map(({ ended }) => ended));
  started = [];
});

function start(line: string): Started {
  const lab = startIn(folder, ...line.split(' '));
  started.push(lab);
  return lab;
}

/** Runs a shell script in which `lab` is the built program. */
function shell(script: string) {
  const args = ['-c', `node=$1 cli=$2; lab() { "$node" "$cli" "$@"; }; ${script}`, 'sh'];
  return spawnSync('sh', [...args, process.execPath, resolve('out/main/cli.js')], {
    cwd: folder,
    encoding: 'utf8',
  });
}

async function pathsWith(part: string): Promise<string[]> {
  const paths = await readdir(folder, { recursive: true }).catch(() => pathsWith(part));
  return paths.filter((path) => path.includes(part));
}

describe('a lab that is stopped or killed', needs('POSIX'), () => {
  it('keeps its sweep locked while it is stopped, and not after SIGKILL', async () => {
    const first = start('sweep --engine simulation --vary latency=1,5 --trials 1000000');
    await expect.poll(() => pathsWith('trials.csv')).not.toEqual([]);
    first.child.kill('SIGSTOP');
    const [sweep] = await readdir(join(folder, 'sweeps'));
    const stale = await pathsWith('.lock');
    expect(await finishIn(folder, 'sweep', '--resume', `sweeps/${sweep!}`)).toMatchObject({
      code: 1,
      err: `Sweep ${sweep!} is already running in process ${first.child.pid!}: stop it, or wait until it ends.\n`,
    });
    first.child.kill('SIGKILL');
    await first.ended;
    const second = start(`sweep --resume sweeps/${sweep!}`);
    await expect.poll(() => pathsWith('.lock')).toEqual([expect.stringContaining(`/${second.child.pid!}-`)]);
    expect(stale).toHaveLength(1);
  });

  it.each(['--engine simulation', '--nodes 3'])(
    'keeps its run locked while it is stopped, and not after SIGKILL: %s',
    async (flags) => {
      const lab = start(`measure ${flags} --concurrency 1 --trials 1000000`);
      await expect.poll(() => pathsWith('terms.csv')).not.toEqual([]);
      lab.child.kill('SIGSTOP');
      const runs = join(folder, 'runs');
      const { runId } = (await listRuns(runs))[0]!;
      await expect(deleteRun(runs, runId)).rejects.toMatchObject({
        code: 'busy',
        message: `Run ${runId} is being measured in process ${lab.child.pid!}: stop it, or wait until it ends.`,
      });
      lab.child.kill('SIGKILL');
      await lab.ended;
      await restoreRun(runs, await deleteRun(runs, runId));
      expect(await listRuns(runs)).toMatchObject([{ runId, damage: null }]);
      expect(await readdir(join(runs, runId))).not.toContainEqual(expect.stringContaining('.lock'));
    },
  );

  it.each(['measure', 'sweep --vary latency=1,5'])('leaves no node data behind: %s', async (command) => {
    const lab = start(`${command} --nodes 3 --concurrency 1 --trials 1000`);
    await expect.poll(() => pathsWith('/cluster-1')).not.toEqual([]);
    lab.child.kill('SIGKILL');
    await expect.poll(() => pathsWith('/nodes')).toEqual([]);
    expect(await pathsWith('.csv')).not.toEqual([]);
  });

  it('is cleaned up by the next command if its guard process died too', async () => {
    const pid = endedPid();
    const data = `sweeps/2026-01-01T00-00-00Z-old/nodes/raft-lab-${pid}-abcdef`;
    shell(`mkdir -p ${data}`);
    await leaveLock(join(folder, data), { pid });
    await finishIn(folder, 'runs');
    expect(await pathsWith('/nodes')).toEqual([]);
  });
});

describe('an output write failure', needs('/dev/full'), () => {
  it.each(['--version', 'help', `${SIMULATE} --json`])('gives exit code 1: %s', (line) => {
    const { status, stderr } = shell(`lab ${line} >/dev/full`);
    expect(stderr).toContain('Cannot write to standard output (ENOSPC');
    expect(status).toBe(1);
  });

  it('gives exit code 1 if only part of the output was written', () => {
    expect(shell('ulimit -f 1; lab manual >manual')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('Cannot write to standard output (EFBIG') as string,
    });
  });

  it('does not end a measurement when the pipe’s reader has closed', async () => {
    const lab = start(SIMULATE);
    lab.child.stdout?.destroy();
    lab.child.stderr?.destroy();
    expect((await lab.ended).code).toBe(0);
    const [summary] = await pathsWith('summary.json');
    expect(JSON.parse(await readFile(join(folder, summary!), 'utf8'))).toMatchObject({ trials: 200 });
  });

  it('leaves the previous report intact and no other files', async () => {
    await writeFile(join(folder, 'report.html'), 'previous');
    const { status, stderr } = shell(`lab ${SIMULATE}; ulimit -f 1; lab report runs/* --out report.html`);
    expect(stderr).toContain('Cannot write the report');
    expect(status).toBe(2);
    expect(await readFile(join(folder, 'report.html'), 'utf8')).toBe('previous');
    expect((await readdir(folder)).sort()).toEqual(['report.html', 'runs']);
    expect(shell('lab report runs/* --out /dev/stdout').stdout).toMatch(/<\/html>\s*$/);
  });
});

it.each([
  { heartbeats: '5000,6000', code: 1, err: '2 of 2 cells failed. Cell 0: No leader' },
  { heartbeats: '50,6000', code: 0, err: '1 of 2 cells failed. Cell 1: No leader' },
])('a sweep fails only if every cell does: $heartbeats', async ({ heartbeats, code, err }) => {
  const lab = start(`sweep --engine simulation --vary heartbeat=${heartbeats} --trials 5`);
  expect((await lab.ended).code).toBe(code);
  expect(lab.err()).toContain(err);
});
