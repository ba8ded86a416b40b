import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ClusterClock } from '../../../src/lab/basics/clusterClock';
import { summarise } from '../../../src/lab/trial/summary';
import { LabService } from '../../../src/service/labService';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import type { LabFrame } from '../../../src/shared/contract/contract';
import { FAST_FRAME_MS } from '../../../src/shared/contract/measurement';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { FakeBackend, FakeCluster } from '../fakeCluster';
import { FakeSweepStorage } from '../fakeSweepStorage';

let backend: FakeBackend;
let sweeps: FakeSweepStorage;
let lab: LabService<FakeCluster>;
let frames: LabFrame[];

beforeEach(async () => {
  vi.useFakeTimers();
  sweeps = new FakeSweepStorage();
  backend = Object.assign(new FakeBackend(), { sweeps });
  lab = new LabService(backend);
  frames = [];
  lab.connect({ frame: (frame) => Promise.resolve(void frames.push(frame)) });
  await vi.advanceTimersByTimeAsync(50);
});

afterEach(async () => {
  await lab.close();
  vi.useRealTimers();
});

async function nextFrame(ms = FAST_FRAME_MS): Promise<LabFrame> {
  await vi.advanceTimersByTimeAsync(ms);
  return frames.at(-1)!;
}

/** The tests tell clusters apart by their heartbeat interval. */
const clusterOf = (heartbeatMs: number) => new FakeCluster({ ...FIRST_SETTINGS, heartbeatMs }, undefined);
const followedIn = ({ followed }: LabFrame) => followed?.cluster.settings.heartbeatMs;

async function measure(): Promise<(heartbeatMs: number) => FakeCluster> {
  await lab.api.measure({ trials: 3, crash: 'kill', seed: 1, fast: true });
  await vi.advanceTimersByTimeAsync(0);
  return (heartbeatMs) => {
    const cluster = clusterOf(heartbeatMs);
    backend.task!.onCluster(cluster);
    return cluster;
  };
}

it('frames carry the latest faults of the followed cluster alone', async () => {
  const start = await measure();
  const first = start(1);
  await nextFrame();
  const fault = { kind: 'fault', node: 1, text: '' } as const;
  start(2).events.report({ ...fault, marker: 'other' });
  for (let i = 1; i <= 10; i++) first.events.report({ ...fault, marker: String(i) });
  first.happen('not a fault');
  expect((await nextFrame()).followed?.faults.map(({ marker }) => marker).join()).toBe('3,4,5,6,7,8,9,10');
});

it('frames follow one measured cluster, and keep the live cluster apart', async () => {
  const start = await measure();
  expect((await nextFrame()).followed).toBeUndefined();
  const first = start(1);
  await nextFrame();
  const second = start(2);
  first.send(3);
  second.send(5);
  first.happen('A crashes');
  const frame = await nextFrame();
  expect(followedIn(frame)).toBe(1);
  expect(frame.cluster?.settings).toEqual(FIRST_SETTINGS);
  expect([frame.messages.length, frame.events]).toEqual([3, []]);
  expect([first, second].map(({ reportsEveryMs, traceEvery }) => [reportsEveryMs, traceEvery])).toEqual([
    [50, 1],
    [null, 0],
  ]);
});

it('a stopped cluster lingers as it last ran, and then the newest running cluster follows', async () => {
  const start = await measure();
  const first = start(1);
  const { followed } = await nextFrame();
  start(2);
  start(3);
  start(4).stopped = true;
  first.stopped = true;
  first.settings = { ...first.settings, heartbeatMs: 99 };
  expect((await nextFrame()).followed).toEqual(followed);
  const later = await nextFrame(500);
  expect(followedIn(later)).toBe(3);
  expect(later.followed?.serial).not.toBe(followed?.serial);
});

it.each(['ends', 'fails'])('frames return to the live cluster when the measurement %s', async (how) => {
  const cluster = (await measure())(1);
  await nextFrame();
  if (how === 'ends') backend.finishRun(summarise([], null));
  else backend.failRun(new Error('The disk is full.'));
  await nextFrame();
  cluster.send(1);
  expect((await nextFrame()).followed).toBeUndefined();
  expect(frames.flatMap(({ messages }) => messages)).toEqual([]);
});

it('frames follow a cluster of a fast sweep, which has no live cluster', async () => {
  await lab.api.startSweep(
    sweepSchema.parse({
      base: { engine: 'processes', fast: true },
      axes: [{ parameter: 'latency', values: '1,2' }],
    }),
  );
  await nextFrame();
  sweeps.onCluster(clusterOf(1));
  const frame = await nextFrame();
  expect([followedIn(frame), frame.cluster]).toEqual([1, null]);
  sweeps.end();
  expect((await nextFrame()).followed).toBeUndefined();
});

it('every frame says how much slower the followed cluster’s clock runs', async () => {
  (await measure())(11).clock = new ClusterClock(4);
  const frames = [await nextFrame(), await nextFrame()];
  expect(frames.map(({ followed }) => followed?.stretch)).toEqual([4, 4]);
});
