import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { LabService } from '../../../src/main/labService';
import type { Connection } from '../../../src/main/windows/rpc';
import { MAX_TIMEOUT_MS } from '../../../src/shared/cluster/settings';
import type { LabFrame } from '../../../src/shared/contract/contract';
import { FakeBackend, type FakeCluster } from '../fakeCluster';

let backend: FakeBackend;
let lab: LabService<FakeCluster>;
let api: Connection['api'];
let frames: LabFrame[];

beforeEach(async () => {
  vi.useFakeTimers();
  backend = new FakeBackend();
  lab = new LabService(backend);
  frames = [];
  api = lab.connect({
    frame: (frame) => {
      frames.push(frame);
      return Promise.resolve();
    },
  }).api;
  await vi.advanceTimersByTimeAsync(100);
});

afterEach(async () => {
  await lab.close();
  vi.useRealTimers();
});

const timeouts = () => backend.clusters.map(({ settings }) => settings.electionTimeoutMaxMs);
const running = () => backend.clusters.filter(({ stopped }) => !stopped);
const { electionTimeoutMaxMs: USUAL_MS } = FIRST_SETTINGS;

describe('a scenario that is open', () => {
  beforeEach(async () => {
    await api.openScenario({ id: 'any' });
  });

  it('has a cluster of its own in the place of the live one, which comes back when it is left', async () => {
    expect(timeouts()).toEqual([USUAL_MS, MAX_TIMEOUT_MS]);
    expect(running()).toHaveLength(1);
    await api.leaveScenario();
    expect(timeouts()).toEqual([USUAL_MS, MAX_TIMEOUT_MS, USUAL_MS]);
    expect(running()).toHaveLength(1);
  });

  it('brings back the live cluster after it was repeated, too', async () => {
    await api.repeatScenario();
    await api.leaveScenario();
    expect(timeouts()).toEqual([USUAL_MS, MAX_TIMEOUT_MS, MAX_TIMEOUT_MS, USUAL_MS]);
  });

  it('is told to windows when it changes, and only then', async () => {
    await vi.advanceTimersByTimeAsync(200);
    await api.nextStep();
    await vi.advanceTimersByTimeAsync(200);
    const told = frames.flatMap((frame) => ('scenario' in frame ? [frame.scenario?.verdict] : []));
    expect(told).toEqual([undefined, null, 'held']);
    expect(backend.steps).toBe(1);
  });

  it('is in the way of a measurement', async () => {
    await expect(api.measure({ trials: 1, crash: 'kill', seed: 1 })).rejects.toThrow(
      'A scenario is open: leave it to measure.',
    );
  });

  it('is over when somebody starts another cluster', async () => {
    await api.startCluster(FIRST_SETTINGS);
    await expect(api.nextStep()).rejects.toThrow('No scenario is open.');
    await api.leaveScenario();
    expect(backend.clusters).toHaveLength(3);
  });
});

describe('a scenario that cannot be opened', () => {
  it('leaves the live cluster alone when its file has a mistake', async () => {
    await expect(api.openScenario({ fileName: 'a.yaml', text: 'name: 1' })).rejects.toThrow('a.yaml:1:1');
    expect(running()).toHaveLength(1);
    expect(backend.clusters).toHaveLength(1);
  });

  it('gives the live cluster back when its nodes do not start', async () => {
    const start = vi.spyOn(backend.scenarios, 'start').mockRejectedValue(new Error('no port'));
    await expect(api.openScenario({ id: 'any' })).rejects.toThrow('no port');
    start.mockRestore();
    expect(timeouts()).toEqual([USUAL_MS, USUAL_MS]);
    expect(running()).toHaveLength(1);
  });
});
