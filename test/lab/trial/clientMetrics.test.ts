import { describe, expect, it } from 'vitest';
import { clientColumns, clientDowntimeMs, longestGapMs } from '../../../src/lab/trial/clientMetrics';

const at = (...times: number[]) => times.map((atMs) => ({ atMs, latencyMs: 1 }));

describe('client downtime', () => {
  it('is the longest gap between acknowledgements, starting at the last before the disturbance', () => {
    expect(clientDowntimeMs(at(80, 90, 290, 300), 110, 280)).toBe(200);
    // In the very moment of the disturbance is before it.
    expect(clientDowntimeMs(at(80, 110, 290, 300), 110, 280)).toBe(180);
    // The longest, wherever after the disturbance it is.
    expect(clientDowntimeMs(at(100, 120, 300, 310), 110, 290)).toBe(180);
  });

  it('starts at the disturbance if no client was served before, as in a cold start', () => {
    expect(clientDowntimeMs(at(290, 300), 110, 280)).toBe(180);
  });

  it('is not known before clients are served again', () => {
    expect(clientDowntimeMs(at(80, 90, 280), 110, 280)).toBeNull();
    expect(clientDowntimeMs(at(80, 90, 300), 110, null)).toBeNull();
    expect(clientDowntimeMs([], 110, 280)).toBeNull();
  });
});

describe('the longest gap in a time span', () => {
  it('is not ended by a read for the safety checks, which a leader answers without its disk', () => {
    const served = [100, 400].map((atMs) => ({ atMs, latencyMs: 1 }));
    expect(longestGapMs([...served, { atMs: 700, latencyMs: 1, forChecks: true }], 0, 1000)).toBe(600);
  });

  it('is between two acknowledgements', () => {
    expect(longestGapMs(at(10, 20, 190, 200), 0, 210)).toBe(170);
  });

  it('counts the time before the first and after the last one, and nothing outside the span', () => {
    expect(longestGapMs(at(5, 80, 90), 0, 100)).toBe(75);
    expect(longestGapMs(at(5, 10), 0, 100)).toBe(90);
    expect(longestGapMs(at(-500, 40, 60, 900), 0, 100)).toBe(40);
    expect(longestGapMs([], 0, 100)).toBe(100);
  });
});

describe('client throughput and latency', () => {
  it('are computed only from the acknowledgements within the span', () => {
    const acknowledged = [90, 100, 110, 120, 200].map((atMs, i) => ({ atMs, latencyMs: i }));
    expect(clientColumns(acknowledged, 100, 200)).toEqual({
      clientDowntimeMs: 80,
      acknowledgedCommands: 3,
      commitMsCounts: '1x1 1x2 1x3',
      commitP50Ms: 2,
      commitP99Ms: expect.closeTo(2.98, 9) as number,
    });
  });

  it('count a read for the safety checks as a command, but not as a commit', () => {
    const acknowledged = [
      { atMs: 10, latencyMs: 20 },
      { atMs: 20, latencyMs: 0.3, forChecks: true },
    ];
    expect(clientColumns(acknowledged, 0, 50)).toMatchObject({
      acknowledgedCommands: 2,
      commitMsCounts: '1x20',
      commitP50Ms: 20,
    });
  });

  it('omit the latency if nothing was acknowledged', () => {
    expect(clientColumns([], 0, 50)).toEqual({
      clientDowntimeMs: 50,
      acknowledgedCommands: 0,
      commitMsCounts: null,
      commitP50Ms: null,
      commitP99Ms: null,
    });
  });
});
