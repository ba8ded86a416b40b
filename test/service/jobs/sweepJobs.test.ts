import { beforeEach, describe, expect, it } from 'vitest';
import { JobQueue } from '../../../src/service/jobs/jobQueue';
import { SweepJobs } from '../../../src/service/jobs/sweepJobs';
import type { Engine } from '../../../src/shared/experiment/experiment';
import { FakeSweepStorage, sweepOf } from '../fakeSweepStorage';

let told: string[];
let storage: FakeSweepStorage;
let jobs: JobQueue;
let sweeps: SweepJobs;
beforeEach(() => {
  told = [];
  storage = new FakeSweepStorage();
  jobs = new JobQueue(
    () => {
      told.push('room');
      return Promise.resolve(() => {
        told.push('room back');
        return Promise.resolve();
      });
    },
    () => () => undefined,
  );
  sweeps = new SweepJobs(jobs, storage, {
    onBegin: (begun) => told.push(`cells ${begun.join(' ')}`),
    onChange: () => undefined,
    onFastMode: (isRunning) => told.push(`fast ${isRunning}`),
    onCluster: () => undefined,
    onProblem: (problem) => told.push(problem),
  });
});

const start = async (...engines: readonly Engine[]): Promise<void> => {
  for (const engine of engines) await sweeps.calls.startSweep(sweepOf(engine));
};
/** Awaits that so many have begun: these. */
const begun = async (...sweepIds: readonly string[]): Promise<void> => {
  while (storage.begun.length < sweepIds.length) await storage.another;
  expect(storage.begun).toEqual(sweepIds);
};

describe('a sweep', () => {
  it('makes room for real processes, tells the cells there are, and gives the room back at the end', async () => {
    expect(await sweeps.calls.startSweep(sweepOf('processes'))).toEqual({ sweepId: 's1' });
    expect(told).toEqual(['room', 'cells 0']);
    await sweeps.calls.stopSweep();
    expect(told.at(-1)).toBe('room back');
  });

  it('in fast mode slows the frames of windows until it ends', async () => {
    const sweep = sweepOf('processes');
    await sweeps.calls.startSweep({ ...sweep, base: { ...sweep.base, fast: true } });
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['room', 'cells 0', 'fast true', 'fast false', 'room back']);
  });

  it('is locked while it runs, but not while it waits or after it failed', async () => {
    await start('simulation', 'simulation');
    expect([...storage.locked]).toEqual(['s1']);
    storage.fail(new Error('no queue'));
    await begun('s1', 's2');
    expect([...storage.locked]).toEqual(['s2']);
  });

  it('needs no room for real processes on other machines', async () => {
    storage.isElsewhere = true;
    await start('processes');
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['cells 0']);
  });

  it('needs no room for virtual time', async () => {
    await start('simulation');
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['cells 0']);
  });

  it('lets no measurement start beside one', async () => {
    expect(() => {
      jobs.requireIdle('measure');
    }).not.toThrow();
    await start('simulation');
    expect(() => {
      jobs.requireIdle('measure');
    }).toThrow('A sweep is running. To measure, stop it or wait for it to finish.');
  });

  it('keeps clusters away from real processes only', async () => {
    const startCluster = (): void => {
      jobs.requireCluster('start a cluster');
    };
    await start('simulation');
    expect(startCluster).not.toThrow();
    await sweeps.calls.stopSweep();
    const started = sweeps.calls.startSweep(sweepOf('processes'));
    expect(startCluster).toThrow('To start a cluster');
    await started;
    expect(startCluster).toThrow('To start a cluster');
  });

  it('deletes none that runs', async () => {
    await start('simulation');
    await expect(sweeps.calls.deleteSweep('s1')).rejects.toThrow('stop it first');
    await expect(sweeps.calls.deleteSweep('s2')).resolves.toEqual({ undoToken: 's2~1' });
    await sweeps.calls.stopSweep();
    await expect(sweeps.calls.deleteSweep('s1')).resolves.toEqual({ undoToken: 's1~1' });
  });

  it('counts one that is about to run as running: it is not deleted, nor lined up again', async () => {
    await start('simulation');
    await sweeps.calls.stopSweep();
    const resumed = sweeps.calls.resumeSweep('s1');
    await expect(sweeps.calls.deleteSweep('s1')).rejects.toThrow('stop it first');
    await expect(sweeps.calls.resumeSweep('s1')).rejects.toThrow('running');
    await resumed;
    expect(jobs.queue).toEqual([]);
    await sweeps.calls.stopSweep();
  });

  it('has the sweep that runs as it stands, and others from disk', async () => {
    await expect(sweeps.calls.loadSweep('s1')).rejects.toThrow('There is no sweep s1.');
    await start('simulation');
    storage.sweeps.clear();
    expect((await sweeps.calls.loadSweep('s1')).cellsDone).toBe(1);
    await expect(sweeps.calls.loadSweep('s2')).rejects.toThrow('There is no sweep s2.');
  });
});

describe('what is started while a sweep runs', () => {
  it('waits for its turn, and each begins by itself when the one before is over', async () => {
    await start('simulation', 'simulation', 'simulation');
    expect(storage.begun).toEqual(['s1']);
    expect(jobs.queue).toEqual(['s2', 's3']);
    storage.end();
    await begun('s1', 's2');
    expect(jobs.queue).toEqual(['s3']);
    storage.end();
    await begun('s1', 's2', 's3');
    expect(jobs.queue).toEqual([]);
  });

  it('begins also after one that was stopped, or that failed, which is told', async () => {
    await start('simulation', 'simulation', 'simulation');
    await sweeps.calls.stopSweep();
    await begun('s1', 's2');
    storage.fail(new Error('The disk is full.'));
    await begun('s1', 's2', 's3');
    expect(told).toContain('The sweep “simulation” failed: The disk is full.');
  });

  it('can be taken out, and moved to the front', async () => {
    await start('simulation', 'simulation', 'simulation', 'simulation');
    await sweeps.calls.queueSweepFirst('s4');
    expect(jobs.queue).toEqual(['s4', 's2', 's3']);
    await sweeps.calls.unqueueSweep('s2');
    await sweeps.calls.deleteSweep('s3');
    expect(jobs.queue).toEqual(['s4']);
    await sweeps.calls.queueSweepFirst('s2');
    expect(jobs.queue).toEqual(['s4']);
    expect([...storage.sweeps.keys()]).toEqual(['s1', 's2', 's4']);
  });

  it('may be an earlier one that is gone on with; one that there is not is refused at once', async () => {
    await start('simulation');
    await sweeps.calls.stopSweep();
    await start('simulation');
    await sweeps.calls.resumeSweep('s1');
    await sweeps.calls.resumeSweep('s1');
    await expect(sweeps.calls.resumeSweep('s7')).rejects.toThrow('There is no sweep s7.');
    await expect(sweeps.calls.resumeSweep('s2')).rejects.toThrow('This sweep is running.');
    expect(jobs.queue).toEqual(['s1']);
    storage.end();
    await begun('s1', 's2', 's1');
  });

  it('is passed over where it is gone by then, which is told', async () => {
    await start('simulation', 'simulation', 'simulation');
    storage.sweeps.delete('s2');
    storage.end();
    await begun('s1', 's3');
    expect(told).toContain('A queued sweep failed to start: There is no sweep s2.');
  });

  it('shares the room of the one before where both need it, and leaves it where only that did', async () => {
    await start('processes', 'processes', 'simulation');
    storage.end();
    await begun('s1', 's2');
    expect(told).toEqual(['room', 'cells 0', 'cells 0']);
    storage.end();
    await begun('s1', 's2', 's3');
    expect(told.slice(3)).toEqual(['room back', 'cells 0']);
  });

  it('does not begin in a lab that closes', async () => {
    await start('simulation', 'simulation');
    await jobs.close();
    expect(storage.begun).toEqual(['s1']);
    expect(jobs.queue).toEqual([]);
  });
});

describe('what is started while something is measured', () => {
  it('waits until that is over', async () => {
    let end: () => void = () => undefined;
    await jobs.start('measurement', () =>
      Promise.resolve({ needs: 'cluster', run: () => new Promise<void>((resolve) => (end = resolve)) }),
    );
    await start('simulation', 'simulation');
    expect(jobs.queue).toEqual(['s1', 's2']);
    end();
    await begun('s1');
    expect(jobs.queue).toEqual(['s2']);
  });
});
