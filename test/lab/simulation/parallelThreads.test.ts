import { describe, expect, it } from 'vitest';
import { simulateInParallel, type InParallelOptions } from '../../../src/lab/simulation/parallelThreads';
import { simulateTrials, type Simulation } from '../../../src/lab/simulation/simulateTrials';
import { SimulatorPool } from '../../../src/lab/simulation/simulatorPool';
import type { FinishedTrial } from '../../../src/lab/trial/finishedTrial';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';

function simulationOf(trials: number, cluster: Partial<ClusterSettings> = {}): Simulation {
  return {
    experiment: experimentSchema.parse({
      engine: 'simulation',
      trials,
      cluster: { ...DEFAULT_SETTINGS, ...cluster },
    }),
  };
}

/** As if on threads, all on this one: how the work is split does not depend on who does it. */
function simulate(simulation: Simulation, options: Partial<InParallelOptions>): Promise<void> {
  return simulateInParallel(simulation, {
    threads: 1,
    signal: new AbortController().signal,
    take: () => undefined,
    simulators: new SimulatorPool(null),
    ...options,
  });
}

describe('a simulation split across threads', () => {
  it.each([
    [1, 1],
    [1, 16],
    [7, 3],
    [1234, 1],
    [1234, 5],
  ])(
    'of %i trials on %i threads delivers every trial in order, one part at a time',
    async (trials, threads) => {
      const simulation = simulationOf(trials);
      const all: FinishedTrial[] = [];
      let taking = 0;
      const take = async (finished: readonly FinishedTrial[]): Promise<void> => {
        expect((taking += 1)).toBe(1);
        await Promise.resolve();
        all.push(...finished);
        taking -= 1;
      };
      await simulate(simulation, { threads, take });
      expect(all).toEqual([...simulateTrials(simulation)]);
    },
  );

  it('is unaffected by earlier simulations on the same thread', async () => {
    const withSamples = (longestMs: number) =>
      simulationOf(20, { latency: { kind: 'empirical', samplesMs: [1, 2, longestMs] } });
    for (const simulation of [withSamples(3), withSamples(30), { ...withSamples(30), runId: 'other' }]) {
      const all: FinishedTrial[] = [];
      await simulate(simulation, { take: (finished) => void all.push(...finished) });
      expect(all).toEqual([...simulateTrials(simulation)]);
    }
  });

  it('ends on abort without an error, and delivers nothing afterwards', async () => {
    const stop = new AbortController();
    const taken: number[] = [];
    await simulate(simulationOf(10_000), {
      threads: 2,
      signal: stop.signal,
      take: (finished) => {
        taken.push(...finished.map(({ trial }) => trial.trial));
        stop.abort();
      },
    });
    expect(taken).toEqual(Array.from({ length: 500 }, (_, trial) => trial));
  });

  it('fails with the reason if a trial cannot be simulated', async () => {
    await expect(simulate(simulationOf(50, { heartbeatMs: 5000 }), { threads: 2 })).rejects.toThrow(
      /^No leader lasts until the scheduled crash/,
    );
  });

  it('fails when its consumer throws, and delivers nothing more', async () => {
    let calls = 0;
    const full = simulate(simulationOf(10_000), {
      threads: 2,
      take: () => {
        calls += 1;
        throw new Error('the disk is full');
      },
    });
    await expect(full).rejects.toThrow('the disk is full');
    expect(calls).toBe(1);
  });
});
