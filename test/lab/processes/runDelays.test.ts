import { describe, expect, it } from 'vitest';
import { ClusterEvents } from '../../../src/lab/cluster/clusterEvents';
import { RunDelays } from '../../../src/lab/processes/runDelays';
import { REAL_TIME } from '../../clusterClock';

const votes = (delayMs: number) => ({
  atMs: 0,
  roundTripMs: [1],
  persistMs: [1],
  requestMs: [delayMs, delayMs],
  voteDelayMs: [delayMs, delayMs],
});

function runOf(trials: readonly { readonly delayMs: number; readonly clean: boolean }[]) {
  const events = new ClusterEvents(REAL_TIME);
  const delays = new RunDelays();
  const clusterDelays = delays.of({ events });
  for (const { delayMs, clean } of trials) {
    events.samples(votes(delayMs));
    clusterDelays.trialEnded(clean);
  }
  const { requestSpreadMs = [], voteDelaySpreadMs = [], roundTripMs } = delays.result;
  return { longestMs: Math.max(...requestSpreadMs, ...voteDelaySpreadMs), roundTripMs };
}

describe('the machine delays of a run', () => {
  const clean = Array.from({ length: 10 }, () => ({ delayMs: 1, clean: true }));

  it('come from its clean trials when there are enough of them', () => {
    expect(runOf([...clean, { delayMs: 9, clean: false }]).longestMs).toBeCloseTo(1, 1);
  });

  it('come from all trials while too few are clean', () => {
    expect(runOf([...clean.slice(1), { delayMs: 9, clean: false }]).longestMs).toBeCloseTo(9, 0);
  });

  it('include round trips and writes even without elections', () => {
    const delays = new RunDelays();
    const events = new ClusterEvents(REAL_TIME);
    const clusterDelays = delays.of({ events });
    events.samples({ ...votes(1), requestMs: [], voteDelayMs: [] });
    clusterDelays.trialEnded(true);
    clusterDelays.close();
    events.samples({ ...votes(1), roundTripMs: [50] });
    clusterDelays.trialEnded(true);
    expect(delays.result.roundTripMs).toBeCloseTo(1, 1);
    expect(delays.result.voteDelaySpreadMs).toEqual([]);
  });
});
