// @module-tag slow
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { csvRows } from '../../../src/shared/basics/csv';
import { baseFacts } from '../../../src/shared/sweep/baseFacts';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { cellExperiments } from '../../../src/shared/sweep/grid';
import { folderForTest } from '../../folders';
import { experimentIn, raftLab, sweepIn } from './raftLab';

const SIMULATED = '--engine simulation --latency 1';
const DESIGNS = '--vary pre-vote=off,on --vary check-quorum=off,on';

const onlyIn = (folder: string) =>
  join(
    folder,
    readdirSync(folder).find((name) => !name.startsWith('.'))!,
  );
const rowsIn = (path: string) =>
  parse<Record<string, string>>(readFileSync(path), { columns: true, bom: true });
const scaleOf = ({ cluster, observeMs }) => [cluster.clientLoadPerSecond, observeMs];

async function sweep(flags: string) {
  const folder = folderForTest();
  const said = await raftLab(`sweep ${SIMULATED} --trials 3 ${flags} --out`, folder);
  return { ...said, folder, cells: () => rowsIn(join(onlyIn(folder), 'cells.csv')) };
}

describe('a failure', () => {
  it('implies a workload, with a client and an observation time that follow the timeouts', () => {
    expect(experimentIn('--failure link-cut')).toMatchObject({ kind: 'workload', trials: 3 });
    expect(scaleOf(experimentIn('--failure link-cut'))).toEqual([50, 3600]);
    expect(scaleOf(experimentIn('--failure link-cut --election-timeout 1000-2000'))).toEqual([7.5, 24_000]);
    expect(
      scaleOf(experimentIn('--failure link-cut --node-timeout A=75-100 --node-timeout B=150-500')),
    ).toEqual([100, 6000]);
  });

  it('keeps a stated client and observation time', () => {
    expect(scaleOf(experimentIn('--failure link-cut --kind workload --load 200 --observe 5s'))).toEqual([
      200, 5000,
    ]);
    expect(scaleOf(experimentIn('--failure link-cut --clients 4'))).toEqual([0, 3600]);
  });

  it.each([
    ['leader-deaf', false],
    ['leader-crash', true],
  ])('has a client downtime at the top of its report only if it ends: %s', async (failure, ends) => {
    const folder = folderForTest();
    await raftLab(`measure ${SIMULATED} --trials 3 --failure ${failure} --out`, folder);
    const report = join(folderForTest(), 'report.html');
    await raftLab('report', onlyIn(folder), '--out', report);
    const top = /Availability.*?Time without commits/s.exec(readFileSync(report, 'utf8'))![0];
    expect(top.includes('client downtime')).toBe(ends);
  });

  it('is the same in a file as in flags', () => {
    expect(parseExperiment('{ failure: one-hub, engine: simulation }', 'a.yaml')).toEqual(
      experimentIn('--failure one-hub --engine simulation'),
    );
    const file = parseSweep(
      '{ base: { engine: simulation }, axes: [{ parameter: failure, values: all }] }',
      'a.yaml',
    );
    expect(cellExperiments(file)).toEqual(cellExperiments(sweepIn('--engine simulation --vary failure=all')));
    expect(file.stop).toEqual({ trials: 20 });
  });

  it.each(['--failure link-cut', '--vary failure=link-cut'])(
    'scales in each cell of a sweep: %s',
    (failure) => {
      const flags = `${failure} --vary election-timeout=150-300,1500-3000`;
      expect(cellExperiments(sweepIn(flags)).map(scaleOf)).toEqual([
        [50, 3600],
        [5, 36_000],
      ]);
      expect(baseFacts(sweepIn(flags))).toContainEqual(['observation', 'scaled to the timeouts']);
      expect(cellExperiments(sweepIn(`${flags} --load 50 --observe 36000`)).map(scaleOf)).toEqual([
        [50, 36_000],
        [50, 36_000],
      ]);
    },
  );

  it.each([
    ['measure --failure one-hub --nodes 3', 'one-hub needs at least 4 running nodes, not 3.'],
    ['measure --failure one-hub --nodes 5 --down 2', 'one-hub needs at least 4 running nodes, not 3.'],
    ['measure --failure leader-disk --system ovsdb', 'leader-disk needs a slow disk'],
    ['measure --failure leader-disk --election-timeout 30000-60000', 'needs timeouts of at most 30000 ms'],
    ['measure --failure leader-deaf --system nats', 'leader-deaf needs a client'],
    ['measure --failure leader-deaf --kind steady', 'leader-deaf runs as a workload'],
    ['measure --failure leader-deaf --load 0', 'the load cannot be 0'],
    ['measure --failure leader-deaf --fast', 'Remove --fast.'],
    ['measure --failure follower-returns --observe 2000', 'shows only after 2400 ms'],
    ['measure --failure all', 'leader-crash, leader-isolated'],
    ['sweep --nodes 3 --vary failure=one-hub,link-cut', 'one-hub needs at least 4 running nodes, not 3.'],
    ['sweep --failure link-cut --vary load=0,50', 'the load cannot be 0'],
  ])('is refused at once: %s', async (line, problem) => {
    const folder = folderForTest();
    expect(await raftLab(`${line} --out`, folder)).toMatchObject({
      code: 2,
      err: expect.stringContaining(problem),
    });
    expect(readdirSync(folder)).toEqual([]);
  });

  it('is refused beside a fault schedule', () => {
    const text = '{ failure: link-cut, conditions: { timeline: [{ atMs: 1, action: { type: heal } }] } }';
    expect(() => parseExperiment(text, 'a.yaml')).toThrow(/takes the place of a fault schedule/);
  });
});

describe('a run with a deaf leader', () => {
  const measure = (folder: string, ...more: string[]) =>
    raftLab(`measure ${SIMULATED} --failure leader-deaf --trials 3 --out`, folder, ...more);

  it('is stuck for clients and servers alike', async () => {
    const result = JSON.parse((await measure(folderForTest(), '--json')).out);
    expect(result).toMatchObject({
      failure: 'leader-deaf',
      availability: 'stuck',
      availabilityTrials: { stuck: 3 },
    });
    expect(result.shareWithoutCommits).toBeGreaterThan(0.99);
    expect(result.downtimeMs.p50).toBeCloseTo(3600);
  });

  it.each(['clients max > 60s', 'downtime p50 > 10s', 'clients mean > 10s'])(
    'fails the limit %s',
    async (limit) => {
      const { code, err } = await measure(folderForTest(), '--fail-if', limit);
      expect([code, err]).toEqual([1, expect.stringContaining('unbounded, with 3 stuck trials')]);
      expect((await measure(folderForTest(), '--check-quorum', '--fail-if', limit)).code).toBe(0);
    },
  );

  it.each([true, false])(
    'is imported with its failure and outcome (with its experiment: %s)',
    async (isWhole) => {
      const [from, to] = [folderForTest(), folderForTest()];
      await measure(from, '--check-quorum');
      const rows = rowsIn(join(onlyIn(from), 'trials.csv')).map((row) =>
        isWhole ? row : { ...row, experiment: '' },
      );
      const file = join(from, 'saved.csv');
      writeFileSync(file, csvRows([Object.keys(rows[0]), ...rows.map(Object.values)]));
      expect((await raftLab('import', file, '--runs', to)).code).toBe(0);
      const stored = (folder: string, name: string) => JSON.parse(readFileSync(join(folder, name), 'utf8'));
      expect(stored(onlyIn(to), 'experiment.json').experiment).toMatchObject({
        failure: 'leader-deaf',
        observeMs: 3600,
      });
      expect(stored(onlyIn(to), 'summary.json').availability).toMatchObject({
        outcome: 'recovers',
        trials: { recovers: 3 },
      });
    },
  );
});

describe('a sweep over failures', () => {
  it('gives its answer first, and then a row per failure, in the terminal and in the report', async () => {
    const { out, folder, cells } = await sweep(`--vary failure=all ${DESIGNS}`);
    const answer = 'Only CheckQuorum keeps writes going in all eight failures.';
    expect(out.trimStart().startsWith(answer)).toBe(true);
    expect(out).toContain('With PreVote alone, nothing commits in leader-deaf and one-hub.');
    expect(out).toMatch(/failure +neither +CheckQuorum +PreVote +both/);
    expect(out).toMatch(/leader-deaf +stuck +recovers in \d+ ms +stuck +recovers in \d+ ms/);
    expect(
      cells()
        .filter(({ availability }) => availability === 'stuck')
        .map(({ failure }) => failure),
    ).toEqual(['leader-deaf', 'leader-deaf', 'one-hub']);
    const report = join(folder, 'report.html');
    expect((await raftLab('report', onlyIn(folder), '--out', report)).code).toBe(0);
    expect(readFileSync(report, 'utf8')).toMatch(new RegExp(`${answer}.*<table.*one-hub.*stuck`, 's'));
  });

  it('leaves out what the cluster cannot have, and says so', async () => {
    const { out, err, cells } = await sweep('--nodes 3 --check-quorum --vary failure=all');
    expect(out).toContain('Writes keep going in all seven failures.');
    expect(err).toContain('Left out: one-hub needs at least 4 running nodes, not 3.');
    expect(cells()).toHaveLength(7);
  });

  it('keeps a failure that only some cells can have', async () => {
    const { code, out } = await sweep('--pre-vote --vary failure=one-hub,link-cut --vary nodes=3,5');
    expect([code, out]).toEqual([0, expect.stringMatching(/one-hub +does not apply +stuck/)]);
    expect(out).toContain('Writes keep going in both failures only with 3 nodes.');
  });

  it.each([
    ['--vary failure=leader-crash,leader-deaf', 'Writes do not keep going in both failures.'],
    [
      '--vary failure=leader-crash,leader-deaf --vary pre-vote=off,on',
      'No design keeps writes going in both failures.',
    ],
    [`--failure leader-crash ${DESIGNS}`, 'Every design keeps writes going in leader-crash.'],
    [
      `--failure one-hub ${DESIGNS}`,
      'only with neither option, or with CheckQuorum alone, or with both options.',
    ],
  ])('%s is answered', async (flags, answer) => {
    expect(JSON.parse((await sweep(`${flags} --json`)).out).answer).toContain(answer);
  });

  it('appends its columns to cells.csv, so that no released one moves', async () => {
    const [cell] = (await sweep('--failure link-cut --vary nodes=3')).cells();
    expect(Object.keys(cell).slice(-4)).toEqual([
      'blocking_writes',
      'failure',
      'availability',
      'share_without_commits',
    ]);
  });
});
