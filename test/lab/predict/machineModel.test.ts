import { describe, expect, it } from 'vitest';
import { heartbeatDelay, machineModel, type RunningCluster } from '../../../src/lab/predict/machineModel';
import { medianOf, p99Of } from '../../../src/shared/delays/delayTail';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { describeCluster } from '../../../src/shared/predict/description';

function settingsWith(latencyMs: number, further = {}) {
  return describeCluster({ ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: latencyMs }, ...further });
}

function measured(latencyMs: number, delays: Partial<RunningCluster['measured']>): RunningCluster {
  return { settings: settingsWith(latencyMs), measured: { roundTripMs: null, persistMs: null, ...delays } };
}

const fixed = (ms: number) => ({ kind: 'fixed', ms });
const empirical = (...samplesMs: number[]) => ({ kind: 'empirical', samplesMs });

describe('the machine model', () => {
  it('adds no delay without a running cluster or measurements', () => {
    const nothing = { ownLatency: NO_DELAY, reaction: NO_DELAY, persist: NO_DELAY };
    expect(machineModel(settingsWith(5), null)).toEqual({ ...nothing, persist: fixed(1) });
    expect(machineModel(settingsWith(5), measured(5, {}))).toEqual(nothing);
  });

  it('takes a vote request’s send time as latency, and the rest of a vote’s delay as reaction', () => {
    const running = measured(0, { requestSpreadMs: [0.25, 0.5, 1], voteDelaySpreadMs: [0.25, 1, 3] });
    expect(machineModel(settingsWith(0), running)).toMatchObject({
      ownLatency: empirical(0.25, 0.5, 1),
      reaction: empirical(0, 0.5, 2.5),
    });
  });

  it('counts time that overlaps a link’s delay only once, in measured and predicted settings', () => {
    const delays = { requestSpreadMs: [0.25, 0.5, 1], voteDelaySpreadMs: [0.25, 1, 3] };
    expect(machineModel(settingsWith(0.75), measured(15, delays))).toMatchObject({
      ownLatency: empirical(0, 0, 0.25),
      reaction: empirical(0.25, 1, 3),
    });
  });

  it('uses half a heartbeat’s round trip, less the link delay, if no votes were measured', () => {
    const running = measured(15, { roundTripMs: 31, requestSpreadMs: [], voteDelaySpreadMs: [] });
    expect(machineModel(settingsWith(0), running)).toMatchObject({
      ownLatency: fixed(0.5),
      reaction: NO_DELAY,
    });
    for (const known of [{ requestSpreadMs: [1] }, { voteDelaySpreadMs: [1] }]) {
      const half = measured(15, { roundTripMs: 31, ...known });
      expect(machineModel(settingsWith(0), half)).toMatchObject({ ownLatency: fixed(0.5) });
    }
    const within = measured(15, { roundTripMs: 29.9 });
    expect(machineModel(settingsWith(0), within)).toMatchObject({ ownLatency: fixed(0) });
  });

  it('uses the requested write time, else the measured one, and none without a disk', () => {
    const running = measured(0, { persistMs: 2, persistSpreadMs: [1, 2, 3] });
    const memory = settingsWith(0, { durability: 'memory' });
    expect(machineModel(settingsWith(0), running).persist).toEqual(empirical(1, 2, 3));
    expect(machineModel(settingsWith(0), measured(0, { persistMs: 2 })).persist).toEqual(fixed(2));
    const once = measured(0, { persistMs: 2, persistSpreadMs: [3] });
    expect(machineModel(settingsWith(0), once).persist).toEqual(empirical(3));
    expect(machineModel(memory, running).persist).toEqual(NO_DELAY);
    for (const durability of ['memory', 'fsync'])
      expect(machineModel(settingsWith(0, { durability, persist: fixed(9) }), running).persist).toEqual(
        fixed(9),
      );
  });
});

describe('the delay that a machine adds to a heartbeat', () => {
  it('is half of what a round trip takes beyond the link, with its tail', () => {
    const delay = heartbeatDelay(measured(15, { roundTripMs: 31, roundTripP99Ms: 40 }))!;
    expect(medianOf(delay)).toBeCloseTo(0.5, 6);
    expect(p99Of(delay)).toBeCloseTo(5, 2);
  });

  it('keeps its tail where the median is lost in the link’s own delay', () => {
    expect(p99Of(heartbeatDelay(measured(15, { roundTripMs: 29.9, roundTripP99Ms: 40 }))!)).toBeCloseTo(5, 2);
  });

  it('is not known without a tail', () => {
    expect(heartbeatDelay(measured(0, { roundTripMs: 1 }))).toBeNull();
    expect(heartbeatDelay(measured(0, { roundTripMs: 1, roundTripP99Ms: null }))).toBeNull();
  });
});
