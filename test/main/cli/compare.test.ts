import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { RECORDS_HEADER } from '../../../src/lab/runs/trialsCsv';
import { importRun } from '../../../src/lab/runs/importRun';
import { trialWith } from '../../lab/trial/trials';
import { raftLab } from './raftLab';
import { formatTrials } from '../../lab/runs/recordsCsv';

it('says which run each sentence is about, even of runs that have the same name', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-compare-'));
  try {
    const runIds: string[] = [];
    for (const downtimeMs of [200, 300, 400]) {
      const trials = Array.from({ length: 40 }, (_, trial) =>
        trialWith({ trial, downtimeMs: downtimeMs + trial }),
      );
      const text = RECORDS_HEADER + formatTrials(trials);
      runIds.push(await importRun(folder, { fileName: 'trials.csv', text }, { version: '0.1.0' }));
    }
    const names = [runIds[0]!, runIds[1]!, join(folder, runIds[2]!)];
    const { out } = await raftLab('compare', ...names, '--runs', folder, '--baseline', runIds[1]!);
    expect(out).toMatch(/ {2}A against B\n {4}The median is 100 ms shorter .*\n/);
    expect(out).toMatch(
      /split-vote rates cannot be told apart .*\(95% −[\d.]+ to \+[\d.]+ percentage points\)/,
    );
    expect(out).toMatch(/ {2}C against B\n {4}The median is 100 ms longer .*\n/);
  } finally {
    await rm(folder, { recursive: true });
  }
});

it('without two runs says what it takes, in its own words', async () => {
  for (const line of ['compare', 'compare one']) {
    expect((await raftLab(line)).err).toBe('A comparison needs two runs or more, by folder or id.\n');
  }
});
