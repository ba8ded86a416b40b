import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runInfo } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { sweepInfo } from '../../../src/lab/sweep/library';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { folderForTest } from '../../folders';
import { raftLab } from './raftLab';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
  vi.stubEnv('RAFT_LAB_RUNS', folder);
});
afterEach(() => {
  vi.unstubAllEnvs();
});

const SWEEP = sweepSchema.parse({
  base: { engine: 'simulation' },
  axes: [{ parameter: 'latency', values: '5,10' }],
  stop: { trials: 1 },
});

describe('raft-lab label', () => {
  it('names, tags, annotates and pins a run, named by its folder', async () => {
    const recorder = await RunRecorder.create(folder, experimentSchema.parse({}), { version: '1.2.3' });
    await recorder.close();
    const first = await raftLab('label --name Narrow --pin', recorder.folder, '--tags', 'LAN, quiet');
    const second = await raftLab('label --unpin', recorder.folder, '--note', 'Second try.');
    expect([first.code, second.code]).toEqual([0, 0]);
    expect(await runInfo(folder, recorder.runId)).toMatchObject({
      name: 'Narrow',
      tags: ['lan', 'quiet'],
      note: 'Second try.',
      pinned: false,
    });
  });

  it('labels a sweep by its id, and the list finds it by its labels', async () => {
    const { sweepId } = await SweepLog.create(join(folder, 'sweeps'), SWEEP, '1.2.3');
    await raftLab(`label ${sweepId} --name Wide --tags wan --pin`);
    expect(await sweepInfo(join(folder, 'sweeps'), sweepId)).toMatchObject({ name: 'Wide', pinned: true });
    await raftLab(`label ${sweepId} --tags`, '');
    const { out } = await raftLab('sweeps wide latency');
    expect(out).toContain('Wide  pinned');
    expect(out).toContain('Latency (2) · simulation · 0 trials · 0 of 2 cells done');
    expect((await raftLab('sweeps wan')).out).toBe('');
  });

  it('keeps names and tags as typed: 1.10 and 007 are not parsed as numbers', async () => {
    const { sweepId } = await SweepLog.create(join(folder, 'sweeps'), SWEEP, '1.2.3');
    await raftLab(`label ${sweepId} --name 1.10 --tags 007`);
    expect(await sweepInfo(join(folder, 'sweeps'), sweepId)).toMatchObject({ name: '1.10', tags: ['007'] });
  });

  it.each([
    [[], /Specify what to change/],
    [['--pin', '--unpin'], /--pin and --unpin cannot be used together/],
    [['--name', ' '], /a name must not be empty/],
    [['--tags', 'x'.repeat(25)], /a tag must have at most 24/],
  ])('reports what is wrong with %j, and changes nothing', async (flags, words) => {
    const { folder: sweep } = await SweepLog.create(join(folder, 'sweeps'), SWEEP, '1.2.3');
    expect((await raftLab('label', sweep, ...flags)).err).toMatch(words);
    expect((await sweepInfo(join(folder, 'sweeps'), basename(sweep))).name).toBe('sweep');
  });
});
