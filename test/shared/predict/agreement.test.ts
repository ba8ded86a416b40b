import { describe, expect, it } from 'vitest';
import { machineFacts } from '../../../src/shared/delays/machineDelays';

const spread = (medianMs: number) => [0, medianMs, 2 * medianMs];

describe('the delays reported for a machine', () => {
  it('are the medians of sending a request, handling a vote and writing', () => {
    const votes = { requestSpreadMs: spread(0.5), voteDelaySpreadMs: spread(1.2) };
    expect(machineFacts({ roundTripMs: 2.4, persistMs: 2, ...votes })).toEqual([
      ['request sent in', 0.5],
      ['vote handled in', 1.2],
      ['write', 2],
    ]);
  });

  it('use the heartbeat round trip if no votes were measured', () => {
    const none = { requestSpreadMs: [], voteDelaySpreadMs: [] };
    expect(machineFacts({ roundTripMs: 2.4, persistMs: null, ...none })).toEqual([['round trip', 2.4]]);
    expect(machineFacts({ roundTripMs: 2.4, persistMs: null })).toEqual([['round trip', 2.4]]);
  });

  it('are empty if nothing was measured', () => {
    expect(machineFacts({ roundTripMs: null, persistMs: null })).toEqual([]);
  });
});
