import { readdir } from 'node:fs/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { TraceRecorder } from '../../src/lab/runs/traces';
import { labBackend } from '../../src/main/backend';
import { LabError } from '../../src/shared/basics/errors';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { folderForTest } from '../folders';

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

const backend = () =>
  labBackend({
    host: 'browser',
    runsFolder,
    spawner: {
      fork: () => {
        throw new Error('Nothing is forked here.');
      },
    },
  });

describe('a run on the live cluster', () => {
  it('is refused and leaves nothing behind where its timelines cannot be kept', async () => {
    vi.spyOn(TraceRecorder, 'open').mockRejectedValue(new LabError('io', 'Cannot write there.'));
    await expect(backend().openRun(experimentSchema.parse({}))).rejects.toThrow('Cannot write there.');
    expect(await readdir(runsFolder)).toEqual([]);
  });
});
