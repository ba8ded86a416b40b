import { describe, expect, it } from 'vitest';
import { TrialObserver, type Disturbance } from '../../../src/lab/trial/trialObserver';
import type { StampedFact } from '../../../src/shared/cluster/facts';
import { became, leads, recognised, stands, timedOut } from './clusterScript';

/** Node 1, leader of term 3, is cut off at 5000. */
const CUT: Disturbance = {
  scheduledMs: 5000,
  happenedMs: 5000,
  oldLeader: 1,
  oldTerm: 3,
  live: [2, 3, 4, 5],
};

const heartbeat = (atMs: number, lateMs: number): StampedFact => ({
  atMs,
  node: 1,
  fact: { type: 'timerFired', timer: 'heartbeat', deadlineMs: atMs - lateMs, lateMs },
});

function watchOf(facts: readonly StampedFact[]): TrialObserver {
  const watch = new TrialObserver();
  for (const fact of facts) watch.observe(fact);
  return watch;
}

describe('an old leader that returns', () => {
  it('and still leads its old term counts as a recovery only if explicitly accepted', () => {
    const watch = watchOf(leads(4000, 1, 3, [2, 3, 4, 5]));
    watch.disturbed(CUT);
    watch.setLive([1, 2, 3, 4, 5]);
    expect(watch.stability).toMatchObject({ leader: 1, term: 3 });
    expect(watch.recovery).toBeNull();
    watch.recoverWithOldLeader({ leader: 1, term: 2 }, 5900);
    expect(watch.recovery).toBeNull();
    watch.recoverWithOldLeader({ leader: 1, term: 3 }, 6000);
    expect(watch.recovery).toEqual({ leader: 1, term: 3, sinceMs: 6000, electedMs: null });
  });

  it('has its timers counted again', () => {
    const watch = watchOf([]);
    watch.disturbed(CUT);
    watch.observe(timedOut(5200, 1, 3));
    expect(watch.maxTimerLateMs(9000)).toBe(0);
    watch.setLive([1, 2, 3, 4, 5]);
    expect(watch.maxTimerLateMs(9000)).toBe(3);
    expect(watch.detectedMs(9000)).toBe(5200);
  });
});

it('a heartbeat after the disturbance is not taken as the last before it, even if reported early', () => {
  const watch = watchOf([heartbeat(4950, 0.1), heartbeat(5001, 7)]);
  watch.disturbed(CUT);
  expect(watch.maxTimerLateMs(9000)).toBe(0.1);
});

describe('timer lateness', () => {
  it('includes timers that fire exactly at the disturbance or at the end', () => {
    const watch = watchOf([heartbeat(5000, 0.3)]);
    watch.disturbed(CUT);
    expect(watch.maxTimerLateMs(6000)).toBe(0.3);
    watch.observe(timedOut(5000, 2, 0.5));
    watch.observe(timedOut(6000, 3, 0.7));
    expect(watch.maxTimerLateMs(5999)).toBe(0.5);
    expect(watch.maxTimerLateMs(6000)).toBe(0.7);
    expect(watch.detectedMs(6000)).toBe(5000);
  });

  it('ignores timers other than election timeouts and heartbeats', () => {
    const watch = watchOf([heartbeat(4950, 0.1)]);
    const fact = { type: 'timerFired', timer: 'checkQuorum', deadlineMs: 4960, lateMs: 9 } as const;
    watch.observe({ atMs: 4969, node: 1, fact });
    watch.disturbed(CUT);
    expect(watch.maxTimerLateMs(9000)).toBe(0.1);
  });

  it('is 0 before a disturbance or a timeout', () => {
    const watch = watchOf([timedOut(4000, 2, 3)]);
    expect([watch.maxTimerLateMs(9000), watch.detectedMs(9000)]).toEqual([0, null]);
    watch.disturbed(CUT);
    expect([watch.maxTimerLateMs(9000), watch.detectedMs(9000)]).toEqual([0, null]);
  });
});

describe('recovery', () => {
  const ELECTED = leads(5103, 2, 4, [3, 4]);

  it('is found even if all its facts were reported before the disturbance was', () => {
    const watch = watchOf(leads(5103, 2, 4, [3, 4, 5]));
    watch.disturbed(CUT);
    expect(watch.recovery).toMatchObject({ leader: 2, sinceMs: 5106 });
  });

  it('stops waiting for a server that is no longer live', () => {
    const watch = watchOf(ELECTED);
    watch.disturbed(CUT);
    expect(watch.recovery).toBeNull();
    watch.setLive([2, 3, 4]);
    expect(watch.recovery).toMatchObject({ leader: 2, sinceMs: 5105 });
  });

  it('may end with a server that only has to give up its own candidacy', () => {
    const watch = watchOf([...ELECTED, recognised(5107, 5, 2, 4), became(5108, 5, 'preCandidate', 4)]);
    watch.disturbed(CUT);
    watch.observe(became(5110, 5, 'follower', 4));
    expect(watch.recovery).toMatchObject({ sinceMs: 5110 });
  });

  it('does not happen under a leader that has died, and a crash ends a candidacy', () => {
    const watch = watchOf([...stands(5100, 2, 4), ...ELECTED, ...stands(5104, 3, 5)]);
    watch.disturbed(CUT);
    watch.crashed(2, 5106);
    watch.crashed(3, 5107);
    watch.observe(recognised(5108, 3, 2, 4));
    watch.observe(recognised(5109, 5, 2, 4));
    expect(watch.recovery).toBeNull();
    expect(watch.ledger.terms.map(({ candidacies }) => candidacies[0]!.endedMs)).toEqual([5103, 5107]);
  });
});
