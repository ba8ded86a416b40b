// @module-tag slow
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { measureWords } from '../../../src/lab/report/measureCommand';
import { formatDistribution, type Distribution } from '../../../src/shared/delays/distribution';
import { parseExperiment, parseSweep } from '../../../src/shared/sweep/experimentFile';
import { textWithFilesRead } from '../../../src/shared/sweep/namedFiles';
import { fileReader } from '../../../src/terminal/flags/delay';
import { folderForSuite } from '../../folders';
import { clusterIn, experimentIn, raftLab, sweepIn } from './raftLab';

const NEAR = [20, 21, 22, 23, 24, 25, 26, 27, 28, 29];
/** As many samples as `NEAR`, with the same median. */
const TAIL = NEAR.with(-1, 90);
const LABEL = 'a+a+b@a:b=empirical(n=10 median=24)';
const samples = (samplesMs: number[]): Distribution => ({ kind: 'empirical', samplesMs });
const IN_FULL = `a+a+b@a:b=${formatDistribution(samples(NEAR))}`;

const folder = folderForSuite();
const at = (...names: string[]) => join(folder, ...names);
const pair = (file: string) => `a+a+b@a:b=empirical:${at('pings', file)}`;

beforeAll(async () => {
  vi.stubEnv('RAFT_LAB_RUNS', at('runs'));
  await mkdir(at('pings'));
  for (const [name, times] of Object.entries({ near: NEAR, tail: TAIL })) {
    const replies = times.map((ms, i) => `64 bytes from 192.0.2.7: icmp_seq=${i + 1} ttl=54 time=${ms} ms\n`);
    await writeFile(at('pings', `${name}.txt`), replies.join(''));
  }
});
afterAll(() => {
  vi.unstubAllEnvs();
});

describe('a file per pair of sites', () => {
  it('gives whole round trips, beside pairs that are typed', () => {
    const places = `a+b+c@a:b=empirical:${at('pings', 'near.txt')},a:c=empirical:1/2@b:c=empirical:${at('pings', 'tail.txt')}`;
    expect(clusterIn('--places', places).places?.roundTrips).toEqual({
      a: { b: samples(NEAR), c: samples([1, 2]) },
      b: { c: samples(TAIL) },
    });
  });

  it.each([
    [String.raw`C:\pings\a b.txt`, ','],
    ['D:/pings/a,b.txt', '@'],
    ['../me@host+1.csv#rtt', ', '],
    ['2026/a=b.txt', ' '],
  ])('may have the path %s, before "%s" and the next pair', (path, between) => {
    const read = vi.fn(() => samples([7]));
    expect(
      textWithFilesRead(`a+b+c@a:b=empirical:${path}${between}a:c=empirical:${path}`, read, 'places'),
    ).toBe(`a+b+c@a:b=empirical:7${between}a:c=empirical:7`);
    expect(read.mock.calls).toEqual([
      [path, 'roundTrip'],
      [path, 'roundTrip'],
    ]);
  });

  it.each(['predict --trials 0', 'advise'])('is read by %s, which says how', async (line) => {
    expect(await raftLab(`${line} --places`, pair('near.txt'))).toMatchObject({
      code: 0,
      out: expect.stringContaining('10 samples with median 24 ms'),
      err: expect.stringContaining('near.txt: 10 ping responses; used as round trips.'),
    });
  });

  it.each([
    ['a+b@a:b=empirical:missing.txt', 'There is no file missing.txt.'],
    ['a+b@a:b=near.txt', 'write empirical:FILE, as in empirical:near.txt'],
  ])('is refused in %s', async (places, message) => {
    expect(await raftLab('predict --places', places)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  });
});

describe('an experiment or sweep file', () => {
  it.each([
    'a+a+b@a:b=empirical:pings/near.txt',
    'a+a+b@empirical:pings/near.txt',
    '{ sites: [a, a, b], roundTrips: { a: { b: empirical:pings/near.txt } } }',
    '{ sites: [a, a, b], roundTrips: empirical:pings/near.txt }',
  ])('reads places: %s from its own folder', async (places) => {
    await writeFile(at('one.yaml'), `engine: simulation\ntrials: 2\ncluster:\n  places: ${places}\n`);
    const { runFolder } = JSON.parse((await raftLab('run --json', at('one.yaml'))).out);
    const { experiment } = JSON.parse(await readFile(join(runFolder, 'experiment.json'), 'utf8'));
    expect(experiment.cluster.places.roundTrips).toEqual({ a: { b: samples(NEAR) } });
  });

  it('halves round trips only for one-way delays, and leaves a name as it is', () => {
    const file = 'empirical:pings/near.txt';
    const text = `name: ${file}
cluster: { latency: ${file} }
conditions: { links: [{ from: 1, to: 2, delay: ${file} }], slowDisks: [{ node: 1, delay: ${file} }] }`;
    const read = vi.fn((_: string, use: string) => samples([use === 'latency' ? 1 : 2]));
    expect(parseExperiment(text, 'a.yaml', undefined, read)).toMatchObject({
      name: file,
      cluster: { latency: samples([1]) },
      conditions: { links: [{ delay: samples([1]) }], slowDisks: [{ delay: samples([2]) }] },
    });
    expect(fileReader(at('a.yaml')).read('pings/near.txt', 'latency')).toEqual(
      samples(NEAR.map((ms) => ms / 2)),
    );
  });

  it('reads the files of an axis, as --vary does', () => {
    const values = `none,a+a+b@a:b=empirical:../pings/near.txt,${pair('tail.txt')}`;
    const text = JSON.stringify({ base: { cluster: { nodes: 3 } }, axes: [{ parameter: 'places', values }] });
    const { axes } = parseSweep(text, 'a.yaml', {}, {}, fileReader(at('pings', 'a.yaml')).read);
    expect(axes[0].values).toEqual(['none', IN_FULL, IN_FULL.replace('29', '90')]);
    expect(sweepIn('--vary', `places=none,${pair('near.txt')},${pair('tail.txt')}`).axes).toEqual(axes);
  });

  it('tells apart two files that only a space separates', () => {
    const read = (file: string) => samples([file.length]);
    expect(textWithFilesRead('empirical:a b.txt empirical:c.txt', read, 'latency')).toBe(
      'empirical:7 empirical:5',
    );
  });

  it('is refused in the window, which cannot read the files that it names', () => {
    expect(() => parseExperiment('cluster: { places: a+b@a:b=empirical:x.txt }', 'a.yaml')).toThrow(
      /Only the command line reads .*"x\.txt"/,
    );
  });
});

describe('the label of measured round trips', () => {
  const measured = async (file: string): Promise<string> =>
    JSON.parse((await raftLab('measure --engine simulation --trials 4 --json --places', pair(file))).out)
      .runFolder;
  const csvOf = async (kind: string, ...runs: string[]): Promise<string> => {
    await raftLab(`report --csv ${kind} --out`, at('out.csv'), ...runs);
    return readFile(at('out.csv'), 'utf8');
  };
  const imported = async (csv: string) => {
    await writeFile(at('in.csv'), csv);
    return raftLab('import', at('in.csv'));
  };

  it.each(['full', 'compact', 'ranges'])('replaces the samples in the %s CSV', async (kind) => {
    const csv = await csvOf(kind, await measured('near.txt'));
    expect(csv).toContain(LABEL);
    expect(csv).not.toContain('20/21');
  });

  it('replaces them in the compact CSV of a run that 0.4.0 stored', async () => {
    const run = await measured('near.txt');
    const before = await csvOf('compact', run);
    await writeFile(join(run, 'trials.csv'), (await csvOf('full', run)).replaceAll(LABEL, IN_FULL));
    expect(await csvOf('compact', run)).toBe(before);
  });

  it('replaces them in the lines and the cells.csv of a sweep', async () => {
    const { out, err } = await raftLab(
      'sweep --engine simulation --trials 2 --vary',
      `places=none,${pair('near.txt')}`,
    );
    const cells = await readFile(join(/Saved to (.+)/.exec(err)![1], 'cells.csv'), 'utf8');
    for (const text of [out, cells]) {
      expect(text).toContain(LABEL);
      expect(text).not.toContain('20/21');
    }
  });

  it('leaves a report without a command line, as measured latency does', () => {
    expect(measureWords(experimentIn('--places', pair('near.txt')))).toBeNull();
  });

  it('does not pool runs whose samples differ', async () => {
    const [near, tail] = [await measured('near.txt'), await measured('tail.txt')];
    const rows = (await csvOf('ranges', near, tail)).split('\n').filter((row) => row.includes(LABEL));
    expect(rows).toHaveLength(2);
  });

  it.each([
    ['labels', (csv: string) => csv],
    ['samples, as 0.4.0 wrote them', (csv: string) => csv.replaceAll(LABEL, IN_FULL)],
    ['samples and then labels, as after a resume', (csv: string) => csv.replace(LABEL, IN_FULL)],
    ['samples and no experiment', (csv: string) => csv.replaceAll(LABEL, IN_FULL).replace(/"\{.*\}"/, '')],
  ])('imports with every sample from rows with %s', async (_, written) => {
    const { code, out } = await imported(written(await csvOf('full', await measured('near.txt'))));
    expect(code).toBe(0);
    const [runId] = /\d{4}-[\w-]+/.exec(out.split(/[\\/]/).at(-1)!)!;
    const { experiment } = JSON.parse(await readFile(at('runs', runId, 'experiment.json'), 'utf8'));
    expect(experiment.cluster.places.roundTrips).toEqual({ a: { b: samples(NEAR) } });
  });

  it('is imported as unknown if the samples are missing', async () => {
    const csv = await csvOf('full', await measured('near.txt'));
    expect(await imported(csv.replace(/"\{.*\}"/, ''))).toMatchObject({
      code: 0,
      out: expect.stringMatching(/unknown/),
    });
  });

  it('is refused if the samples contradict the experiment', async () => {
    const csv = await csvOf('full', await measured('near.txt'));
    const message = 'where column latency has';
    expect(await imported(csv.replaceAll(LABEL, IN_FULL.replace('29', '90')))).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  });
});

describe('sweep --resume', () => {
  it('takes the id that sweeps lists', async () => {
    await raftLab('sweep --engine simulation --trials 2 --vary loss=0,1% --name again');
    const [{ sweepId }] = JSON.parse((await raftLab('sweeps again --json')).out);
    expect(JSON.parse((await raftLab('sweep --json --resume', sweepId)).out)).toMatchObject({
      sweepId,
      complete: true,
    });
  });

  it('looks for an id in --out', async () => {
    const { out } = await raftLab(
      'sweep --engine simulation --trials 2 --vary loss=0,1% --json --out',
      at('other'),
    );
    const { sweepId } = JSON.parse(out);
    expect((await raftLab('sweep --resume', sweepId, '--out', at('other'))).code).toBe(0);
    expect((await raftLab('sweep --resume', sweepId)).err).toContain(
      `There is no sweep "${sweepId}" in ${at('sweeps')}`,
    );
  });
});
