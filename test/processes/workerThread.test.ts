import { setImmediate as nextTurn } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { PredictCalls } from '../../src/lab/predict/predict';
import { computePrediction } from '../../src/lab/predict/computePrediction';
import { PendingPredictions } from '../../src/lab/predict/pendingPredictions';
import { simulateInParallel } from '../../src/lab/simulation/parallelThreads';
import { simulateTrials, type Simulation } from '../../src/lab/simulation/simulateTrials';
import { SimulatorPool, simulatorThread } from '../../src/lab/simulation/simulatorPool';
import type { FinishedTrial } from '../../src/lab/trial/finishedTrial';
import { WorkerThread } from '../../src/lab/threads/workerThread';
import { experimentSchema } from '../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { describeCluster } from '../../src/shared/predict/description';
import { WORKER_ENTRY } from './support';

/** A budget that no simulation here uses up. */
const UNHURRIED_MS = 60_000;
const request = { cluster: describeCluster(DEFAULT_SETTINGS), elections: 200, seed: 3 };
let thread: WorkerThread<PredictCalls> | null = null;
afterEach(async () => {
  await thread?.close();
});

describe('predictions in a thread', () => {
  it.each([
    { nodes: 25, electionTimeoutMaxMs: 200, latency: { kind: 'fixed', ms: 15 } },
    { heartbeatMs: 60_000, clientLoadPerSecond: 20_000 },
  ])('with %j can be cancelled, and the thread then answers the next', async (change) => {
    const used = (thread = new WorkerThread<PredictCalls>(WORKER_ENTRY));
    const pending = new PendingPredictions();
    const ask = (asked) =>
      pending.run((flag) =>
        used.ask((calls) => calls.calculate('computePrediction', [asked, null, Infinity], flag)),
      );
    const endless = ask({
      cluster: describeCluster({ ...DEFAULT_SETTINGS, ...change }),
      elections: 100_000,
      seed: 1,
    });
    pending.cancel();
    const next = ask(request);
    await expect(endless).rejects.toMatchObject({ code: 'cancelled' });
    expect((await next).simulated?.downtimesMs).toHaveLength(200);
  });

  it('equal those computed without a thread', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    const there = await thread.ask((calls) =>
      calls.calculate('computePrediction', [request, null, UNHURRIED_MS]),
    );
    const here = computePrediction(request, null, UNHURRIED_MS);
    expect(there.simulated?.downtimesMs).toHaveLength(200);
    expect(there.simulated?.downtimesMs).toEqual(here.simulated?.downtimesMs);
    expect(there.theory).toEqual(here.theory);
  });

  it('do not block the event loop', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    // The first question also starts the thread.
    await thread.ask((calls) => calls.calculate('computePrediction', [request, null]));
    let answered = false;
    const prediction = thread
      .ask((calls) =>
        calls.calculate('computePrediction', [{ ...request, elections: 1_000_000 }, null, UNHURRIED_MS]),
      )
      .finally(() => (answered = true));
    const ended = expect(prediction).rejects.toThrow(/the thread was terminated/);
    // Of a loop that is not free, the first turn comes after the answer.
    for (let turn = 0; turn < 100; turn++) await nextTurn();
    expect(answered).toBe(false);
    await thread.close();
    await ended;
  });

  it('fail when the thread exits, and later ones use a new thread', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    const interrupted = thread.ask((calls) =>
      calls.calculate('computePrediction', [{ ...request, elections: 1_000_000 }, null, UNHURRIED_MS]),
    );
    const failed = expect(interrupted).rejects.toThrow(/the thread was terminated/);
    await thread.close();
    await failed;
    expect(
      (await thread.ask((calls) => calls.calculate('computePrediction', [request, null, UNHURRIED_MS])))
        .simulated?.summary.trials,
    ).toBe(200);
  });

  it('fail with the reason when the thread cannot start', async () => {
    thread = new WorkerThread<PredictCalls>('/nowhere/worker.js');
    await expect(
      thread.ask((calls) => calls.calculate('computePrediction', [request, null])),
    ).rejects.toThrow(/nowhere/);
  });
});

describe('a thread that is being closed', () => {
  it('keeps the process alive even if its last call finishes during the close', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    await thread.ask((calls) => calls.calculate('computePrediction', [request, null]));
    const unref = vi.spyOn(Worker.prototype, 'unref');
    onTestFinished(() => {
      unref.mockRestore();
    });
    await thread.ask(() => Promise.resolve());
    expect(unref).toHaveBeenCalledTimes(1);

    const answered = thread.ask(() => Promise.resolve());
    await Promise.all([thread.close(), answered]);
    expect(unref).toHaveBeenCalledTimes(1);
  });

  it('passes a new call to a new thread, which the next close terminates', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    await thread.ask((calls) => calls.calculate('computePrediction', [request, null]));
    const closed = thread.close();
    const answer = thread.ask((calls) => calls.calculate('computePrediction', [request, null, UNHURRIED_MS]));
    expect((await answer).simulated?.summary.trials).toBe(200);
    await closed;
    const terminate = vi.spyOn(Worker.prototype, 'terminate');
    onTestFinished(() => {
      terminate.mockRestore();
    });
    await thread.close();
    expect(terminate).toHaveBeenCalledTimes(1);
  });

  it('has ended when a second close resolves', async () => {
    thread = new WorkerThread<PredictCalls>(WORKER_ENTRY);
    const calls = await thread.ask((open) => Promise.resolve({ open }));
    void thread.close();
    await thread.close();
    expect(calls.open.$closed).toBe(true);
  });
});

describe('simulation on several threads', () => {
  let simulators = new SimulatorPool(null);
  afterEach(() => simulators.close());

  const simulation = (cluster: Partial<ClusterSettings> = {}, seed = 5): Simulation => ({
    experiment: experimentSchema.parse({
      engine: 'simulation',
      trials: 1200,
      seed,
      cluster: { ...DEFAULT_SETTINGS, latency: { kind: 'uniform', minMs: 5, maxMs: 15 }, ...cluster },
    }),
  });
  const alone = (wanted: Simulation): string => JSON.stringify([...simulateTrials(wanted)]);

  async function onThreads(threads: number, wanted: Simulation): Promise<string> {
    const all: FinishedTrial[] = [];
    const { signal } = new AbortController();
    const take = (finished: readonly FinishedTrial[]): void => void all.push(...finished);
    await simulateInParallel(wanted, { threads, signal, take, simulators });
    return JSON.stringify(all);
  }

  it('gives byte-identical trials in the same order for any number of threads', async () => {
    simulators = new SimulatorPool(WORKER_ENTRY);
    const expected = alone(simulation());
    expect(await onThreads(1, simulation())).toBe(expected);
    expect(await onThreads(3, simulation())).toBe(expected);
  });

  it('keeps two concurrent simulations separate', async () => {
    simulators = new SimulatorPool(WORKER_ENTRY);
    const both = [simulation(), simulation({ loss: 0.05 }, 6)];
    const results = await Promise.all(both.map((one) => onThreads(2, one)));
    expect(results).toEqual(both.map(alone));
  });

  it('continues on new threads after an abort terminates the busy ones', async () => {
    simulators = new SimulatorPool(WORKER_ENTRY);
    const stop = new AbortController();
    const { experiment } = simulation();
    // Of these trials, no part would be done before the test is given up.
    const endless = { experiment: { ...experiment, trials: 16, kind: 'steady' as const, observeMs: 1e9 } };
    const ended = simulateInParallel(endless, {
      threads: 2,
      signal: stop.signal,
      take: () => expect.unreachable(),
      simulators,
    });
    await nextTurn();
    stop.abort();
    await ended;
    expect(await onThreads(2, simulation())).toBe(alone(simulation()));
  });

  it('reports the same error message as a simulation without threads', async () => {
    const simulator = simulatorThread(WORKER_ENTRY);
    const { refused } = await simulator.simulatePacked(simulation({ heartbeatMs: 5000 }), 0, 1);
    expect(refused).toEqual({
      code: 'bad-argument',
      message: expect.stringMatching(/^No leader lasts until the scheduled crash/) as string,
    });
    await simulator.close();
  });
});
