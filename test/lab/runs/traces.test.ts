import { appendFile, mkdir, readdir, readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { HeldFiles } from '../../../src/lab/runs/heldFiles';
import { cutTraces, loadTrace, TraceRecorder } from '../../../src/lab/runs/traces';
import { threeServers } from '../../renderer/timeline/trace';
import { eventually } from '../../eventually';
import { needs } from '../../needs';
import { folderForTest } from '../../folders';

let runs: string;
beforeEach(async () => {
  runs = folderForTest();
  await mkdir(join(runs, 'run-1'));
});

async function openFilesIn(folder: string): Promise<string[]> {
  const numbers = await readdir('/proc/self/fd');
  const paths = await Promise.all(numbers.map((fd) => readlink(`/proc/self/fd/${fd}`).catch(() => '')));
  return paths.filter((path) => path.startsWith(folder));
}

const trace = (trial: number) => {
  const one = threeServers();
  return { ...one, record: { ...one.record, trial } };
};

describe('the traces of a run', () => {
  it('are read back as written, one trial at a time', async () => {
    const recorder = await TraceRecorder.open(join(runs, 'run-1'), new HeldFiles());
    for (const trial of [3, 1, 13]) await recorder.append(trace(trial));
    await recorder.close();
    expect(await loadTrace(runs, 'run-1', 1)).toEqual(trace(1));
    expect(await loadTrace(runs, 'run-1', 13)).toEqual(trace(13));
  });

  it('leave no file open after a trace is read', needs('Linux'), async () => {
    const recorder = await TraceRecorder.open(join(runs, 'run-1'), new HeldFiles());
    for (const trial of [1, 2]) await recorder.append(trace(trial));
    await loadTrace(runs, 'run-1', 1);
    await eventually(async () => {
      expect(await openFilesIn(runs)).toEqual([]);
    });
  });

  it('are written up to the size limit, even across reopening', async () => {
    const folder = join(runs, 'cell-0002');
    const first = await TraceRecorder.open(folder, new HeldFiles(), 1);
    await first.append(trace(0));
    expect(first.hasRoom).toBe(false);
    const second = await TraceRecorder.open(folder, new HeldFiles(), 1);
    expect(second.hasRoom).toBe(false);
    await second.append(trace(1));
    expect(await loadTrace(runs, 'cell-0002', 0)).toEqual(trace(0));
    await expect(loadTrace(runs, 'cell-0002', 1)).rejects.toThrow('No timeline was saved');
  });

  it('lose later trials and a partial line when the run is resumed', async () => {
    const folder = join(runs, 'run-1');
    await cutTraces(folder, 3);
    const before = await TraceRecorder.open(folder, new HeldFiles());
    for (const trial of [1, 3, 2, 13]) await before.append(trace(trial));
    await appendFile(join(folder, 'traces.jsonl'), '{"trial":0,"fa');
    await cutTraces(folder, 3);
    const after = await TraceRecorder.open(folder, new HeldFiles());
    await after.append({ ...trace(3), nodes: 7 });
    for (const trial of [1, 2]) expect(await loadTrace(runs, 'run-1', trial)).toEqual(trace(trial));
    expect(await loadTrace(runs, 'run-1', 3)).toMatchObject({ nodes: 7 });
    for (const trial of [0, 13]) await expect(loadTrace(runs, 'run-1', trial)).rejects.toThrow('No timeline');
  });

  it('report an error for a trial whose trace was not saved', async () => {
    const notKept = 'No timeline was saved for trial 2';
    await expect(loadTrace(runs, 'run-1', 2)).rejects.toThrow(notKept);
    await (await TraceRecorder.open(join(runs, 'run-1'), new HeldFiles())).close();
    await expect(loadTrace(runs, 'run-1', 2)).rejects.toThrow(notKept);
    await expect(loadTrace(runs, '../run-1', 2)).rejects.toThrow('There is no run');
  });

  it('are refused when the file is damaged', async () => {
    await appendFile(join(runs, 'run-1', 'traces.jsonl'), '{"trial":4,"facts":[]}\n{"trial":5,\n');
    await expect(loadTrace(runs, 'run-1', 4)).rejects.toThrow('damaged');
    await expect(loadTrace(runs, 'run-1', 5)).rejects.toThrow('damaged');
  });
});

it.each(['gone', 'gone/cells/cell-0001'])(
  'a trace does not create the vanished folder %s again',
  async (path) => {
    const recorder = await TraceRecorder.open(join(runs, path), new HeldFiles());
    await expect(recorder.append(trace(0))).rejects.toMatchObject({ code: 'io' });
    expect(await readdir(runs)).toEqual(['run-1']);
  },
);
