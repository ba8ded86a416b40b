import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { trialRecord } from '../../service/trialRecord';
import { raftLab } from './raftLab';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'raft-lab-report-'));
});
afterEach(async () => {
  await rm(folder, { recursive: true });
});

async function recorded(name: string): Promise<string> {
  const recorder = await RunRecorder.create(folder, experimentSchema.parse({ name, trials: 1 }), {
    version: '1.2.3',
  });
  const builder = new SummaryBuilder();
  builder.add(trialRecord(0));
  await recorder.append(trialRecord(0), []);
  await recorder.finish(builder.digest(recorder.folder));
  return recorder.folder;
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
