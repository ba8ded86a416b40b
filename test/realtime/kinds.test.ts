import { describe, expect, it } from 'vitest';
import { CALM } from '../processes/support';
import { LONG_OUTAGE_MS, play } from '../processes/play';

/** The shortest timeout, less the longest time since the last heartbeat; half of it, as that one may have been late. */
const SOONEST_MS = (150 - 75) / 2;

describe('on real processes', () => {
  it('leader-crash: with unequal logs, only a node as up to date as a majority wins', async () => {
    const environment = { extraEntries: [3, 3, 2, 1, 0] };
    const { summary, trials } = await play({ environment, trials: 6 }, { nodes: 5 });
    // A leader that is deposed at once has already repaired shorter logs, whose nodes can then win.
    const firstWins = trials.filter(
      (trial) =>
        trial.termsUsed ===
        1 + trial.splitTerms + trial.preemptedTerms + trial.refusedTerms + trial.lostTerms,
    );
    expect(firstWins).not.toEqual([]);
    for (const { oldLeader, newLeader } of firstWins) {
      const others = [1, 2, 3, 4, 5].filter((node) => node !== oldLeader);
      expect(others.slice(0, 2)).toContain(newLeader);
    }
    expect(summary.failedTerms.noQuorum).toBe(0);
  });

  it('leader-pause: a new leader is elected after the timeout, and the stale leader follows it', async () => {
    const { trials } = await play({ kind: 'leader-pause', outageMs: LONG_OUTAGE_MS });
    for (const trial of trials) {
      expect(trial).toMatchObject({ kind: 'leader-pause', outcome: 'recovered', alive: 2 });
      expect(trial.newLeader).not.toBe(trial.oldLeader);
      expect(trial.downtimeMs).toBeGreaterThan(SOONEST_MS);
    }
  });

  it('leader-removal: a successor leads without a timeout, and the old leader votes in the next trial', async () => {
    const { trials } = await play({ kind: 'leader-removal', trials: 3 }, CALM);
    for (const trial of trials) {
      expect(trial).toMatchObject({ kind: 'leader-removal', outcome: 'recovered', alive: 2 });
      expect(trial.newLeader).not.toBe(trial.oldLeader);
    }
    // At least one election was not held up by a busy machine.
    expect(Math.min(...trials.map(({ downtimeMs }) => downtimeMs!))).toBeLessThan(CALM.electionTimeoutMinMs);
  });

  it('leader-partition: an isolated leader is replaced, and follows the new leader on its return', async () => {
    const { trials } = await play({ kind: 'leader-partition', outageMs: LONG_OUTAGE_MS, trials: 4 });
    for (const trial of trials) {
      expect(trial).toMatchObject({ kind: 'leader-partition', outcome: 'recovered', alive: 2 });
      expect(trial.newLeader).not.toBe(trial.oldLeader);
      expect(trial.downtimeMs).toBeGreaterThan(SOONEST_MS);
    }
    // Nodes learn of the cut in advance, so it begins exactly on time unless the lab itself was late.
    expect(trials.map(({ crashMs, scheduledCrashMs }) => crashMs - scheduledCrashMs)).toContain(0);
  });

  it('leader-crash: client downtime is at least the cluster’s downtime', async () => {
    const { trials } = await play({ kind: 'leader-crash' }, { ...CALM, clientLoadPerSecond: 100 });
    for (const trial of trials) {
      expect(trial.outcome).toBe('recovered');
      // The last word before the crash may reach the lab after it, on a busy machine long after it.
      expect(trial.clientDowntimeMs).toBeGreaterThan(trial.downtimeMs! - 200);
    }
  });
});
