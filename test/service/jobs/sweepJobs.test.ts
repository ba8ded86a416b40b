import { beforeEach, describe, expect, it } from 'vitest';
import { JobQueue } from '../../../src/service/jobs/jobQueue';
import { SweepJobs } from '../../../src/service/jobs/sweepJobs';
import type { Engine } from '../../../src/shared/experiment/fields';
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
    onHeldFile: (warning) => told.push(`alert: ${warning}`),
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
  it('on real processes reserves the machine, reports its cells, and releases it at the end', async () => {
    expect(await sweeps.calls.startSweep(sweepOf('processes'))).toEqual({ sweepId: 's1' });
    expect(told).toEqual(['room', 'cells 0']);
    await sweeps.calls.stopSweep();
    expect(told.at(-1)).toBe('room back');
  });

  it('in fast mode lowers the windows’ frame rate until it ends', async () => {
    const sweep = sweepOf('processes');
    await sweeps.calls.startSweep({ ...sweep, base: { ...sweep.base, fast: true } });
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['room', 'cells 0', 'fast true', 'fast false', 'room back']);
  });

  it('alerts the user to a file that another program holds', async () => {
    await start('simulation');
    await storage.held.update('cells.csv', () =>
      Promise.reject(Object.assign(new Error(), { code: 'EBUSY' })),
    );
    expect(told.at(-1)).toMatch(/^alert: cells\.csv is open in another program/);
  });

  it('is locked while it runs, but not while it waits or after it failed', async () => {
    await start('simulation', 'simulation');
    expect([...storage.locked]).toEqual(['s1']);
    storage.fail(new Error('no queue'));
    await begun('s1', 's2');
    expect([...storage.locked]).toEqual(['s2']);
  });

  it('on remote machines does not reserve the local machine', async () => {
    storage.isElsewhere = true;
    await start('processes');
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['cells 0']);
  });

  it('in virtual time does not reserve the machine', async () => {
    await start('simulation');
    await sweeps.calls.stopSweep();
    expect(told).toEqual(['cells 0']);
  });

  it('blocks measurements while it runs', async () => {
    expect(() => {
      jobs.requireIdle('measure');
    }).not.toThrow();
    await start('simulation');
    expect(() => {
      jobs.requireIdle('measure');
    }).toThrow('A sweep is running. To measure, stop it or wait for it to finish.');
  });

  it('blocks starting a cluster only if it uses real processes', async () => {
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

  it('cannot be deleted while it runs', async () => {
    await start('simulation');
    await expect(sweeps.calls.deleteSweep('s1')).rejects.toThrow('stop it first');
    await expect(sweeps.calls.deleteSweep('s2')).resolves.toEqual({ undoToken: 's2~1' });
    await sweeps.calls.stopSweep();
    await expect(sweeps.calls.deleteSweep('s1')).resolves.toEqual({ undoToken: 's1~1' });
  });

  it('that is about to run cannot be deleted or queued again', async () => {
    await start('simulation');
    await sweeps.calls.stopSweep();
    const resumed = sweeps.calls.resumeSweep('s1');
    await expect(sweeps.calls.deleteSweep('s1')).rejects.toThrow('stop it first');
    await expect(sweeps.calls.resumeSweep('s1')).rejects.toThrow('running');
    await resumed;
    expect(jobs.queue).toEqual([]);
    await sweeps.calls.stopSweep();
  });

  it('is read from memory while it runs, and from disk otherwise', async () => {
    await expect(sweeps.calls.loadSweep('s1')).rejects.toThrow('There is no sweep s1.');
    await start('simulation');
    storage.sweeps.clear();
    expect((await sweeps.calls.loadSweep('s1')).cellsDone).toBe(1);
    await expect(sweeps.calls.loadSweep('s2')).rejects.toThrow('There is no sweep s2.');
  });
});

describe('a sweep queued behind another', () => {
  it('waits, and starts automatically when the previous one ends', async () => {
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

  it('starts even after the previous one was stopped or failed, and a failure is reported', async () => {
    await start('simulation', 'simulation', 'simulation');
    await sweeps.calls.stopSweep();
    await begun('s1', 's2');
    storage.fail(new Error('The disk is full.'));
    await begun('s1', 's2', 's3');
    expect(told).toContain('The sweep “simulation” failed: The disk is full.');
  });

  it('can be removed from the queue, or moved to the front', async () => {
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

  it('can resume an earlier sweep, and is refused immediately if that does not exist', async () => {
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

  it('is skipped, with a message, if it no longer exists when its turn comes', async () => {
    await start('simulation', 'simulation', 'simulation');
    storage.sweeps.delete('s2');
    storage.end();
    await begun('s1', 's3');
    expect(told).toContain('A queued sweep failed to start: There is no sweep s2.');
  });

  it('keeps the machine reserved if both need it, and releases it otherwise', async () => {
    await start('processes', 'processes', 'simulation');
    storage.end();
    await begun('s1', 's2');
    expect(told).toEqual(['room', 'cells 0', 'cells 0']);
    storage.end();
    await begun('s1', 's2', 's3');
    expect(told.slice(3)).toEqual(['room back', 'cells 0']);
  });

  it('does not start while the lab is closing', async () => {
    await start('simulation', 'simulation');
    await jobs.close();
    expect(storage.begun).toEqual(['s1']);
    expect(jobs.queue).toEqual([]);
  });
});

describe('a sweep started during a measurement', () => {
  it('waits until the measurement ends', async () => {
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
