import { describe, expect, it } from 'vitest';
import type { NodeWait } from '../../../src/lab/cluster/clusterEvents';
import { experimentSetup } from '../../../src/lab/trial/trialContext';
import { contaminationThresholdMs } from '../../../src/shared/cluster/contamination';
import { finishObservation, finishTrial, type FinishedTrial } from '../../../src/lab/trial/finishedTrial';
import { FaultHistory } from '../../../src/lab/trial/faultHistory';
import { TrialObserver, type Disturbance } from '../../../src/lab/trial/trialObserver';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { NOT_MEASURED, trialRecordSchema } from '../../../src/shared/results/trialColumns';
import type { StampedFact } from '../../../src/shared/cluster/facts';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { became, leads, stands, timedOut, votes } from './clusterScript';

/** The run began at 1000 on the nodes' clock; node 1, leader of term 3, is to crash at 5000. */
const CRASH: Disturbance = {
  scheduledMs: 5000,
  happenedMs: 5000.1,
  oldLeader: 1,
  oldTerm: 3,
  live: [2, 3, 4, 5],
};

const PLAN = { runId: 'a-run', trial: 0, setup: experimentSetup(experimentSchema.parse({})), originMs: 1000 };

function finish(
  facts: readonly StampedFact[],
  disturbance = CRASH,
  cluster: Partial<ClusterSettings> = {},
  endMs = 20_000,
): FinishedTrial {
  const watch = new TrialObserver();
  watch.disturbed(disturbance);
  for (const fact of facts) watch.observe(fact);
  const experiment = experimentSchema.parse({ seed: 7, cluster: { ...DEFAULT_SETTINGS, ...cluster } });
  return finishTrial(
    { runId: 'a-run', trial: 12, setup: experimentSetup(experiment), originMs: 1000 },
    watch,
    endMs,
  );
}

/** Node 2 times out, stands in term 4 and is elected by 3 and 4. */
const SIMPLE = [
  timedOut(5100, 2, 0.01),
  ...stands(5100, 2, 4),
  ...votes(5101, 3, 2, 4),
  ...votes(5101, 4, 2, 4),
  ...votes(5101, 5, 2, 4),
  ...leads(5103, 2, 4, [3, 4, 5]),
];

describe('a trial that recovers', () => {
  it('uses the run’s time axis, and measures downtime from the scheduled crash', () => {
    expect(finish(SIMPLE).trial).toMatchObject({
      runId: 'a-run',
      trial: 12,
      seed: 7,
      nodes: 5,
      alive: 4,
      scheduledCrashMs: 4000,
      crashMs: expect.closeTo(4000.1, 6) as number,
      detectedMs: 4100,
      electedMs: 4103,
      recoveredMs: 4106,
      downtimeMs: 106,
      oldLeader: 1,
      newLeader: 2,
      oldTerm: 3,
      newTerm: 4,
      termsUsed: 1,
      clean: true,
      outcome: 'recovered',
      firstTermSplit: false,
    });
  });

  it('has null in the columns that its kind does not measure', () => {
    const watch = new TrialObserver();
    watch.disturbed(CRASH);
    expect(finishTrial(PLAN, watch, 9000, { clientDowntimeMs: 3 }).trial).toMatchObject({
      ...NOT_MEASURED,
      clientDowntimeMs: 3,
    });
    expect(finishTrial(PLAN, watch, 9000, {}).trial).toMatchObject(NOT_MEASURED);
  });

  it('has zero downtime if the recovery is dated before the disturbance', () => {
    const watch = new TrialObserver();
    for (const fact of leads(4000, 1, 3, [2, 3, 4, 5])) watch.observe(fact);
    watch.disturbed(CRASH);
    watch.setLive([1, 2, 3, 4, 5]);
    watch.recoverWithOldLeader({ leader: 1, term: 3 }, 4999);
    expect(finishTrial(PLAN, watch, 9000).trial.downtimeMs).toBe(0);
  });

  it('cannot be finished without a disturbance', () => {
    expect(() => finishTrial(PLAN, new TrialObserver(), 9000)).toThrow('without a disturbance');
  });

  it('matches the trial record schema', () => {
    expect(trialRecordSchema.parse(finish(SIMPLE).trial)).toEqual(finish(SIMPLE).trial);
  });

  it('has a record of every term that had a candidate', () => {
    expect(finish(SIMPLE).terms).toEqual([
      {
        runId: 'a-run',
        trial: 12,
        term: 4,
        candidates: [2],
        votes: [2, 3, 4, 5].map((voter) => ({ voter, candidate: 2 })),
        leader: 2,
        outcome: 'won',
        startedMs: 4100,
        endedMs: 4103,
      },
    ]);
  });

  it('counts a split first term', () => {
    const { trial, terms } = finish([
      timedOut(5100, 2),
      timedOut(5100, 3),
      ...stands(5100, 2, 4),
      ...stands(5100, 3, 4),
      ...votes(5101, 4, 2, 4),
      ...votes(5101, 5, 3, 4),
      timedOut(5300, 2),
      ...stands(5300, 2, 5),
      became(5301, 3, 'follower', 5),
      ...[3, 4, 5].flatMap((voter) => votes(5301, voter, 2, 5)),
      ...leads(5303, 2, 5, [3, 4, 5]),
    ]);
    expect(trial).toMatchObject({ splitTerms: 1, termsUsed: 2, firstTermSplit: true, detectedMs: 4100 });
    expect(terms.map(({ term, outcome }) => [term, outcome])).toEqual([
      [4, 'split'],
      [5, 'won'],
    ]);
    expect(terms[0]).toMatchObject({ candidates: [2, 3], leader: null, startedMs: 4100 });
  });

  it('does not mistake the old leader for the new one', () => {
    const before = leads(4000, 1, 3, [2, 3, 4, 5]);
    expect(finish([...before, ...SIMPLE]).trial).toMatchObject({ newLeader: 2, newTerm: 4 });
    expect(finish(before).trial.outcome).toBe('capped');
  });

  it('ends at its first recovery, whatever comes later', () => {
    const later = [...stands(5500, 3, 5), became(5505, 2, 'follower', 5), ...leads(5510, 3, 5, [2, 4, 5])];
    expect(finish([...SIMPLE, ...later])).toEqual(finish(SIMPLE));
  });

  it('ignores an election timeout from before the crash, even if it is reported afterwards', () => {
    expect(finish([timedOut(4999, 3, 5), ...SIMPLE]).trial).toMatchObject({ detectedMs: 4100, clean: true });
  });
});

describe('a trial that hits its time cap', () => {
  it('is censored: what it did not reach is null', () => {
    expect(finish([timedOut(5100, 2), ...stands(5100, 2, 4)], CRASH, {}, 6000).trial).toMatchObject({
      detectedMs: 4100,
      electedMs: null,
      recoveredMs: null,
      downtimeMs: null,
      newLeader: null,
      newTerm: null,
      termsUsed: null,
      outcome: 'capped',
    });
  });

  it('leaves out a term that is not yet decided', () => {
    expect(finish(stands(5100, 2, 4), CRASH, {}, 6000).terms).toEqual([]);
  });
});

describe('contamination', () => {
  it('allows min(one-way latency, range width ÷ 20), but at least 0.25 ms', () => {
    const at = (latencyMs: number, min: number, max: number): number =>
      contaminationThresholdMs({
        nodes: 5,
        latency: { kind: 'fixed', ms: latencyMs },
        electionTimeoutMinMs: min,
        electionTimeoutMaxMs: max,
      });
    expect(at(0, 150, 300)).toBe(0.25);
    expect(at(2, 150, 300)).toBe(2);
    expect(at(15, 150, 300)).toBe(7.5);
    expect(at(15, 150, 155)).toBe(0.25);
    expect(at(15, 150, 150)).toBe(0.25);
  });

  it("marks a trial in which a live node's election timer was late", () => {
    const late = [timedOut(5100, 2, 0.3), ...SIMPLE.slice(1)];
    expect(finish(late).trial).toMatchObject({ maxTimerLateMs: 0.3, clean: false });
    expect(finish(late, CRASH, { latency: { kind: 'fixed', ms: 1 } }).trial.clean).toBe(true);
    expect(finish([timedOut(5100, 2, 0.25), ...SIMPLE.slice(1)]).trial.clean).toBe(true);
  });

  it('marks a trial whose last heartbeat before the crash was late: the timers run from there', () => {
    const heartbeat = (atMs: number, node: number, lateMs: number): StampedFact => ({
      atMs,
      node,
      fact: { type: 'timerFired', timer: 'heartbeat', deadlineMs: atMs - lateMs, lateMs },
    });
    const late = (atMs: number, node: number) => finish([heartbeat(atMs, node, 0.4), ...SIMPLE]).trial;
    expect(late(4950, 1)).toMatchObject({ maxTimerLateMs: 0.4, clean: false });
    expect(late(5001, 1).clean).toBe(true);
    expect(late(4950, 2).clean).toBe(true);
    const again = finish([heartbeat(4900, 1, 0.4), heartbeat(4975, 1, 0), ...SIMPLE]).trial;
    expect(again.clean).toBe(true);
  });

  it('does not mark a trial whose crash came late, but before that could matter', () => {
    const { trial } = finish(SIMPLE, { ...CRASH, happenedMs: 5002, harmfulLateMs: 0 });
    expect(trial).toMatchObject({ crashMs: 4002, clean: true });
  });

  it('marks a trial whose crash came late', () => {
    const { trial } = finish(SIMPLE, { ...CRASH, happenedMs: 5002 });
    expect(trial).toMatchObject({ maxTimerLateMs: 2, clean: false });
  });

  it('ignores irrelevant timers: the old leader’s, and those after recovery', () => {
    expect(finish([timedOut(5050, 1, 9), ...SIMPLE, timedOut(5400, 3, 9)]).trial.clean).toBe(true);
  });
});

describe('an observation trial', () => {
  it('reports the time without a leader as downtime, and the leader at its end', () => {
    const watch = new TrialObserver();
    watch.disturbed(CRASH);
    for (const fact of SIMPLE) watch.observe(fact);
    const experiment = experimentSchema.parse({ kind: 'steady', observeMs: 2000 });
    const causes = { lateHeartbeat: 0, lostDatagrams: 2, stall: 0, paused: 0, asymmetricLink: 0 };
    const { trial, terms } = finishObservation(
      { runId: 'a-run', trial: 0, setup: experimentSetup(experiment), originMs: 1000 },
      watch,
      { observedMs: 2000, leaderlessMs: 12.5, spuriousElections: 3, causes },
      { leader: 2, term: 4 },
    );
    expect(trial).toMatchObject({
      kind: 'steady',
      outcome: 'observed',
      observedMs: 2000,
      downtimeMs: 12.5,
      recoveredMs: null,
      newLeader: 2,
      termsUsed: 1,
      spuriousElections: 3,
      spuriousLostDatagrams: 2,
      spuriousStall: 0,
      clientDowntimeMs: null,
    });
    expect(terms.map(({ outcome }) => outcome)).toEqual(['won']);
  });
});

describe('the terms of a trial', () => {
  it('exclude those that ended before its disturbance', () => {
    const before = [...stands(4000, 5, 4), became(4500, 5, 'follower', 4)];
    const { terms } = finish([...before, ...stands(5100, 2, 5), ...leads(5110, 2, 5, [3, 4, 5])]);
    expect(terms.map(({ term }) => term)).toEqual([5]);
  });

  it('are classified by which servers were connected when they began', () => {
    const watch = new TrialObserver();
    watch.disturbed(CRASH);
    for (const fact of [...stands(5100, 2, 4), ...stands(5300, 3, 5), ...leads(5310, 3, 5, [2, 4, 5])]) {
      watch.observe(fact);
    }
    const state = {
      up: new Set([2, 3, 4, 5]),
      paused: new Set<number>(),
      voters: [1, 2, 3, 4, 5],
      leaving: [],
    };
    const faults = new FaultHistory({ ...state, isCut: (from, to) => from === 2 || to === 2 });
    faults.add({ ...state, fromMs: 5200, isCut: () => false });
    const { terms } = finishTrial(
      {
        runId: 'a-run',
        trial: 0,
        setup: experimentSetup(experimentSchema.parse({})),
        originMs: 0,
        faults,
      },
      watch,
      9000,
    );
    expect(terms.map(({ outcome }) => outcome)).toEqual(['noQuorum', 'won']);
  });
});

describe('delays that nodes do not report as facts', () => {
  const trialWith = (...waits: NodeWait[]) => {
    const observer = new TrialObserver();
    observer.disturbed(CRASH);
    for (const fact of SIMPLE) observer.observe(fact);
    for (const wait of waits) observer.waited(wait);
    return finishTrial(PLAN, observer, 20_000).trial;
  };

  it('contaminate the trial if a timer was due but cancelled', () => {
    const cancelled = { node: 3, kind: 'cancelledTimer', fromMs: 5100.5, forMs: 0.5 } as const;
    expect(trialWith(cancelled)).toMatchObject({ clean: false, maxTimerLateMs: 0.5 });
    expect(trialWith({ ...cancelled, fromMs: 4000 }).clean).toBe(true);
  });

  it('contaminate the trial if a write takes more than a twentieth of the range', () => {
    const write = { node: 3, kind: 'write', fromMs: 5101 } as const;
    expect(trialWith({ ...write, forMs: 7 }).clean).toBe(true);
    expect(trialWith({ ...write, forMs: 8 }).clean).toBe(false);
  });

  it('give an added delay of the first candidate’s lateness plus its write', () => {
    const { addedDelayMs } = trialWith(
      { node: 3, kind: 'write', fromMs: 5101, forMs: 5 },
      { node: 2, kind: 'write', fromMs: 5100, forMs: 0.7 },
    );
    expect(addedDelayMs).toBeCloseTo(0.71, 6);
  });
});
