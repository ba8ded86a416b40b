import { cp, mkdir, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { compareRuns } from '../../../src/lab/compare/compareRuns';
import { recordsHeader } from '../../../src/lab/runs/trialsCsv';
import { listRuns, loadTrials, relabelRun, runInfo } from '../../../src/lab/runs/library';
import { deleteRun, restoreRun } from '../../../src/lab/runs/trash';
import { differenceBlocks } from '../../../src/shared/blocks/comparisonBlocks';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import type { LabError } from '../../../src/shared/basics/errors';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { relabelSchema } from '../../../src/shared/results/runs/run';
import { searchRuns } from '../../../src/shared/results/runs/search';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';
import { formatTrials } from './recordsCsv';
import { importOne } from './importOne';

const BY = { version: '0.1.0' };
const WEEK_MS = 7 * 24 * 3_600_000;

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

const csvOf = (trials: readonly TrialRecord[]): string => recordsHeader() + formatTrials(trials);
const rows = (n: number, given: Partial<TrialRecord> = {}): TrialRecord[] =>
  Array.from({ length: n }, (_, trial) =>
    trialWith({ trial, ...given, downtimeMs: (given.downtimeMs ?? 200) + trial }),
  );
const bring = (text: string, fileName = 'x-trials.csv'): Promise<string> =>
  importOne(runsFolder, { fileName, text }, BY);

describe('a run’s labels', () => {
  it('are stored with the run, and an update keeps the other fields', async () => {
    const runId = await bring(csvOf(rows(3)));
    await relabelRun(runsFolder, { runId, name: 'Narrow', tags: ['lan'] });
    await relabelRun(runsFolder, { runId, pinned: true });
    expect((await listRuns(runsFolder))[0]).toMatchObject({
      name: 'Narrow',
      tags: ['lan'],
      pinned: true,
      note: '',
    });
  });

  it('lose no change under concurrent updates', async () => {
    const runId = await bring(csvOf(rows(3)));
    const changes = [{ name: 'Narrow' }, { tags: ['lan'] }, { note: 'At night.' }, { pinned: true }];
    await Promise.all(changes.map((change) => relabelRun(runsFolder, { runId, ...change })));
    expect(await runInfo(runsFolder, runId)).toMatchObject(Object.assign({}, ...changes) as object);
  });

  it('contain no invisible or text-direction characters', () => {
    const parsed = relabelSchema.parse({ runId: 'x', name: '\u202Egnp\u0000.exe ', tags: [' LAN ', 'lan'] });
    expect(parsed).toEqual({ runId: 'x', name: 'gnp .exe', tags: ['lan'] });
    expect(relabelSchema.safeParse({ runId: 'x', name: ' \u200B' }).success).toBe(false);
  });

  it.each([
    ['150-300', true],
    ['NARROW lan', true],
    ['pre-vote', true],
    ['check-quorum', false],
    ['kill 5 nodes', true],
    ['imported', true],
    ['simulation', false],
    ['narrow wan', false],
  ])('are searchable by word, together with the settings: %s', async (query, found) => {
    const runId = await bring(csvOf(rows(2, { preVote: true })));
    await relabelRun(runsFolder, { runId, name: 'Narrow', tags: ['lan'] });
    expect(searchRuns(await listRuns(runsFolder), query)).toHaveLength(found ? 1 : 0);
  });
});

describe('a deleted run', () => {
  it('leaves the list and can be restored intact', async () => {
    const runId = await bring(csvOf(rows(3)));
    const before = await runInfo(runsFolder, runId);
    const undoToken = await deleteRun(runsFolder, runId);
    expect(await listRuns(runsFolder)).toEqual([]);
    await restoreRun(runsFolder, undoToken);
    expect(await runInfo(runsFolder, runId)).toEqual(before);
    await expect(restoreRun(runsFolder, undoToken)).rejects.toMatchObject({ code: 'no-such-run' });
  });

  it('is deleted once under concurrent requests, and the second request finds no such run', async () => {
    const runId = await bring(csvOf(rows(3)));
    const ends = await Promise.allSettled([1, 2, 3].map(() => deleteRun(runsFolder, runId, 1000)));
    const tokens = ends.flatMap((end) => (end.status === 'fulfilled' ? [end.value] : []));
    const problems = ends.flatMap((end) => (end.status === 'rejected' ? [end.reason as LabError] : []));
    expect(tokens).toHaveLength(1);
    expect(problems.map(({ code }) => code)).toEqual(['no-such-run', 'no-such-run']);
    await restoreRun(runsFolder, tokens[0]!);
    expect(await listRuns(runsFolder)).toHaveLength(1);
  });

  it('is kept beside a run of the same name deleted in the same millisecond', async () => {
    const runId = await bring(csvOf(rows(3)));
    const copy = join(runsFolder, 'copy');
    await cp(join(runsFolder, runId), copy, { recursive: true });
    const first = await deleteRun(runsFolder, runId, 1000);
    await rename(copy, join(runsFolder, runId));
    const second = await deleteRun(runsFolder, runId, 1000);
    expect(second).not.toBe(first);
    await restoreRun(runsFolder, first);
    expect(await readdir(join(runsFolder, '.trash'))).toEqual([second]);
  });

  it('is permanently removed after a week, and not before', async () => {
    const undoToken = await deleteRun(runsFolder, await bring(csvOf(rows(3))), 1000);
    const second = await deleteRun(runsFolder, await bring(csvOf(rows(3))), 1000 + WEEK_MS);
    expect(await readdir(join(runsFolder, '.trash'))).toEqual([undoToken, second]);
    const third = await deleteRun(runsFolder, await bring(csvOf(rows(3))), 100_000 + WEEK_MS);
    expect(await readdir(join(runsFolder, '.trash'))).toEqual([second, third]);
  });

  it.each(['..', '../../etc', '', 'x', '.trash', 'a~b'])(
    'cannot be identified by the invalid id or undo token %j',
    async (undoToken) => {
      await mkdir(join(runsFolder, '.trash'));
      await expect(restoreRun(runsFolder, undoToken)).rejects.toMatchObject({ code: 'no-such-run' });
      await expect(deleteRun(runsFolder, undoToken)).rejects.toMatchObject({ code: 'no-such-run' });
    },
  );
});

describe('an imported trials CSV', () => {
  it('becomes a run with the settings recorded in its rows', async () => {
    const trials = rows(3, { latency: 'uniform:30:40', preVote: true, seed: 9, runId: 'there' });
    const runId = await bring(csvOf(trials), '/home/ada/wide area-trials.csv');
    expect(await runInfo(runsFolder, runId)).toMatchObject({
      name: 'wide area',
      imported: { fileName: 'wide area', runId: 'there' },
      experiment: { seed: 9, cluster: { preVote: true, latency: { kind: 'uniform', minMs: 30 } } },
      summary: { trials: 3 },
    });
    expect(await loadTrials(runsFolder, runId)).toEqual(trials.map((trial) => ({ ...trial, runId })));
  });

  it('keeps the sites of its nodes', async () => {
    const runId = await bring(csvOf(rows(2, { latency: '0.2 oslo+new york+rome@80' })));
    const { cluster } = (await runInfo(runsFolder, runId)).experiment;
    expect(cluster.latency).toEqual({ kind: 'fixed', ms: 0.2 });
    expect(cluster.places).toEqual(parsePlaces('oslo+new york+rome@80'));
  });

  it('is read although a spreadsheet left out the last line break', async () => {
    expect(await loadTrials(runsFolder, await bring(csvOf(rows(3)).trimEnd()))).toHaveLength(3);
  });

  it.each([
    ['a file that is none', 'a,b\n1,2\n', /Line 1: there is no column run_id, trial, seed and \d+ more/],
    ['no trials', recordsHeader(), /no trials/],
    ['a torn last row', csvOf(rows(3)).slice(0, -60), /Line 4 has \d+ fields/],
    ['a word for a number', csvOf(rows(3)).replace(',201,', ',soon,'), /Line 3, column downtime_ms/],
    ['a trial twice', csvOf([...rows(2), ...rows(1)]), /Line 4, column trial: trial 0 already appears above/],
    [
      'more than a delay where one is expected',
      csvOf(rows(2, { latency: '15 oslo' })),
      /Line 2, column latency: .*15 oslo/,
    ],
    [
      'two sizes of cluster in one run',
      csvOf([...rows(2), trialWith({ trial: 2, nodes: 7 })]),
      /Line 4, column nodes: 7 differs from 5 in line 2/,
    ],
  ])('with %s is refused with the error’s location, and nothing is written', async (_, text, words) => {
    await expect(bring(text)).rejects.toMatchObject({ code: 'bad-file' });
    await expect(bring(text)).rejects.toThrow(words);
    expect(await readdir(runsFolder)).toEqual([]);
  });
});

describe('an unnamed run', () => {
  it('is titled by its kind and settings, and keeps its id', async () => {
    const runId = await bring(csvOf(rows(3)), 'leader-crash.csv');
    expect(await runInfo(runsFolder, runId)).toMatchObject({
      name: expect.stringMatching(/^Leader crash, \d+ nodes, \d+–\d+ ms/) as string,
      experiment: { name: 'leader-crash' },
    });
    expect(runId).toContain('Z-leader-crash');
    const named = await bring(csvOf(rows(3)), 'cold-start.csv');
    expect(await runInfo(runsFolder, named)).toMatchObject({ name: 'cold-start' });
  });
});

describe('run comparisons', () => {
  it('describe the significant differences, and list only the settings that differ', async () => {
    const narrow = await bring(
      csvOf(rows(200, { downtimeMs: 100, electionTimeoutMaxMs: 200 })),
      'narrow.csv',
    );
    const wide = await bring(csvOf(rows(200, { downtimeMs: 400 })), 'wide.csv');
    const compared = await compareRuns(runsFolder, {
      runIds: [narrow, wide],
      baseline: narrow,
      trials: 'all',
    });
    expect(compared.settings).toEqual([{ name: 'election timeout', values: ['150–200 ms', '150–300 ms'] }]);
    const [difference] = compared.differences;
    expect(compared).toMatchObject({ differs: true, tests: 4 });
    expect(difference).toMatchObject({
      medianMs: { value: 300 },
      p99Ms: { value: 300 },
      differsIn: ['medianMs', 'ks'],
    });
    expect(difference?.words[0]).toMatch(/^The median is 300 ms longer \(95% CI 2\d\d to 3\d\d ms\)\.$/);
    expect(difference?.words[1]).toBe(
      'The p99 downtimes cannot be distinguished at n = 200 (no finite 95% CI).',
    );
    expect(difference?.words[2]).toMatch(
      /^The split-vote rates cannot be distinguished at n = 200 \(95% CI −/,
    );
    expect(difference?.words[3]).toMatch(
      /^The downtime distributions differ \(KS 1\.000, 5% limit 0\.159\)\.$/,
    );
  });

  it('count pooled runs’ trials under the first run, and collapse the KS test', async () => {
    const one = await bring(csvOf(rows(100, { downtimeMs: 100 })), 'one.csv');
    const two = await bring(csvOf(rows(300, { downtimeMs: 200 })), 'two.csv');
    const other = await bring(csvOf(rows(50, { downtimeMs: 400 })), 'other.csv');
    const request = { runIds: [one, other], baseline: one, trials: 'all' as const, pooled: [[one, two]] };
    const compared = await compareRuns(runsFolder, request);
    const apart = await compareRuns(runsFolder, { ...request, pooled: [] });
    expect(compared.runs).toMatchObject([
      { runIds: [one, two], trials: 400 },
      { runIds: [other], trials: 50 },
    ]);
    expect(compared.runs[0]!.downtimeMs.p50.value).toBeGreaterThan(
      apart.runs[0]!.downtimeMs.p50.value! + 100,
    );
    const withKs = differenceBlocks(compared).filter((block) => JSON.stringify(block).includes('(KS '));
    expect(withKs).toMatchObject([{ isFolded: true }]);
    expect((await runInfo(runsFolder, one)).origin).toBeUndefined();
  });

  it.each([
    ['that they are the same where they are', {}, 'The downtime distributions are identical at n = 50.'],
    [
      'no such thing of trials that were capped, whose downtimes nobody knows',
      { outcome: 'capped', downtimeMs: null },
      'The downtime distributions cannot be distinguished at n = 50 (KS 0.000, 5% limit 0.309).',
    ],
  ] as const)('say of downtimes %s', async (_, last, words) => {
    const trials = rows(50).map((trial, i) => (i === 49 ? { ...trial, ...last } : trial));
    const runIds = [await bring(csvOf(trials), 'one.csv'), await bring(csvOf(trials), 'two.csv')];
    const { differences } = await compareRuns(runsFolder, { runIds, baseline: runIds[0]!, trials: 'all' });
    expect(differences[0]?.words[3]).toBe(words);
  });

  it('omit the split-vote rate if trials need no election, and say why', async () => {
    const crash = await bring(csvOf(rows(5)), 'crash.csv');
    const steady = await bring(csvOf(rows(5, { kind: 'steady' })), 'steady.csv');
    const compared = await compareRuns(runsFolder, {
      runIds: [crash, steady],
      baseline: crash,
      trials: 'all',
    });
    expect(compared.runs.map(({ splitVoteRate: { value, n } }) => [value === null, n])).toEqual([
      [false, 5],
      [true, 0],
    ]);
    const [difference] = compared.differences;
    expect(differenceBlocks(compared)[0]).toMatchObject({
      value: { text: 'The runs have no result that can be compared.' },
    });
    expect(difference?.splitVoteRate.value).toBeNull();
    expect(difference?.words[1]).toMatch(/steady-state observations do not force an election\.$/);
  });

  it('do not compare a steady run’s downtime with a crash’s, and note when there was none', async () => {
    const calm = { kind: 'steady' as const, downtimeMs: 0 };
    const quiet = (n: number) => Array.from({ length: n }, (_, trial) => trialWith({ trial, ...calm }));
    const crash = await bring(csvOf(rows(5)), 'crash.csv');
    const one = await bring(csvOf(quiet(5)), 'one.csv');
    const other = await bring(csvOf(quiet(8)), 'other.csv');
    const against = async (baseline: string) => {
      const runIds = [crash, one, other];
      return (await compareRuns(runsFolder, { runIds, baseline, trials: 'all' })).differences;
    };
    const [first] = await against(crash);
    expect(first).toMatchObject({ medianMs: { value: null }, ks: null });
    expect(first?.words[0]).toBe(
      'Downtime is not compared: leader crashes always cause one, steady-state observations may have none.',
    );
    expect(first?.words).toHaveLength(2);
    const [back, calmBoth] = await against(one);
    expect(back?.words[0]).toBe(first?.words[0]);
    expect(calmBoth?.words[0]).toBe('Both runs had a leader throughout.');
  });

  it.each([
    [0, 0, null, 'Neither had a spurious election: 0 in 50.0 s vs 0 in 100.0 s.'],
    [
      1,
      2,
      1,
      'The spurious-election rates cannot be distinguished: 1 in 50.0 s vs 2 in 100.0 s (ratio 95% CI 0.017 to 19).',
    ],
    [
      8,
      2,
      8,
      'Spurious elections are 8 times as frequent: 8 in 50.0 s vs 2 in 100.0 s (ratio 95% CI 1.6 to 77).',
    ],
    [
      0,
      10,
      0,
      'Spurious elections are 0 times as frequent: 0 in 50.0 s vs 10 in 100.0 s (ratio 95% CI 0 to 0.89).',
    ],
    [
      8,
      0,
      null,
      'Spurious elections are more frequent: 8 in 50.0 s vs 0 in 100.0 s (ratio 95% CI at least 3.4).',
    ],
  ] as const)(
    'of steady clusters compare spurious election rates: %i against %i',
    async (a, b, value, words) => {
      const watched = (n: number, elections: number) =>
        Array.from({ length: n }, (_, trial) =>
          trialWith({
            trial,
            kind: 'steady',
            downtimeMs: 0,
            observedMs: 10_000,
            spuriousElections: trial === 0 ? elections : 0,
          }),
        );
      const one = await bring(csvOf(watched(5, a)), 'one.csv');
      const other = await bring(csvOf(watched(10, b)), 'other.csv');
      const { runs, differences } = await compareRuns(runsFolder, {
        runIds: [other, one],
        baseline: other,
        trials: 'all',
      });
      expect(runs[1]?.spurious).toMatchObject({
        elections: a,
        observedMs: 50_000,
        perHour: { value: a * 72 },
      });
      expect(differences[0]?.spuriousRatio.value).toBe(value);
      expect(differences[0]?.words.at(-1)).toBe(words);
    },
  );
});
