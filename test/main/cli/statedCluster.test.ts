// @module-tag slow
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { folderForSuite } from '../../folders';
import { useSmallSamples } from '../../tools/advisor/smallSamples';
import { raftLab, sweepIn } from './raftLab';

const folder = folderForSuite();

async function sweep(flags) {
  const said = await raftLab(`sweep --concurrency 1 ${flags} --out`, folder);
  expect(said.code, said.err).toBe(0);
  return said.out;
}

describe('a heartbeat given as a percentage', () => {
  const FLAGS = '--engine simulation --trials 5 --nodes 3 --loss 5% --vary election-timeout=1000-2000';

  async function resumed(stored, flags) {
    const log = await SweepLog.create(folder, stored, '0.8.0');
    await log.close();
    return raftLab(`sweep ${flags} --resume`, log.folder);
  }

  it('follows the minimum timeout of each cell', async () => {
    const out = await sweep(`${FLAGS} --heartbeat 50%`);
    expect(out).toContain('heartbeat 50% of the minimum timeout');
    expect(out).toMatch(/1000-2000 .* 4[12]\d per day/);
  });

  it('resumes a sweep of version 0.8.0 with the time that it began with, but not with its percentage', async () => {
    const stored = sweepIn(`${FLAGS} --heartbeat 75`);
    expect((await resumed(stored, '--heartbeat 50%')).err).toContain('Resume it without --heartbeat');
    const { code, out } = await resumed(stored, '--engine simulation');
    expect([code, out]).toEqual([0, expect.stringContaining('· heartbeat 75 ms ·')]);
  });

  it('resumes its own sweep, which another heartbeat does not', async () => {
    const stored = sweepIn(`${FLAGS} --heartbeat 50%`);
    expect((await resumed(stored, '--heartbeat 50%')).code).toBe(0);
    for (const other of ['75', '20%']) expect((await resumed(stored, `--heartbeat ${other}`)).code).toBe(2);
  });
});

describe('a slow disk with CheckQuorum in a sweep', () => {
  const FLAGS = '--engine simulation --trials 5 --persist lognormal:10:1 --vary latency=15';
  const ASSUMED = '10 writes per second assumed';

  it('deposes leaders at the write rate that predict assumes, and the result names that rate', async () => {
    const out = await sweep(`${FLAGS} --check-quorum`);
    expect(out).toMatch(/\b19 per day/);
    expect(out).toContain(ASSUMED);
  });

  it.each(['', '--check-quorum --load 20'])('assumes no write rate with "%s"', async (flags) => {
    expect(await sweep(`${FLAGS} ${flags}`)).not.toContain(ASSUMED);
  });
});

describe('the node count of a sweep over sites', () => {
  it.each([
    ['{ nodes: 5 }', 'a+b+c@10', 5],
    ['{ nodes: 3 }', 'a+a+b+b+c@10', 5],
    ['{}', 'a+b+c@10', 3],
    ['{ places: a+a+b+b+c@10 }', 'a+b+c@10', 3],
    ['{ nodes: 5 }', 'a+b+c@10 --nodes 7', 7],
  ])('with %s in the file and --places %s is %i', async (cluster, places, nodes) => {
    const file = join(folder, 'sites.yaml');
    const axes = '[{ parameter: preVote, values: [off] }]';
    writeFileSync(file, `base: { engine: simulation, cluster: ${cluster} }\naxes: ${axes}`);
    expect(await sweep(`${file} --trials 5 --places ${places}`)).toContain(`· ${nodes} nodes ·`);
  });

  it('stays 5 if the sites vary, and the result says so', async () => {
    expect(await sweep('--engine simulation --trials 5 --vary places=a+b+c@10')).toContain('· 5 nodes ·');
  });
});

describe('candidates that wait far longer than followers', () => {
  const FLAGS =
    '--nodes 3 --latency 5 --persist 1 --election-timeout 50-100 --heartbeat 10 --trials 1000 --json';

  it.each([
    ['the failover model', ''],
    ['the Raft core', '--timer-quantum 1 --timer-phase 0'],
  ])('elect a leader after every crash on %s', async (_, flags) => {
    useSmallSamples();
    const { out } = await raftLab(`predict ${FLAGS} --candidate-timeout 4000-6000 ${flags}`);
    const { capped, downtimeMs } = JSON.parse(out).simulated;
    expect(capped).toBe(0);
    expect(downtimeMs.p99 / 5600).toBeCloseTo(1, 1);
  });

  it('fit into the default cap of a measurement', async () => {
    const flags = `${FLAGS} --candidate-timeout 40000-60000 --engine simulation --concurrency 1`;
    const { downtimeMs } = JSON.parse((await raftLab(`measure ${flags} --out`, folder)).out);
    expect(downtimeMs.p99 / 56_000).toBeCloseTo(1, 1);
  });
});

describe('a load above what a prediction simulates', () => {
  const said = (flags) => raftLab(`predict --nodes 3 --latency 15 --trials 100 ${flags}`);

  it.each([
    ['--load 1500', 'out', '1500/s'],
    ['--load 1500 --json', 'err', '1500/s'],
    ['--load 1500 --node-timeout A=100-120', 'out', '1500/s'],
    ['--clients 2', 'out', '2 clients'],
  ])('is named with %s', async (flags, stream, stated) => {
    useSmallSamples();
    expect((await said(flags))[stream]).toContain(`simulates 200 commands per second in place of ${stated}`);
  });

  it.each(['--load 200', '--load 1500 --system etcd'])('is not claimed with %s', async (flags) => {
    useSmallSamples();
    const { code, out, err } = await said(flags);
    expect([code, out + err]).toEqual([0, expect.not.stringContaining('in place of')]);
  });
});
