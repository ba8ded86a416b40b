// @module-tag slow
import * as fc from 'fast-check';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RunCatalog } from '../../../src/lab/runs/catalog';
import { listRuns, relabelRun } from '../../../src/lab/runs/library';
import { runsIn } from '../../../src/lab/runs/runSource';
import { runLine } from '../../../src/main/cli/printed/library';
import { SearchIndex } from '../../../src/shared/basics/search';
import { phrasesOf } from '../../../src/shared/results/naming';
import { latencyCell, listNames, timeoutsCell } from '../../../src/shared/results/runs/listing';
import type { RunInfo } from '../../../src/shared/results/runs/run';
import { searchRuns, textsOfRun } from '../../../src/shared/results/runs/search';
import { folderForTest } from '../../folders';
import { firstSeed } from '../../seeds';
import { copyRun } from './copiedRuns';
import { variedRun } from './variedRuns';

/** The usual seed gives the labels that the tests below name. */
const sample = <T>(values: fc.Arbitrary<T>, numRuns: number): Promise<T[]> =>
  fc.sample(values, { seed: firstSeed(148), numRuns });
const order = { by: 'started', descending: true } as const;
const idsOf = (runs: readonly RunInfo[]): string[] => runs.map(({ runId }) => runId).sort();

describe('among 150 generated runs', () => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-search-'));
  const catalog = new RunCatalog(runsIn(folder));
  const find = async (query: string) => (await catalog.find({ query, order })).sort();
  let runs: RunInfo[];
  /** The labels that the window or the command line shows for each run, and those of its usual settings. */
  let labelsByRun: Map<RunInfo, string[]>;
  let labels: string[];
  const having = (...wanted: string[]): string[] =>
    idsOf(runs.filter((run) => wanted.every((label) => labelsByRun.get(run)!.includes(label))));

  beforeAll(async () => {
    for (const [number, { experiment, ...own }] of (await sample(variedRun, 150)).entries()) {
      const runId = copyRun(folder, number);
      const path = join(folder, runId, 'experiment.json');
      writeFileSync(
        path,
        JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), name: '', experiment }),
      );
      await relabelRun(folder, { runId, ...own });
      if (number % 40 === 0) truncateSync(join(folder, runId, 'trials.csv'), 4000);
    }
    await catalog.list();
    runs = await listRuns(folder);
    const listed = listNames(runs).labels;
    const printed = (run: RunInfo): string[] =>
      stripVTControlCharacters(runLine(run))
        .split('\n')[0]!
        .split(/ {2}| · /);
    labelsByRun = new Map(
      runs.map((run) => [
        run,
        [
          ...listed.get(run.runId)!,
          ...phrasesOf(run),
          ...printed(run),
          timeoutsCell(run),
          latencyCell(run),
          run.runId,
        ],
      ]),
    );
    labels = [...new Set([...labelsByRun.values()].flat())];
  });
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });

  it('the labels include those of every sort', () => {
    const sorts = [
      'no PreVote',
      'PreVote off',
      '13 nodes',
      'disk 5 ms',
      'a, b, c (70 ms apart)',
      'etcd',
      'B, C down',
    ];
    const more = [
      'A→B cut',
      'leader-crash',
      'Leader crash',
      'latency 5 ms (variant 1)',
      'damaged',
      'c++',
      'Narrow 2',
    ];
    expect([...sorts, ...more].filter((label) => !labels.includes(label))).toEqual([]);
  });

  it.each<[string, (label: string) => string]>([
    ['as it is shown', (label) => label],
    [
      'with a hyphen, in capitals',
      (label) => label.replaceAll('–', '-').replaceAll(/[a-z]/g, (one) => one.toUpperCase()),
    ],
    ['in straight quotes', (label) => `"${label.replaceAll('’', "'")}"`],
    ['in curly quotes', (label) => ` “${label}” `],
  ])('each label finds exactly its runs, typed %s', async (_, typed) => {
    for (const label of labels) expect.soft(await find(typed(label)), label).toEqual(having(label));
  });

  it('the command line finds the same runs as the window', async () => {
    const queries = [...(await sample(fc.constantFrom(...labels), 40)), 'damaged', 'no prev'];
    for (const query of [...queries, ...labels.filter((label) => /^write \d|variant/.test(label))])
      expect(idsOf(searchRuns(runs, query)), query).toEqual(await find(query));
  });

  it.each([', ', ' ', ' · '])('labels joined by %j find the runs that have them all', async (joint) => {
    const several = fc
      .constantFrom(...runs)
      .chain((run) => fc.shuffledSubarray(labelsByRun.get(run)!, { minLength: 2, maxLength: 4 }));
    for (const wanted of await sample(several, 300))
      expect.soft(await find(wanted.join(joint)), wanted.join(joint)).toEqual(having(...wanted));
  });

  it('a row’s whole title finds the runs that have all its labels', async () => {
    const listed = listNames(runs).labels;
    for (const { runId, label } of await catalog.describe(idsOf(runs)))
      expect.soft(await find(label), label).toEqual(having(...listed.get(runId)!));
  });

  it('a run’s name finds it, generated or not', async () => {
    for (const { runId, name } of runs) expect.soft(await find(name), name).toContain(runId);
  });

  it('a half-typed label of a row keeps its runs in the list, unless it is another label', async () => {
    const bare = (text: string): string => text.toLowerCase().replaceAll(/[\s,(.–-]/g, '');
    const whole = new Set(labels.map(bare));
    for (const label of new Set([...listNames(runs).labels.values()].flat())) {
      for (let length = 3; length < label.length; length += 1) {
        const typed = label.slice(0, length);
        if (whole.has(bare(typed))) continue;
        const found = await find(typed);
        expect
          .soft(
            having(label).filter((runId) => !found.includes(runId)),
            typed,
          )
          .toEqual([]);
      }
    }
  });

  it.each([
    ['PreV', 'PreVote'],
    ['pre-vote', 'PreVote'],
    ['quorum', 'CheckQuorum'],
    ['no prev', 'no PreVote'],
    ['no pre-vote?', 'no PreVote'],
    ['prevote of', 'no PreVote'],
    ['13 no', '13 nodes'],
    ['150-300ms', '150–300 ms'],
    ['simulation', 'simulated'],
  ])('%j finds the runs of %j', (query, label) => {
    const withoutNotes = runs.map((run) => ({ ...run, note: '' }));
    expect(idsOf(searchRuns(withoutNotes, query))).toEqual(having(label));
  });

  it.each([
    'PreVote',
    'no PreVote',
    'PreVote off',
    'PreVote on',
    '3 nodes',
    '150–300 ms',
    'disk 15 ms',
    'A→B cut',
    'vlan',
  ])('%j finds nothing once its runs are deleted', (label) => {
    const gone = having(label);
    const others = runs.filter(({ runId, note }) => note === '' && !gone.includes(runId));
    expect(searchRuns(others, label)).toEqual([]);
  });

  it('a label with a number is not pieced together from others once its runs are deleted', () => {
    const bare = (text: string): string => text.toLowerCase().replaceAll(/[\s,?–-]/g, '');
    for (const label of new Set(runs.flatMap(phrasesOf).filter((phrase) => /\d/.test(phrase)))) {
      const others = runs.filter((run) => run.note === '' && !labelsByRun.get(run)!.includes(label));
      const wrong = SearchIndex.of(others, (run) => textsOfRun(run))
        .find(label)
        .filter(
          (run) =>
            !Object.values(textsOfRun(run))
              .flat()
              .some((text) => bare(text).includes(bare(label))),
        );
      expect.soft(wrong.map(runLine).slice(0, 1), label).toEqual([]);
    }
  });
});

it('a run whose settings are lost is not found or labelled by their placeholders', async () => {
  const folder = folderForTest();
  const [lost, whole] = [copyRun(folder, 0), copyRun(folder, 1, { preVote: true })];
  writeFileSync(join(folder, lost, 'experiment.json'), '{');
  truncateSync(join(folder, lost, 'trials.csv'), 0);
  const catalog = new RunCatalog(runsIn(folder));
  await catalog.list();
  const find = (query: string) => catalog.find({ query, order });
  expect([await find('no PreVote'), await find('nodes'), await find('damaged')]).toEqual([
    [],
    [whole],
    [lost],
  ]);
  expect(await catalog.describe([lost])).toMatchObject([{ label: '' }]);
});
