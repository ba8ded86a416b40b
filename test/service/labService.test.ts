import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { USUAL_GOALS } from '../../src/shared/predict/goals';
import { LabService } from '../../src/service/labService';
import { nextTraceEvery } from '../../src/service/cluster/liveCluster';
import { serverIds } from '../../src/shared/basics/ids';
import type { NodeSnapshot } from '../../src/shared/cluster/clusterSnapshot';
import { durabilityOf } from '../../src/shared/experiment/chargedWrites';
import { DEFAULT_CONDITIONS } from '../../src/shared/experiment/conditions';
import type { LabFrame } from '../../src/shared/contract/contract';
import type { MeasurementProgress } from '../../src/shared/contract/measurement';
import type { Connection } from '../../src/service/windows/rpc';
import { summarise } from '../../src/lab/trial/summary';
import { sweepSchema } from '../../src/shared/sweep/sweep';
import { DEFAULT_SETTINGS, FIRST_SETTINGS } from '../../src/shared/cluster/settings';
import { FakeBackend, type FakeCluster } from './fakeCluster';
import { FakeSweepStorage, sweepOf } from './fakeSweepStorage';
import { trialRecord } from './trialRecord';

let backend: FakeBackend;
let lab: LabService<FakeCluster>;

beforeEach(() => {
  vi.useFakeTimers();
  backend = new FakeBackend();
  lab = new LabService(backend, backend.tools);
});

afterEach(async () => {
  await lab.close();
  vi.useRealTimers();
});

/** Connects a window that acknowledges at once; frames are gathered. */
function open(): Connection & { readonly frames: LabFrame[] } {
  const frames: LabFrame[] = [];
  const connection = lab.connect({
    frame: async (frame) => {
      frames.push(frame);
      return Promise.resolve();
    },
  });
  return { ...connection, frames };
}

async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
}

const REQUEST = { trials: 3, crash: 'kill', seed: 1 } as const;

function progress(done: number): MeasurementProgress {
  return {
    runId: 'run-1',
    state: 'running',
    experiment: backend.task!.experiment,
    done,
    total: 3,
    elapsedMs: done,
    remainingMs: 1,
    summary: summarise([], null),
    newTrials: [trialRecord(done)],
    problem: null,
  };
}

describe('a window that connects first', () => {
  it('finds five live nodes with enough delay for split votes to be seen', async () => {
    const { frames } = open();
    await pass(100);
    expect(backend.clusters.map(({ settings }) => settings)).toEqual([FIRST_SETTINGS]);
    expect(FIRST_SETTINGS).toMatchObject({ nodes: 5, latency: { kind: 'fixed', ms: 15 } });
    expect(frames.at(-1)!.cluster!.leader).toBe(1);
  });

  it('is told that a cluster is starting until it runs or fails, also on a restart', async () => {
    const hold = () => (backend.starting = new Promise((resolve) => setTimeout(resolve, 200)));
    const states = () => [
      ...new Set(
        frames
          .splice(0)
          .map(({ cluster, isStarting }) => (isStarting ? 'starting' : cluster ? 'running' : 'none')),
      ),
    ];
    void hold();
    const { frames } = open();
    await pass(100);
    await expect(lab.act({ type: 'heal' })).rejects.toThrow('The cluster is starting');
    await pass(300);
    expect(states()).toEqual(['starting', 'running']);

    void hold();
    backend.failStart = new Error('no ports');
    await Promise.all([expect(lab.startCluster(DEFAULT_SETTINGS)).rejects.toThrow('no ports'), pass(400)]);
    expect(states()).toEqual(['starting', 'none']);
  });

  it('shares the cluster with the next window, and keeps it after a reload', async () => {
    const first = open();
    await pass(100);
    backend.clusters[0]!.happen('A leads');
    first.close();
    const second = open();
    await pass(100);
    expect(backend.clusters).toHaveLength(1);
    expect(second.frames.flatMap(({ events }) => events.map(({ text }) => text))).toEqual(['A leads']);
  });

  it('gets an error message if the cluster fails to start', async () => {
    backend.failStart = new Error('node A: no more processes');
    const { frames } = open();
    await pass(100);
    expect(frames.flatMap(({ events }) => events)).toMatchObject([
      { kind: 'warning', text: 'node A: no more processes' },
    ]);
  });

  it('gets at most 30 frames a second', async () => {
    const { frames } = open();
    await pass(1000);
    expect(frames.length).toBeGreaterThan(25);
    expect(frames.length).toBeLessThanOrEqual(30);
  });
});

describe('the cluster', () => {
  it('is stopped before another one starts, and events stay in order across the two', async () => {
    const { frames } = open();
    await pass(50);
    backend.clusters[0]!.happen('one');
    await lab.startCluster({ ...DEFAULT_SETTINGS, nodes: 3 });
    backend.clusters[1]!.happen('two');
    await pass(50);
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true, false]);
    expect(frames.flatMap(({ events }) => events.map(({ sequence, text }) => [sequence, text]))).toEqual([
      [1, 'one'],
      [2, 'two'],
    ]);
  });

  it('can run another system, and keeps running if the next system’s program is missing', async () => {
    await lab.startCluster({ ...DEFAULT_SETTINGS, system: 'etcd' });
    backend.missing = 'nats';
    await expect(lab.startCluster({ ...DEFAULT_SETTINGS, system: 'nats' })).rejects.toThrow(
      'nats was not found',
    );
    expect(backend.clusters.map(({ system, stopped }) => [system, stopped])).toEqual([['etcd', false]]);
  });

  it('exists only once, however many starts are requested simultaneously', async () => {
    await Promise.all([lab.startCluster(DEFAULT_SETTINGS), lab.startCluster(DEFAULT_SETTINGS)]);
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true, false]);
  });

  it('accepts actions and retunes, which are refused when no cluster is running', async () => {
    await expect(lab.act({ type: 'heal' })).rejects.toThrow('No cluster is running: start one first.');
    await lab.startCluster(DEFAULT_SETTINGS);
    await lab.act({ type: 'heal' });
    await lab.retune({ heartbeatMs: 50 });
    expect(backend.clusters[0]!.acts).toEqual([{ type: 'heal' }]);
    expect(backend.clusters[0]!.retunes).toEqual([{ heartbeatMs: 50 }]);
    await lab.stopCluster();
    await expect(lab.retune({ loss: 0 })).rejects.toThrow('No cluster is running');
  });

  it('supplies its measured latencies to predictions', async () => {
    const request = { settings: DEFAULT_SETTINGS, elections: 0, seed: 1 };
    await lab.predict(request);
    await lab.startCluster(DEFAULT_SETTINGS);
    await lab.predict(request);
    expect(backend.predictedFor).toMatchObject([
      null,
      {
        settings: DEFAULT_SETTINGS,
        measured: { roundTripMs: 30, persistMs: 1, persistSpreadMs: [0.5, 1, 4] },
      },
    ]);
  });
});

describe('message tracing', () => {
  it('runs only while a window is watching', async () => {
    const { close } = open();
    await pass(50);
    expect(backend.clusters[0]!.traceEvery).toBe(1);
    close();
    expect(backend.clusters[0]!.traceEvery).toBe(0);
    open();
    expect(backend.clusters[0]!.traceEvery).toBe(1);
  });

  it('samples when there are more messages than a window can show, and says so', async () => {
    const { frames } = open();
    await pass(50);
    backend.clusters[0]!.send(3000);
    await pass(1100);
    expect(frames.at(-1)!.traceEvery).toBe(2);
    await pass(1100);
    expect(frames.at(-1)!.traceEvery).toBe(1);
  });

  it('continues unsampled for a measurement that needs it, even after the window closes', async () => {
    const { close } = open();
    await pass(50);
    const [cluster] = backend.clusters;
    const claim = cluster!.traces.request(1);
    cluster!.send(3000);
    await pass(1100);
    close();
    expect(cluster!.traceEvery).toBe(1);
    open();
    claim.end();
    expect(cluster!.traceEvery).toBe(1);
  });

  it.each([
    [1, 100, 1],
    [1, 5000, 2],
    [4, 400, 4],
    [4, 800, 8],
    [4, 100, 2],
  ])('at one in %d, with %d messages seen per second, changes to one in %d', (every, seen, next) => {
    expect(nextTraceEvery(every, seen)).toBe(next);
  });
});

/** What the cluster is asked from now on takes until `end`. */
function slowly(cluster: FakeCluster): { end: () => void; fail: (error: Error) => void } {
  let [end, fail]: [() => void, (error: Error) => void] = [() => undefined, () => undefined];
  cluster.effect = new Promise((resolve, reject) => {
    [end, fail] = [resolve, reject];
  });
  return { end, fail };
}

describe('a measurement', () => {
  it('runs on the live cluster with its settings and reports each trial once', async () => {
    const { frames } = open();
    await pass(50);
    expect(await lab.api.measure({ ...REQUEST, name: 'mine' })).toEqual({ runId: 'run-1' });
    expect(backend.task!.experiment).toMatchObject({ name: 'mine', cluster: FIRST_SETTINGS, trials: 3 });
    for (const done of [1, 2, 3]) {
      backend.task!.onProgress(progress(done));
      await pass(40);
    }
    backend.finishRun(summarise([], null));
    await pass(40);
    const told = frames.flatMap(({ measure }) => measure?.newTrials.map(({ trial }) => trial) ?? []);
    expect(told).toEqual([1, 2, 3]);
    expect(frames.at(-1)!.measure).toMatchObject({ state: 'done', done: 3, problem: null });
  });

  it('has the requested kind, and is refused in one sentence if its options conflict', async () => {
    open();
    await pass(50);
    const refused = lab.api.measure({ ...REQUEST, kind: 'steady', outageMs: 100 });
    await expect(refused).rejects.toThrow(/^This cannot be measured\. Outage: steady has no outage/);
    await lab.api.measure({ ...REQUEST, kind: 'steady', observeMs: 5000 });
    expect(backend.task!.experiment).toMatchObject({ kind: 'steady', name: 'steady', observeMs: 5000 });
  });

  it.each([
    [8, { fast: false }, 'fsync'],
    [8, { fast: true }, 'os'],
    [8, { fast: true, flush: true }, 'fsync'],
    [0, { fast: true }, 'os'],
  ])('has the live cluster’s write time of %i ms with %j', async (ms, mode, durability) => {
    open();
    await pass(50);
    const persist = { kind: 'fixed', ms } as const;
    await lab.api.retune({ persist });
    await lab.api.measure({ ...REQUEST, ...mode });
    const { experiment } = backend.task!;
    expect(experiment).toMatchObject({ cluster: { durability: 'fsync' }, environment: { persist } });
    expect(durabilityOf(experiment)).toBe(durability);
  });

  it('records per-node and per-link conditions, and is predicted for the voting nodes', async () => {
    open();
    await pass(50);
    const cluster = backend.clusters[0]!;
    const as = (node: Partial<NodeSnapshot>) =>
      ({ process: 'running', ownRange: null, ownPersist: null, ...node }) as NodeSnapshot;
    const range = { minMs: 50, maxMs: 60 };
    cluster.nodes = [
      ...[1, 2, 4].map((id) => as({ id })),
      as({ id: 3, ownRange: range }),
      as({ id: 5, process: 'crashed' }),
    ];
    await lab.api.retune({ nodeTimeouts: [{ node: 3, range }] });
    const delay = { kind: 'fixed', ms: 40 } as const;
    cluster.links = [{ from: 2, to: 3, cut: false, conditions: { delay } }];
    await lab.api.measure(REQUEST);
    expect(backend.task!.experiment.conditions).toEqual({
      ...DEFAULT_CONDITIONS,
      nodeTimeouts: [{ node: 3, range }],
      links: [{ from: 2, to: 3, cut: false, delay }],
      down: [5],
    });
    const request = { settings: FIRST_SETTINGS, elections: 0, seed: 1 };
    await lab.predict({ ...request, faults: backend.task!.experiment.conditions });
    await lab.predict(request);
    // A prediction has the faults of its request, whatever happens to the cluster meanwhile.
    expect(backend.predictedFor.at(-1)).toMatchObject({ separatesMachine: true });
    expect(backend.predictedClusters.slice(-2)).toMatchObject([
      { down: [5], links: [{ from: 2, to: 3, delay }] },
      { down: [], links: [] },
    ]);
  });

  it('is refused before a run is created if too few nodes are up to elect another leader', async () => {
    open();
    await pass(50);
    const alike = { ownRange: null, ownPersist: null };
    backend.clusters[0]!.nodes = serverIds(5).map(
      (id) => ({ ...alike, id, process: id > 3 ? 'crashed' : 'running' }) as NodeSnapshot,
    );
    await expect(lab.api.measure(REQUEST)).rejects.toThrow('Crashing the leader needs 4 running nodes of 5');
    expect(backend.task).toBeNull();
  });

  it('is sent in full to a window that connects later', async () => {
    open();
    await pass(50);
    await lab.api.measure(REQUEST);
    backend.task!.onProgress(progress(1));
    const later = open();
    await pass(40);
    expect(later.frames[0]!.measure!.newTrials.map(({ trial }) => trial)).toEqual([1]);
  });

  it('refuses interference while it runs, and says why', async () => {
    open();
    await pass(50);
    await lab.api.measure(REQUEST);
    const refused = [
      lab.retune({ heartbeatMs: 10 }),
      lab.act({ type: 'crashLeader' }),
      lab.startCluster(DEFAULT_SETTINGS),
      lab.stopCluster(),
      lab.api.measure(REQUEST),
    ];
    for (const call of refused) await expect(call).rejects.toThrow('A measurement is running. To ');
    expect(backend.clusters[0]!.acts).toEqual([]);
    await lab.api.stopMeasure();
    await lab.act({ type: 'crashLeader' });
  });

  it.each(['taken effect', 'failed'])('starts once the pending cluster action has %s', async (how) => {
    const { frames } = open();
    await pass(50);
    const restart = slowly(backend.clusters[0]!);
    const acted = lab.act({ type: 'restart', node: 2 }).catch(() => undefined);
    const measured = lab.api.measure(REQUEST);
    await pass(500);
    expect(backend.task).toBeNull();
    await expect(lab.act({ type: 'crashLeader' })).rejects.toThrow('A measurement is running');
    expect(frames.flatMap(({ events }) => events)).toMatchObject([
      { kind: 'measure', text: 'The measurement will start when the cluster has finished its last change' },
    ]);
    if (how === 'failed') restart.fail(new Error('B does not start'));
    else restart.end();
    await acted;
    expect(await measured).toEqual({ runId: 'run-1' });
    expect(backend.task).not.toBeNull();
  });

  it('does not start if the lab closes before a pending cluster action finishes', async () => {
    open();
    await pass(50);
    const restart = slowly(backend.clusters[0]!);
    const acted = lab.act({ type: 'restart', node: 2 });
    const measured = lab.api.measure(REQUEST);
    const refused = expect(measured).rejects.toThrow('stopped before it began');
    await lab.close();
    restart.end();
    await Promise.all([acted, refused]);
    expect(backend.task).toBeNull();
  });

  it('starts only once when two windows request it simultaneously', async () => {
    open();
    await pass(50);
    const outcomes = await Promise.allSettled([lab.api.measure(REQUEST), lab.api.measure(REQUEST)]);
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  });

  it('keeps its finished trials when stopped', async () => {
    const { frames } = open();
    await pass(50);
    await lab.api.measure(REQUEST);
    backend.task!.onProgress(progress(1));
    await lab.api.stopMeasure();
    await pass(40);
    expect(frames.at(-1)!.measure).toMatchObject({ state: 'stopped', done: 1, remainingMs: null });
  });

  it('says why it failed', async () => {
    const { frames } = open();
    await pass(50);
    await lab.api.measure(REQUEST);
    backend.failRun(new Error('the disk is full'));
    await pass(40);
    expect(frames.at(-1)!.measure).toMatchObject({ state: 'failed', problem: 'the disk is full' });
    await lab.act({ type: 'heal' });
  });

  it('needs a cluster', async () => {
    await expect(lab.api.measure(REQUEST)).rejects.toThrow('No cluster is running');
  });
});

it('closing the lab stops its measurement, cluster and threads, and it sends no more frames', async () => {
  const { frames } = open();
  await pass(50);
  await lab.api.measure(REQUEST);
  await lab.close();
  const count = frames.length;
  await pass(200);
  expect(backend.task!.signal.aborted).toBe(true);
  expect(backend.clusters[0]!.stopped).toBe(true);
  expect(backend.closed).toBe(true);
  expect(frames).toHaveLength(count);
});

describe('a sweep of real processes', () => {
  let storage: FakeSweepStorage;
  beforeEach(() => {
    storage = new FakeSweepStorage();
    backend.sweeps = storage;
    lab = new LabService(backend, backend.tools);
  });

  it('is queued behind a measurement, visibly to all windows, and then gets the machine', async () => {
    const { frames } = open();
    await pass(50);
    await lab.api.measure(REQUEST);
    await lab.api.startSweep(sweepOf('processes'));
    await pass(40);
    expect(frames.at(-1)).toMatchObject({ sweep: null, sweepQueue: ['s1'] });
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([false]);
    backend.finishRun(summarise([], null));
    await pass(40);
    expect(frames.at(-1)).toMatchObject({ sweep: { sweepId: 's1' }, sweepQueue: [] });
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true]);
  });

  it('prevents its program from being changed while it is queued', async () => {
    open();
    await pass(50);
    await lab.api.measure(REQUEST);
    await lab.api.startSweep(sweepOf('processes'));
    await expect(lab.api.chooseProgram({ system: 'etcd', path: null })).rejects.toThrow('Queued sweeps');
  });

  it('starts even if the measurement that it waits for fails to start', async () => {
    open();
    await pass(50);
    const restart = slowly(backend.clusters[0]!);
    const acted = lab.act({ type: 'restart', node: 2 });
    backend.openRun = () => Promise.reject(new Error('the disk is full'));
    const refused = expect(lab.api.measure(REQUEST)).rejects.toThrow('the disk is full');
    await lab.api.startSweep(sweepOf('processes'));
    expect(storage.begun).toEqual([]);
    restart.end();
    await Promise.all([acted, refused]);
    await pass(40);
    expect(storage.begun).toEqual(['s1']);
  });

  it('also stops a cluster that is still starting', async () => {
    let arrive: () => void = () => undefined;
    backend.starting = new Promise((resolve) => {
      arrive = resolve;
    });
    open();
    const begun = lab.api.startSweep(sweepOf('processes'));
    await pass(50);
    arrive();
    await begun;
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true]);
  });
});

describe('Figure 16 on real nodes', () => {
  const LINES = { lines: [2], trials: 2, seed: 1 };

  /** Beside the first cluster; it lasts until it is stopped. */
  async function begin(): Promise<Connection['api']> {
    backend.measureFigure16 = (_request, { signal }) =>
      new Promise((resolve) => {
        signal.addEventListener('abort', () => {
          resolve();
        });
      });
    lab = new LabService(backend, backend.tools);
    const { api } = open();
    await pass(50);
    await api.measureFigure16(LINES);
    return api;
  }

  it('gets the machine to itself, and then restarts the cluster with its previous settings', async () => {
    const api = await begin();
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true]);
    await expect(lab.startCluster(DEFAULT_SETTINGS)).rejects.toThrow(/Figure 16 .* To start a cluster/);
    await expect(lab.api.measure(REQUEST)).rejects.toThrow(/Figure 16 .* To measure/);
    await api.stopMeasuringFigure16();
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true, false]);
    expect(backend.clusters[1]!.settings).toEqual(FIRST_SETTINGS);
  });

  it('makes a sweep wait until it ends', async () => {
    const storage = new FakeSweepStorage();
    backend.sweeps = storage;
    const api = await begin();
    await lab.api.startSweep(sweepOf('simulation'));
    expect(storage.begun).toEqual([]);
    await api.stopMeasuringFigure16();
    await pass(40);
    expect(storage.begun).toEqual(['s1']);
  });

  it('does not restart the cluster if the lab is closing', async () => {
    await begin();
    await lab.close();
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([true]);
  });

  it('is refused during a measurement, and leaves that measurement running', async () => {
    const { api } = open();
    await pass(50);
    await lab.api.measure(REQUEST);
    await expect(api.measureFigure16(LINES)).rejects.toThrow(/A measurement is running/);
    expect(backend.clusters.map(({ stopped }) => stopped)).toEqual([false]);
  });
});

describe('after a restart', () => {
  async function restart(): Promise<LabFrame[]> {
    await lab.close();
    lab = new LabService(backend, backend.tools);
    const { frames } = open();
    await pass(100);
    return frames;
  }

  it('the cluster has the user’s last settings, not those of a scenario, which cannot be retuned', async () => {
    await lab.startCluster({ ...DEFAULT_SETTINGS, nodes: 7 });
    await lab.retune({ electionTimeoutMaxMs: 222 });
    await open().api.openScenario({ id: 'any' });
    await expect(lab.retune({ heartbeatMs: 10 })).rejects.toThrow('A scenario is open: leave it to retune.');
    expect((await restart()).at(-1)!.cluster!.settings).toEqual({
      ...DEFAULT_SETTINGS,
      nodes: 7,
      electionTimeoutMaxMs: 222,
    });
  });

  it('a saved system that is no longer installed gives the defaults and a message', async () => {
    await lab.startCluster({ ...DEFAULT_SETTINGS, system: 'etcd' });
    backend.missing = 'etcd';
    const frames = await restart();
    expect(frames.at(-1)!.cluster!.settings).toEqual(FIRST_SETTINGS);
    expect(frames.flatMap(({ events }) => events)).toMatchObject([
      { alert: true, text: 'The saved cluster did not start, so the defaults are used. etcd was not found' },
    ]);
  });
});

it('no window can have elections simulated during a measurement', async () => {
  const request = { settings: DEFAULT_SETTINGS, elections: 100, seed: 1 };
  await lab.startCluster(DEFAULT_SETTINGS);
  await lab.predict(request);
  await lab.api.measure(REQUEST);
  await lab.predict(request);
  expect(backend.simulatedElections).toBe(100);
  const question = { settings: DEFAULT_SETTINGS, goals: USUAL_GOALS };
  await expect(lab.api.recommend(question)).rejects.toMatchObject({ code: 'busy' });
  await expect(lab.api.tradeOff(question)).rejects.toMatchObject({ code: 'busy' });
  await expect(lab.api.whatHelps(question)).rejects.toMatchObject({ code: 'busy' });
  await expect(lab.api.forecast({ settings: DEFAULT_SETTINGS })).rejects.toMatchObject({ code: 'busy' });
  const sweep = sweepSchema.parse({ base: {}, axes: [{ parameter: 'nodes', values: '3' }] });
  await expect(lab.api.simulateCell(sweep)).rejects.toMatchObject({ code: 'busy' });
  await expect(lab.api.rateCaveats({ settings: DEFAULT_SETTINGS })).rejects.toMatchObject({ code: 'busy' });
  await expect(lab.api.prefer({ settings: DEFAULT_SETTINGS, nodes: [1] })).rejects.toMatchObject({
    code: 'busy',
  });
  await expect(lab.api.predictCurve({ ...question, untilMs: 300 })).rejects.toMatchObject({ code: 'busy' });
});

describe('hidden windows', () => {
  it('get one frame per second, and leave the cluster unwatched until one is visible', async () => {
    const [first, second] = [open(), open()];
    await pass(100);
    const cluster = backend.clusters[0]!;
    await first.api.setVisible(false);
    expect(cluster.isWatched).toBe(true);
    await second.api.setVisible(false);
    first.frames.length = 0;
    await pass(3050);
    expect([first.frames.length, cluster.isWatched, cluster.traceEvery]).toEqual([3, false, 0]);
    await first.api.setVisible(true);
    await pass(1000);
    expect(first.frames.length).toBeGreaterThan(25);
    expect([cluster.isWatched, cluster.traceEvery]).toEqual([true, 1]);
    first.close();
    expect(cluster.isWatched).toBe(false);
  });
});

describe('in a storm', () => {
  const STORM = { electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24 };

  it('a window gets four frames per second, and one event for many elections', async () => {
    const { frames } = open();
    await pass(100);
    const { guard, events } = backend.clusters[0]!;
    guard.strain = 'hectic';
    await pass(100);
    frames.length = 0;
    for (let term = 1; term <= 300; term++) {
      events.fact({
        atMs: term,
        node: 2,
        fact: { type: 'roleChanged', role: 'candidate', term, reason: 'electionTimeout' },
      });
      events.report({ kind: 'election', node: 2, text: 'B starts an election', marker: null });
    }
    await pass(1000);
    expect(frames).toHaveLength(4);
    expect(frames.flatMap((frame) => frame.events)).toMatchObject([
      { text: 'Terms 1–300: 300 elections started, none won' },
    ]);
  });

  it('a change of settings, a new cluster and closing each cancel the pending predictions', async () => {
    await lab.startCluster(FIRST_SETTINGS);
    await lab.retune(STORM);
    await lab.close();
    expect(backend.cancellations).toBe(3);
  });

  it('the last settings that kept a leader survive a restart, unlike those only passed through', async () => {
    open();
    await pass(100);
    backend.clusters[0]!.nodes = serverIds(5).map((id) => ({ id, leader: 1 }) as NodeSnapshot);
    for (const [change, forMs] of [
      [{ electionTimeoutMaxMs: 400 }, 6000],
      [{ electionTimeoutMinMs: 12 }, 1000],
      [STORM, 6000],
      [{ heartbeatMs: 5 }, 100],
    ] as const) {
      await lab.retune(change);
      await pass(forMs);
    }
    await lab.close();
    lab = new LabService(backend);
    const { frames } = open();
    await pass(200);
    expect(frames.flatMap(({ lastLed }) => lastLed ?? [])).toEqual([
      { ...FIRST_SETTINGS, electionTimeoutMaxMs: 400 },
    ]);
  });
});
