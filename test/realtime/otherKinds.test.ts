import { describe, expect, it } from 'vitest';
import { CALM } from '../processes/support';
import { LONG_OUTAGE_MS, play } from '../processes/play';

describe('rejoin, steady and workload on real processes', () => {
  it('rejoin-after-partition: without PreVote the term is inflated and the leader deposed', async () => {
    const { summary, trials } = await play({ kind: 'rejoin-after-partition', outageMs: LONG_OUTAGE_MS });
    for (const trial of trials) {
      expect(trial.termInflation).toBeGreaterThan(0);
      expect(trial).toMatchObject({ leaderDeposed: true, outcome: 'recovered', alive: 3 });
      expect(trial.newTerm).toBeGreaterThan(trial.oldTerm + trial.termInflation!);
      expect(trial.downtimeMs).toBeGreaterThan(0);
    }
    expect(summary.rejoin?.inflated.successes).toBe(2);
  });

  it('rejoin-after-partition: with PreVote there is no inflation, and the leader stays', async () => {
    const { summary, trials } = await play(
      { kind: 'rejoin-after-partition', outageMs: LONG_OUTAGE_MS },
      { ...CALM, preVote: true, checkQuorum: true },
    );
    for (const trial of trials) {
      expect(trial).toMatchObject({ termInflation: 0, leaderDeposed: false, termsUsed: 0 });
      expect(trial.newLeader).toBe(trial.oldLeader);
      // No longer than the links were late.
      expect(trial.downtimeMs).toBeCloseTo(trial.crashMs - trial.scheduledCrashMs, 2);
    }
    expect(summary.rejoin?.leaderDeposed.successes).toBe(0);
  });

  it('steady: a one-way link cut causes spurious elections whose cause is identified', async () => {
    const timeline = [
      { atMs: 50, action: { type: 'transfer', to: 1 } },
      { atMs: 1000, action: { type: 'cut', from: 1, to: 2, both: false } },
    ];
    const { summary, trials } = await play(
      { kind: 'steady', observeMs: 4000, trials: 1, conditions: { timeline } },
      CALM,
    );
    expect(trials[0]).toMatchObject({ kind: 'steady', outcome: 'observed' });
    expect(trials[0]!.observedMs).toBeCloseTo(4000, 2);
    expect(trials[0]!.spuriousElections).toBeGreaterThan(0);
    expect(summary.spurious!.causes.asymmetricLink).toBe(trials[0]!.spuriousElections);
  });

  it('steady: the cause is identified when CheckQuorum makes an unanswered leader step down', async () => {
    const timeline = [
      { atMs: 50, action: { type: 'transfer', to: 1 } },
      { atMs: 1000, action: { type: 'pause', node: 2 } },
      { atMs: 1000, action: { type: 'pause', node: 3 } },
      { atMs: 1000 + LONG_OUTAGE_MS, action: { type: 'resume', node: 2 } },
      { atMs: 1000 + LONG_OUTAGE_MS, action: { type: 'resume', node: 3 } },
    ];
    const { summary, trials } = await play(
      { kind: 'steady', observeMs: 4000, trials: 1, conditions: { timeline } },
      { ...CALM, preVote: true, checkQuorum: true },
    );
    expect(summary.spurious!.causes).toMatchObject({ unknown: 0 });
    expect(trials[0]!.spuriousPaused).toBeGreaterThan(0);
  });

  it('steady: undisturbed, a cluster on loopback keeps its leader', async () => {
    const { trials } = await play(
      { kind: 'steady', observeMs: 800, trials: 1 },
      { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 50 },
    );
    expect(trials[0]).toMatchObject({ spuriousElections: 0, downtimeMs: 0, termsUsed: 0 });
  });

  it('workload: commands are acknowledged, and a leader crash shows as the longest gap between them', async () => {
    const timeline = [{ atMs: 400, action: { type: 'crash', node: 'leader' } }];
    const { summary, trials } = await play(
      { kind: 'workload', observeMs: 4000, trials: 1, conditions: { timeline } },
      { ...CALM, clientLoadPerSecond: 100 },
    );
    const [trial] = trials;
    expect(trial!.acknowledgedCommands).toBeGreaterThan(100);
    expect(trial!.clientDowntimeMs).toBeGreaterThan(100);
    expect(trial!.downtimeMs).toBeGreaterThan(100);
    expect(trial!.commitP50Ms).toBeLessThan(trial!.commitP99Ms!);
    expect(summary.clients?.acknowledged).toBe(trial!.acknowledgedCommands);
  });

  it('workload: an overloaded cluster keeps working, and exactly one warning is printed', async () => {
    // With these writes, the clients complete far fewer commands than are offered, on any machine.
    const environment = { persist: { kind: 'fixed', ms: 200 } };
    const { summary, events } = await play(
      { kind: 'workload', observeMs: 3500, environment },
      { electionTimeoutMinMs: 1500, electionTimeoutMaxMs: 3000, clientLoadPerSecond: 5000 },
    );
    expect(summary.clients?.commandsPerSecond).toBeGreaterThan(100);
    expect(events).toEqual([
      'Clients are throttled: the cluster handles fewer than the offered 5000 commands per second',
    ]);
  });
});
