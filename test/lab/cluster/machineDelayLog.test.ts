import { describe, expect, it } from 'vitest';
import { MachineDelayLog, delaySamplesOf } from '../../../src/lab/cluster/machineDelayLog';
import type { Telemetry } from '../../../src/shared/cluster/control/toLab';

const NOTHING = { atMs: 0, roundTripMs: [], persistMs: [], requestMs: [], voteDelayMs: [] };
const MINUTE_MS = 60_000;

function telemetry(votes: Telemetry['samples']['votes']): Telemetry {
  return {
    type: 'telemetry',
    atMs: 100,
    facts: [],
    traces: [],
    samples: { roundTripMs: [1], persistMs: [2], requestMs: [0.5], votes },
    counters: { sent: 0, received: 0, conditioned: 0, dropped: {} as never, rssBytes: 0 },
  };
}

describe('the delay samples of a report', () => {
  it('measure a vote’s delay from the end of its link delay until it was handled', () => {
    const told = delaySamplesOf(telemetry([{ dueMs: 50, handledMs: 50.5 }]), -Infinity);
    expect(told).toEqual({
      atMs: 100,
      roundTripMs: [1],
      persistMs: [2],
      requestMs: [0.5],
      voteDelayMs: [0.5],
    });
  });

  it('exclude votes that waited while the node was paused', () => {
    const votes = [
      { dueMs: 50, handledMs: 80.1 },
      { dueMs: 80, handledMs: 80.25 },
    ];
    expect(delaySamplesOf(telemetry(votes), 80).voteDelayMs).toEqual([0.25]);
  });
});

describe('the log of machine delays', () => {
  const votesOf = (n: number) => Array.from({ length: n }, (_, i) => (i + 1) / 10);

  it('is empty at first', () => {
    expect(new MachineDelayLog(MINUTE_MS).delays(0)).toEqual({
      roundTripMs: null,
      persistMs: null,
      persistSpreadMs: [],
      requestSpreadMs: [],
      voteDelaySpreadMs: [],
    });
  });

  it('reports the spread of vote delays once it has twenty samples', () => {
    const log = new MachineDelayLog(MINUTE_MS);
    log.add({ ...NOTHING, voteDelayMs: votesOf(19) });
    expect(log.delays(0).voteDelaySpreadMs).toEqual([]);
    log.add({ ...NOTHING, voteDelayMs: [2] });
    const spread = log.delays(0).voteDelaySpreadMs ?? [];
    expect(spread).toHaveLength(100);
    expect(spread).toEqual(spread.toSorted((a, b) => a - b));
    expect(spread[50]).toBeCloseTo(1.1, 1);
  });

  it('keeps votes and writes for longer than heartbeats', () => {
    const log = new MachineDelayLog(MINUTE_MS, 60 * MINUTE_MS);
    log.add({ atMs: 0, roundTripMs: [1], persistMs: [1], requestMs: [0.5], voteDelayMs: votesOf(20) });
    const later = log.delays(10 * MINUTE_MS);
    expect(log.sampleCounts(10 * MINUTE_MS)).toEqual({ roundTrips: 0, writes: 1, votes: 20 });
    expect(later.roundTripMs).toBeNull();
    expect(later.persistMs).toBeCloseTo(1, 1);
    expect(later.voteDelaySpreadMs).toHaveLength(100);
  });

  it('uses only recent writes when clients cause many', () => {
    const log = new MachineDelayLog(MINUTE_MS, 60 * MINUTE_MS);
    const writes = (n: number, ms: number): number[] => Array.from({ length: n }, () => ms);
    log.add({ ...NOTHING, persistMs: writes(100, 9) });
    const nowMs = 10 * MINUTE_MS;
    log.add({ ...NOTHING, atMs: nowMs, persistMs: writes(19, 1) });
    expect(log.medians(nowMs).persistMs).toBeCloseTo(9, 0);
    log.add({ ...NOTHING, atMs: nowMs, persistMs: [1] });
    expect(log.medians(nowMs).persistMs).toBeCloseTo(1, 1);
    expect(Math.max(...(log.delays(nowMs).persistSpreadMs ?? []))).toBeCloseTo(1, 1);
  });

  it('reports a 99th percentile that reflects the slow values once it has a hundred samples', () => {
    const log = new MachineDelayLog(MINUTE_MS);
    log.add({ ...NOTHING, persistMs: Array.from({ length: 97 }, () => 0.6), roundTripMs: [1] });
    log.add({ ...NOTHING, persistMs: [12, 12] });
    expect(log.tails(0)).toEqual({ roundTripP99Ms: null, persistP99Ms: null });
    log.add({ ...NOTHING, persistMs: [12] });
    expect(log.tails(0).persistP99Ms).toBeCloseTo(12, 0);
  });

  it('keeps all samples when it spans a whole run', () => {
    const log = new MachineDelayLog(Infinity);
    log.add({ ...NOTHING, atMs: 1, roundTripMs: [3] });
    log.add({ ...NOTHING, atMs: 1000 * MINUTE_MS, roundTripMs: [1, 1, 3, 3] });
    expect(log.medians(1000 * MINUTE_MS).roundTripMs).toBeCloseTo(3, 1);
  });
});
