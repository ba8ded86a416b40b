import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderForSuite } from '../folders';
import { isAlive, until } from './support';
import { finishIn, startIn, startWith } from './terminal';
import { needs } from '../needs';

const folder = folderForSuite();

const start = (...words: string[]) => startIn(folder, ...words);
const finish = (...words: string[]) => finishIn(folder, ...words);

describe('an invalid argument', () => {
  it.each([
    [['measure', '--election-timeout', '300-150', '--json']],
    [['up', '--latency', 'gamma:1']],
    [['serve', '--port', 'http']],
    [['app', '--no-browser', '--port', '0']],
    [['run', 'missing.yaml']],
    [['fly']],
    [[]],
  ])('such as %j gives a one-sentence error, no standard output and exit code 2', async (words) => {
    const { code, out, err } = await finish(...words);
    expect(out).toBe('');
    expect(err.trim()).not.toBe('');
    expect(err.trim()).not.toContain('\n');
    expect(code).toBe(2);
  });

  it('such as an unwritable output folder gives exit code 2', async () => {
    await writeFile(join(folder, 'a-file'), '');
    const { code, out, err } = await finish('measure', '--trials', '1', '--out', 'a-file/results');
    expect([code, out]).toEqual([2, '']);
    expect(err).toMatch(/^Results cannot be written to \S+a-file[\\/]results .*choose a writable folder/);
  });

  it('in an experiment file is reported with its line number', async () => {
    await writeFile(join(folder, 'wrong.yaml'), 'trials: 3\ncluster:\n  nodes: 99\n');
    const { code, err } = await finish('run', 'wrong.yaml');
    expect(code).toBe(2);
    expect(err).toMatch(/^wrong\.yaml:3:10: cluster\.nodes: /);
  });
});

describe('measure', () => {
  it('prints only JSON on standard output, and saves the run', async () => {
    const { code, out, err } = await finish(
      ...'measure --nodes 3 --election-timeout 50-100 --trials 4 --concurrency 1 --durability memory'.split(
        ' ',
      ),
      ...'--seed 3 --out results --json'.split(' '),
    );
    expect(code).toBe(0);
    const summary = JSON.parse(out) as Record<string, unknown>;
    expect(Object.keys(summary)).toEqual([
      'trials',
      'clean',
      'splitVoteRate',
      'firstTermSplitRate',
      'downtimeMs',
      'termsUsed',
      'failedTerms',
      'addedDelay',
      'safety',
      'runFolder',
      'seed',
      'agreement',
    ]);
    expect(summary['trials']).toBe(4);
    expect(err).toContain('4/4');
    const run = summary['runFolder'] as string;
    expect(await readdir(run)).toEqual(
      expect.arrayContaining(['experiment.json', 'summary.json', 'terms.csv', 'trials.csv']),
    );
    const rows = (await readFile(join(run, 'trials.csv'), 'utf8')).trimEnd().split('\n');
    expect(rows).toHaveLength(5);
  });

  it('in virtual time writes byte-identical trials on one processor and on all', async () => {
    const words = 'measure --engine simulation --latency 15 --trials 3000 --out simulated --json'.split(' ');
    const trialsOf = async (...more: string[]) => {
      const { code, out } = await finish(...words, ...more);
      expect(code).toBe(0);
      const { trials, runFolder } = JSON.parse(out) as { trials: number; runFolder: string };
      expect(trials).toBe(3000);
      const text = await readFile(join(runFolder, 'trials.csv'), 'utf8');
      return text.replaceAll(basename(runFolder), '');
    };
    const first = await trialsOf();
    expect(first.split('\r\n')[1]).toMatch(/,simulation,leader-crash,/);
    expect(await trialsOf('--concurrency', '1')).toBe(first);
  });

  it('runs the experiment defined in a file', async () => {
    await writeFile(
      join(folder, 'short.yaml'),
      'name: short\ntrials: 2\nconcurrency: 1\ncluster:\n  nodes: 3\n  durability: memory\n' +
        '  electionTimeoutMinMs: 50\n  electionTimeoutMaxMs: 100\n',
    );
    const { code, out } = await finish('run', 'short.yaml', '--out', 'results');
    expect(code).toBe(0);
    expect(out).toContain('2 leader crashes  3 nodes · 50–100 ms · heartbeat 25 ms');
    expect(out).toMatch(/Saved to \S+-short/);
  });

  it('keeps finished trials and leaves no node running after Ctrl+C', needs('POSIX'), async () => {
    const lab = start(
      ...'measure --nodes 3 --election-timeout 50-100 --trials 5000 --concurrency 1 --out stopped --json'.split(
        ' ',
      ),
    );
    const rows = async () => {
      const [run] = await readdir(join(folder, 'stopped')).catch(() => []);
      if (run === undefined) return 0;
      const text = await readFile(join(folder, 'stopped', run, 'trials.csv'), 'utf8').catch(() => '');
      return text.split('\n').length - 2;
    };
    await expect.poll(rows).toBeGreaterThan(1);
    lab.child.kill('SIGINT');
    expect(await lab.ended).toEqual({ code: 130, signal: null });
    const { trials } = JSON.parse(lab.out()) as { trials: number };
    expect(trials).toBeGreaterThan(1);
    expect(await rows()).toBe(trials);
    expect(lab.err()).toContain(`Stopped: ${trials} of 5000 trials were saved.`);
  });

  it(
    'run as a sweep and stopped by Ctrl+C quotes its folder in the resume command',
    needs('POSIX'),
    async () => {
      const flags = '--engine simulation --vary latency=1,2 --trials 1000000 --concurrency 1 --out';
      const lab = start('sweep', ...flags.split(' '), 'my sweeps');
      await expect
        .poll(() => readdir(join(folder, 'my sweeps'), { recursive: true }))
        .toContainEqual(expect.stringMatching(/trials\.csv$/));
      lab.child.kill('SIGINT');
      await lab.ended;
      expect(lab.err()).toMatch(/To resume: raft-lab sweep --resume '[^']+my sweeps[^']+'$/m);
    },
  );
});

describe('when parallel clusters with clients compete for the machine,', () => {
  const clients =
    '--kind workload --nodes 1 --durability memory --load 30 --observe 100 --out results --json';
  const sideBySide =
    /^2 parallel clusters, each with 30 commands per second, compete for .*\. auto runs one\.$/m;

  it.each([
    ['measure', '--trials 2'],
    ['sweep', '--vary latency=0,1 --trials 5'],
  ])('%s prints a warning along with its result', async (command, more) => {
    const words = [command, ...clients.split(' '), ...more.split(' '), '--concurrency'];
    const { code, out, err } = await finish(...words, '2');
    expect(code).toBe(0);
    expect(JSON.parse(out)).toBeTypeOf('object');
    expect(err).toMatch(sideBySide);
    expect((await finish(...words, '1')).err).not.toMatch(/parallel clusters/);
  });
});

describe('up', () => {
  it(
    'prints events, kills and restarts the leader on SIGQUIT, and stops on SIGINT',
    needs('POSIX'),
    async () => {
      const lab = start(
        ...'up --nodes 3 --election-timeout 500-1000 --heartbeat 75 --restart-after 200 --persist 2'.split(
          ' ',
        ),
      );
      await until('a leader', () => /elected in term \d+/.test(lab.out()));
      const pids = [...lab.out().matchAll(/is process (\d+)/g)].map(([, pid]) => Number(pid));
      expect(pids).toHaveLength(3);
      lab.child.kill('SIGQUIT');
      await until('the crash', () => /is killed \(SIGKILL\)/.test(lab.out()));
      await until('another leader', () => /elected in term \d+.* after the crash/.test(lab.out()));
      await until('the restart', () => /restarts from its log/.test(lab.out()));
      lab.child.kill('SIGINT');
      expect(await lab.ended).toEqual({ code: 0, signal: null });
      expect(lab.out()).toContain('All nodes have stopped.');
      for (const pid of pids) expect(isAlive(pid)).toBe(false);
    },
  );

  it('runs piped commands in order, each once there is a leader', async () => {
    const typed = ['set x 5', 'kill', 'via B get x', 'get x', 'delete x', 'fly', 'logs', 'exit'];
    const lab = startWith(
      typed.join('\n'),
      folder,
      ...'up --nodes 3 --election-timeout 500-1000 --heartbeat 75'.split(' '),
    );
    expect(await lab.ended).toEqual({ code: 0, signal: null });
    const answers = lab
      .out()
      .split('\n')
      .filter((line) => /^(set|get|delete) /.test(line));
    expect(answers).toHaveLength(4);
    expect(answers[0]).toMatch(/^set x to 5: committed as entry 2 · /);
    expect(answers[2]).toMatch(/^get x: x is 5 · as of entry \d+ · /);
    expect(answers[3]).toMatch(/^delete x: committed as entry \d+ · /);
    expect(lab.out()).toMatch(/^Unknown command fly\./m);
    // Two followers are a majority, so the leader may be killed before its own disk has the committed entry.
    expect(lab.out()).toMatch(/^\w crashed\b/m);
    expect(lab.out()).toMatch(/^\w leads +no-op ·(\d+) +x←5 ·\1 /m);
    expect(lab.out()).toContain('All nodes have stopped.');
  });
});

describe('serve', () => {
  it('prints its address and ends with Ctrl+C', needs('POSIX'), async () => {
    await mkdir(join(folder, 'served'), { recursive: true });
    const lab = start('serve');
    await until('the address', () => /http:\/\/127\.0\.0\.1:\d+\/\?token=\S+/.test(lab.out()));
    const url = /http:\/\/\S+/.exec(lab.out())![0];
    expect((await fetch(url, { redirect: 'manual' })).status).toBe(303);
    expect((await fetch(new URL('/', url))).status).toBe(403);
    lab.child.kill('SIGINT');
    expect(await lab.ended).toEqual({ code: 0, signal: null });
  });

  it('reports in one sentence that its port is in use', needs('POSIX'), async () => {
    const first = start('serve');
    await until('the address', () => /http:\/\/\S+/.test(first.out()));
    const { port } = new URL(/http:\/\/\S+/.exec(first.out())![0]);
    const second = await finish('serve', '--port', port);
    expect(second).toMatchObject({ code: 2, out: '' });
    expect(second.err).toMatch(/^Port \d+ is in use: .*\n$/);
    first.child.kill('SIGTERM');
    expect((await first.ended).code).toBe(0);
  });
});
