// @module-tag slow
import { cp, link, readdir, readFile, rm, symlink, writeFile, rename } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeEach, describe, expect, it } from 'vitest';
import { recordsHeader } from '../../../src/lab/runs/trialsCsv';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { formatTrials } from '../../lab/runs/recordsCsv';
import { storeRun } from '../../lab/runs/storeRun';
import { trialWith } from '../../lab/trial/trials';
import { trialRecord } from '../../service/trialRecord';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { raftLab } from './raftLab';
import { needs } from '../../needs';
import { importOne } from '../../lab/runs/importOne';
import { folderForTest } from '../../folders';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
  useSmallSamples();
});

async function recorded(name: string): Promise<string> {
  return (await storeRun(folder, experimentSchema.parse({ name, trials: 1 }), [trialRecord(0)])).folder;
}

describe('raft-lab report', () => {
  it('compares several runs with the baseline, using their names', async () => {
    const runs = [await recorded('narrow'), await recorded('wide')];
    const out = join(folder, 'page.html');
    const { code } = await raftLab('report', ...runs, '--baseline', runs[1]!, '--out', out);
    expect(code).toBe(0);
    expect((await readFile(out, 'utf8')).replaceAll(/\s+/g, ' ')).toContain('compared with wide');
  });

  it('refuses a baseline for a single run, and refuses to run without any', async () => {
    const run = await recorded('alone');
    for (const flags of [['--baseline', run], ['--clean']]) {
      const { err } = await raftLab('report', run, ...flags);
      expect(err).toMatch(/apply only to a report of several runs/);
    }
    expect((await raftLab('report')).err).toMatch(/Specify one or more runs/);
  });
});

describe('the output of raft-lab report', () => {
  const contents = async (run: string) =>
    Promise.all((await readdir(run)).map(async (name) => [name, await readFile(join(run, name), 'utf8')]));

  async function refusal(run: string, out: string): Promise<string> {
    const { code, err } = await raftLab('report', run, '--csv', 'compact', '--out', out);
    expect(code).toBe(2);
    return err;
  }

  it.each([
    'trials.csv',
    'terms.csv',
    'experiment.json',
    'summary.json',
    'about.json',
    'traces.jsonl',
    'Trials.CSV',
  ])('never becomes %s of the reported run or of another', async (name) => {
    const runs = [await recorded('reported'), await recorded('other')];
    const before = await Promise.all(runs.map(contents));
    for (const run of runs) {
      expect(await refusal(runs[0]!, join(run, name))).toContain(
        `would replace the ${name} of the stored run ${basename(run)}: choose another output.`,
      );
    }
    expect(await Promise.all(runs.map(contents))).toEqual(before);
  });

  it.each([
    ['symbolic', symlink],
    ['hard', link],
  ])('does not reach a run through a %s link', needs('POSIX'), async (_kind, makeLink) => {
    const runs = [await recorded('reported'), await recorded('other')];
    const before = await Promise.all(runs.map(contents));
    for (const run of runs) {
      for (const name of await readdir(run)) {
        const out = join(folder, `${basename(run)}-${name}.out`);
        await makeLink(join(run, name), out);
        expect(await refusal(runs[0]!, out)).toContain('choose another output');
      }
    }
    expect(await Promise.all(runs.map(contents))).toEqual(before);
  });

  it('does not follow a report.html that links to the trials', needs('POSIX'), async () => {
    const run = await recorded('shared');
    await symlink('trials.csv', join(run, 'report.html'));
    expect(await raftLab('report', run)).toMatchObject({
      code: 2,
      err: expect.stringContaining('trials.csv'),
    });
  });

  it('spares the trials of a reported run that has lost its other files', async () => {
    const run = await recorded('damaged');
    for (const name of await readdir(run)) if (name !== 'trials.csv') await rm(join(run, name));
    expect(await refusal(run, join(run, 'trials.csv'))).toContain('of the stored run');
  });

  it('spares the files of a sweep and of its cells', async () => {
    const flags = [
      '--engine',
      'simulation',
      '--vary',
      'nodes=3,5',
      '--trials',
      '5',
      '--out',
      folder,
      '--json',
    ];
    const sweep = JSON.parse((await raftLab('sweep', ...flags)).out).folder;
    const run = await recorded('reported');
    for (const name of ['sweep.json', 'progress.json', 'cells.csv', 'machines.json'])
      expect(await refusal(run, join(sweep, name))).toContain('of the stored sweep');
    expect(await refusal(run, join(sweep, 'cells/cell-0001/trials.csv'))).toContain('stored run cell-0001');
  });

  it('may be written again, in a run’s folder or beside an experiment file', async () => {
    const run = await recorded('reported');
    await writeFile(join(folder, 'experiment.json'), '{ "trials": 1 }');
    const outputs = [join(run, 'compact.csv'), join(folder, 'trials.csv')];
    for (const out of [...outputs, ...outputs])
      expect(await raftLab('report', run, '--csv', 'full', '--out', out)).toMatchObject({ code: 0 });
  });
});

describe('raft-lab report --csv ranges', () => {
  /** Records a run of 200 trials, of which the first `splits` split the vote. */
  async function run(name: string, splits: number, settings = {}, trials = 200): Promise<string> {
    const experiment = experimentSchema.parse({ name, ...settings });
    const records = Array.from({ length: trials }, (_, trial) =>
      trialWith({ trial, kind: experiment.kind, downtimeMs: 200, splitTerms: Number(trial < splits) }),
    );
    return (await storeRun(folder, experiment, records)).folder;
  }
  const WIDE = { cluster: { ...DEFAULT_SETTINGS, electionTimeoutMaxMs: 500 } };

  async function table(...names: string[]) {
    const out = join(folder, 'ranges.csv');
    const { code, err } = await raftLab('report --csv ranges', ...names, '--out', out);
    const rows = code === 0 ? parse<Record<string, string>>(await readFile(out), { columns: true }) : [];
    return { code, err, rows };
  }

  it('keeps a pooled run’s id in one piece if its folder has a space', async () => {
    const one = await run('one', 40, { seed: 1 });
    const renamed = join(one, '..', 'my run');
    await rename(await run('two', 20, { seed: 2 }), renamed);
    const { rows } = await table(one, renamed);
    expect(rows[0]!['pooled_runs']!.split(' ').sort()).toEqual([basename(one), 'my%20run']);
  });

  it('orders the ranges, pools equal runs, counts a seed once and marks the best range', async () => {
    const wide = await run('wide', 2, WIDE);
    const one = await run('one', 40, { seed: 1 });
    const two = await run('two', 20, { seed: 2 });
    const repeat = await run('repeat', 5, { seed: 1 }, 10);
    const { rows, err } = await table(wide, one, two, repeat, wide);
    expect(rows).toMatchObject([
      { label: '150-300 ms', trials: '400', split: '60', split_vote_rate: '0.15', best_measured: 'false' },
      { label: '150-500 ms', trials: '200', split: '2', downtime_p99_ms: '200', best_measured: 'true' },
    ]);
    expect(rows[0]!['pooled_runs']!.split(' ').sort()).toEqual([basename(one), basename(two)]);
    expect(err).toBe(
      `${basename(repeat)} is not counted: it repeats the settings and seed of another result.\n`,
    );
  });

  it('writes one row, without marks, for one run', async () => {
    expect((await table(await run('alone', 10))).rows).toMatchObject([
      { label: '150-300 ms', detail: '', split: '10', best_measured: '', recommended: '', current: '' },
    ]);
  });

  it('says that a range is unstable, after the released columns', async () => {
    const rare = await run('rare', 2, { cluster: { ...DEFAULT_SETTINGS, heartbeatMs: 200 } });
    const { rows } = await table(rare, await run('wide', 2, WIDE));
    expect(Object.keys(rows[0]!).join()).toContain(',wins,persist,raft_lab_version,unstable,engine,');
    expect(rows).toMatchObject([
      { best_measured: 'false', unstable: 'true' },
      { best_measured: 'true', unstable: 'false' },
    ]);
  });

  it('neither pools nor ranks simulated trials with real ones', async () => {
    const simulated = await run('simulated', 0, { engine: 'simulation', seed: 2 });
    const { rows } = await table(await run('real', 40, { seed: 1 }), simulated);
    expect(
      rows.map((row) => [row['name'], row['detail'] === 'simulated', row['best_measured']]).sort(),
    ).toEqual([
      ['real', false, ''],
      ['simulated', true, ''],
    ]);
  });

  it('picks the best range of a sweep per value of its other settings, and says so', async () => {
    const { out } = await raftLab(
      'sweep --engine simulation --vary election-timeout=150-160,150-300 --vary latency=10,15 --trials 100 --json --out',
      folder,
    );
    const { rows, err } = await table(JSON.parse(out).folder);
    expect(rows.map((row) => [row['latency'], row['label'], row['cell'], row['best_measured']])).toEqual([
      ['10', '150-160 ms, latency 10 ms', '0', 'false'],
      ['10', '150-300 ms, latency 10 ms', '2', 'true'],
      ['15', '150-160 ms, latency 15 ms', '1', 'false'],
      ['15', '150-300 ms, latency 15 ms', '3', 'true'],
    ]);
    expect(err).toMatch(/^The rows form 2 groups that differ in their hardware or conditions\./);
  });

  it.each([
    ['150-200..150-350/50', 1, '150-300 ms'],
    ['100-300,150-300,150-500', 15, '150-500 ms'],
    ['150-200,150-250', 1, undefined],
  ])('names the range that a sweep of %s at %i ms recommends', async (ranges, latency, label) => {
    const { out } = await raftLab(
      `sweep --engine simulation --vary election-timeout=${ranges} --latency ${latency} --trials 3000 --json --out`,
      folder,
    );
    const sweep = JSON.parse(out);
    const { rows } = await table(sweep.folder);
    const marked = (column) => rows.find((row) => row[column] === 'true')?.['label'];
    const [recommended] = sweep.recommended.map(({ minMs, maxMs }) => `${minMs}-${maxMs} ms`);
    expect([recommended, marked('recommended'), marked('best_measured')]).toEqual([label, label, label]);
    const cells = parse(await readFile(join(sweep.folder, 'cells.csv')), { columns: true });
    expect(cells.map((cell) => cell['recommended'])).toEqual(rows.map((row) => row['recommended']));
    for (const row of rows)
      expect(Number(row['predicted_downtime_p50_ms']) / Number(row['downtime_p50_ms'])).toBeCloseTo(1, 1);
  });

  it('warns of a damaged run, and counts the trials that are left', async () => {
    const cut = await run('cut', 5);
    const path = join(cut, 'trials.csv');
    await writeFile(path, (await readFile(path, 'utf8')).split(/(?<=\n)/, 11).join(''));
    expect(await table(cut)).toMatchObject({
      rows: [{ trials: '10' }],
      err: expect.stringContaining('is damaged'),
    });
  });

  it('refuses what one table of ranges cannot show', async () => {
    const crash = await run('crash', 0, {}, 1);
    const copy = join(folder, 'copies', basename(crash));
    await cp(crash, copy, { recursive: true });
    const text = recordsHeader() + formatTrials([trialWith({})]);
    const imported = join(folder, await importOne(folder, { fileName: 'a.csv', text }, { version: '1.2.3' }));
    const refused: [string[], RegExp][] = [
      [[await run('empty', 0, {}, 0)], /empty cannot be in a table of ranges: it has no trials/],
      [[await run('calm', 0, { kind: 'steady' }, 1)], /calm cannot be .* do not force an election/],
      [[crash, await run('cold', 0, { kind: 'cold-start' }, 1)], /needs one kind of trial/],
      [[imported], /some of its settings are unknown/],
      [[crash, copy], /Two folders have the id .*crash/],
      [[crash, '--clean'], /apply only to an HTML report/],
    ];
    for (const [names, why] of refused)
      expect(await table(...names)).toMatchObject({ code: 2, err: expect.stringMatching(why) });
  });
});
