// @module-tag slow
import { describe, expect, it } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { bootstrapMean } from '../../../src/lab/statistics/bootstrap';
import { EXPERIMENT_KINDS } from '../../../src/shared/experiment/experimentKinds';
import { trialRecordSchema } from '../../../src/shared/results/trialColumns';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import type { FaultAction } from '../../../src/shared/experiment/faultSchedule';
import { simulated, summaryOf, trialsOf } from './experiments';

const CLIENTS = { clientLoadPerSecond: 100 };

function meanOf(trials: readonly TrialRecord[]): { readonly low: number; readonly high: number } {
  const interval = bootstrapMean(
    trials.map(({ downtimeMs }) => downtimeMs!),
    1,
  );
  return interval!;
}

describe.each(EXPERIMENT_KINDS)('%s', (kind) => {
  const wild = {
    kind,
    trials: 6,
    environment: {
      clockDriftPpm: 500,
      timerQuantumMs: 0.5,
      lossBursts: { meanGapMs: 500, meanLengthMs: 20 },
    },
  };
  const cluster = { ...CLIENTS, loss: 0.02, preVote: true };

  it('is byte-for-byte reproducible from its seed, and each trial is independent', () => {
    const texts = [
      simulated(wild, cluster),
      simulated(wild, cluster),
      simulated({ ...wild, seed: 2 }, cluster),
    ].map((experiment) => JSON.stringify([...simulateTrials({ experiment })]));
    expect(texts[0]).toBe(texts[1]);
    expect(texts[0]).not.toBe(texts[2]);
    const alone = [...simulateTrials({ experiment: simulated(wild, cluster) }, 4, 5)];
    expect(JSON.stringify(alone[0])).toBe(JSON.stringify((JSON.parse(texts[0]!) as unknown[])[4]));
  });

  it('produces trial records that match the schema', () => {
    for (const trial of trialsOf(simulated(wild, cluster))) {
      expect(trialRecordSchema.parse(trial)).toEqual(trial);
      expect(trial).toMatchObject({
        kind,
        outcome: kind === 'steady' || kind === 'workload' ? 'observed' : 'recovered',
      });
    }
  });
});

describe('a leader crash', () => {
  it('takes as long in the full simulation as in the heartbeat-only fast path', () => {
    const quick = meanOf(trialsOf(simulated({ trials: 1500 })));
    // A deed in a timeline that changes nothing.
    const timeline = [{ atMs: 0, action: { type: 'mend', from: 2, to: 3 } }];
    const whole = meanOf(trialsOf(simulated({ trials: 1500, conditions: { timeline } })));
    expect(whole.low).toBeLessThan(quick.high);
    expect(quick.low).toBeLessThan(whole.high);
  });

  it('on a lossy network is detected equally fast in the full simulation and the fast path', () => {
    const noticed = (given: object) => {
      const trials = trialsOf(simulated({ trials: 1500, ...given }, { loss: 0.2 }));
      const interval = bootstrapMean(
        trials.map(({ detectedMs, crashMs }) => detectedMs! - crashMs),
        1,
      );
      return interval!;
    };
    const quick = noticed({});
    const whole = noticed({
      conditions: { timeline: [{ atMs: 0, action: { type: 'mend', from: 2, to: 3 } }] },
    });
    expect(whole.low).toBeLessThan(quick.high);
    expect(quick.low).toBeLessThan(whole.high);
  });

  it('lasts half a heartbeat longer when client traffic keeps resetting the followers’ timers', () => {
    const alone = meanOf(trialsOf(simulated({ trials: 300 })));
    const served = meanOf(trialsOf(simulated({ trials: 300 }, { clientLoadPerSecond: 500 })));
    expect(served.low - alone.high).toBeLessThan(37.5);
    expect(served.high - alone.low).toBeGreaterThan(37.5);
  });

  it('lasts longer for clients, by one commit plus the wait for the next command', () => {
    for (const { downtimeMs, clientDowntimeMs } of trialsOf(simulated({}, CLIENTS))) {
      expect(clientDowntimeMs!).toBeGreaterThan(downtimeMs! - 15);
      expect(clientDowntimeMs!).toBeLessThan(downtimeMs! + 40);
    }
  });
});

describe('client downtime', () => {
  it('counts from the last acknowledgement before the disturbance, whatever its timing', () => {
    // A command every 50 ms, acknowledged 10 ms later; the next after the election waits for none.
    const trials = trialsOf(simulated({}, { clientLoadPerSecond: 20 }));
    const beyond = trials.map(({ downtimeMs, clientDowntimeMs }) => clientDowntimeMs! - downtimeMs!);
    expect(Math.max(...beyond)).toBeGreaterThan(40);
    expect(Math.max(...beyond)).toBeLessThan(70);
    expect(Math.min(...beyond)).toBeLessThan(20);
  });
});

describe('a cold start', () => {
  it('has no old leader, and lasts at least the shortest timeout and three messages', () => {
    for (const trial of trialsOf(simulated({ kind: 'cold-start' }))) {
      expect(trial).toMatchObject({ oldLeader: null, alive: 5, crashMs: 0, outcome: 'recovered' });
      expect(trial.downtimeMs!).toBeGreaterThan(165);
    }
  });

  it('with unequal logs is won by a server with one of the longer logs', () => {
    const environment = { extraEntries: [0, 1, 2, 3, 3] };
    const winners = trialsOf(simulated({ kind: 'cold-start', environment })).map(
      ({ newLeader }) => newLeader,
    );
    expect(new Set(winners)).toEqual(new Set([3, 4, 5]));
  });
});

describe.each(['leader-partition', 'leader-pause'])('%s', (kind) => {
  it('that outlasts the timeouts looks like a leader crash to the other nodes', () => {
    const crashes = meanOf(trialsOf(simulated({ trials: 300 })));
    const trials = trialsOf(simulated({ kind, trials: 300 }));
    expect(trials.every(({ termsUsed, newLeader }) => termsUsed! > 0 && newLeader !== 1)).toBe(true);
    expect(meanOf(trials).low).toBeLessThan(crashes.high);
    expect(meanOf(trials).high).toBeGreaterThan(crashes.low);
  });

  it('that is shorter than any timeout needs no election, and recovers as soon as it ends', () => {
    for (const trial of trialsOf(simulated({ kind, outageMs: 50 }))) {
      expect(trial).toMatchObject({ termsUsed: 0, newLeader: 1, electedMs: null, detectedMs: null });
      expect(trial.downtimeMs).toBeCloseTo(50, 6);
    }
  });

  it('of intermediate length may or may not cause an election', () => {
    const trials = trialsOf(simulated({ kind, outageMs: 120 }));
    const elections = trials.filter(({ termsUsed }) => termsUsed! > 0).length;
    expect(elections).toBeGreaterThan(5);
    expect(elections).toBeLessThan(35);
  });
});

describe('a leader removal', () => {
  it('ends without waiting for a timeout: commit, TimeoutNow, votes, first heartbeat', () => {
    for (const trial of trialsOf(simulated({ kind: 'leader-removal' }))) {
      expect(trial).toMatchObject({ outcome: 'recovered', alive: 4, termsUsed: 1, detectedMs: null });
      expect(trial.newLeader).not.toBe(trial.oldLeader);
      // Six messages, of 5 ms each.
      expect(trial.downtimeMs!).toBeGreaterThanOrEqual(30);
      expect(trial.downtimeMs!).toBeLessThan(40);
    }
  });

  it('in a fault schedule can be undone, and the node becomes a voter again', () => {
    const timeline = [
      { atMs: 100, action: { type: 'remove', node: 5 } },
      { atMs: 1000, action: { type: 'add', node: 5 } },
      // Without 5, nobody has a majority of these.
      { atMs: 2000, action: { type: 'crash', node: 2 } },
      { atMs: 2000, action: { type: 'crash', node: 3 } },
    ];
    const steady = { kind: 'steady', observeMs: 5000, trials: 5, conditions: { timeline } };
    expect(summaryOf(simulated(steady)).downtimeMs.max).toBe(0);
  });
});

describe('a leader crash with a fault schedule', () => {
  const conditions = (timeline: readonly { atMs: number; action: FaultAction }[]) => ({ timeline });

  it('that kills two more servers has terms without a quorum until one is back, as on real processes', () => {
    const down = [2, 3].map((node) => ({ atMs: 1, action: { type: 'crash' as const, node } }));
    const timeline = [...down, { atMs: 2000, action: { type: 'restart' as const, node: 2 } }];
    const { failedTerms } = summaryOf(simulated({ trials: 10, conditions: conditions(timeline) }));
    expect(failedTerms.noQuorum).toBeGreaterThan(30);
    expect(failedTerms.lost! + failedTerms.preempted!).toBeLessThan(failedTerms.noQuorum / 5);
  });
});

describe('a rejoin after a partition', () => {
  const rejoin = { kind: 'rejoin-after-partition' };

  it('without PreVote always comes back with a higher term, and deposes the leader', () => {
    const { rejoin: seen, downtimeMs } = summaryOf(simulated(rejoin));
    expect(seen).toMatchObject({ inflated: { value: 1, n: 40 }, leaderDeposed: { value: 1 } });
    expect(seen!.termInflation.mean).toBeGreaterThan(3);
    expect(downtimeMs.min).toBeGreaterThan(15);
  });

  it('with PreVote never comes back with a higher term', () => {
    const { rejoin: seen, downtimeMs } = summaryOf(simulated(rejoin, { preVote: true }));
    expect(seen).toMatchObject({ inflated: { successes: 0, n: 40 }, termInflation: { max: 0 } });
    expect(downtimeMs.p50).toBe(0);
  });

  it('with PreVote and CheckQuorum never deposes the leader', () => {
    const { rejoin: seen, downtimeMs } = summaryOf(simulated(rejoin, { preVote: true, checkQuorum: true }));
    expect(seen).toMatchObject({ inflated: { successes: 0 }, leaderDeposed: { successes: 0, n: 40 } });
    expect(downtimeMs.max).toBe(0);
  });

  it('does not count the terms that passed during the isolation', () => {
    const { failedTerms, termsUsed } = summaryOf(simulated(rejoin));
    expect(termsUsed.mean).toBeGreaterThan(4);
    expect(failedTerms.preempted).toBeLessThan(60);
  });
});

describe('a steady cluster', () => {
  const steady = { kind: 'steady', trials: 10 };
  const perHour = (given: object, cluster: object): number =>
    summaryOf(simulated({ ...steady, ...given }, cluster)).spurious!.perHour!.value;

  it('on a good network has no spurious elections, reported with an upper bound', () => {
    const { spurious, downtimeMs } = summaryOf(simulated(steady));
    expect(spurious).toMatchObject({ elections: 0, observedMs: 100_000, perHour: { value: 0, low: 0 } });
    expect(spurious!.perHour!.high).toBeCloseTo(3.689 * 36, 0);
    expect(downtimeMs.max).toBe(0);
  });

  it('has more spurious elections as the minimum timeout nears heartbeat plus latency', () => {
    const latency = { kind: 'normal', meanMs: 20, sdMs: 10 };
    const rates = [140, 115, 100].map((electionTimeoutMinMs) =>
      perHour({}, { latency, electionTimeoutMinMs, electionTimeoutMaxMs: 160 }),
    );
    expect(rates[0]).toBe(0);
    expect(rates[1]).toBeLessThan(rates[2]! / 2);
    expect(rates[2]).toBeGreaterThan(200);
  });

  it('that loses datagrams attributes its spurious elections to the loss', () => {
    const { spurious, downtimeMs } = summaryOf(simulated(steady, { loss: 0.2 }));
    expect(spurious!.elections).toBeGreaterThan(50);
    expect(spurious!.causes.lostDatagrams).toBe(spurious!.elections);
    expect(downtimeMs.min).toBeGreaterThan(0);
  });

  it('also counts elections after a leader steps down under CheckQuorum', () => {
    const guarded = { loss: 0.4, preVote: true, checkQuorum: true };
    const { spurious, termsUsed } = summaryOf(simulated(steady, guarded));
    expect(termsUsed.mean).toBeGreaterThan(1);
    expect(spurious!.elections).toBeGreaterThan(10);
    expect(spurious!.causes.lostDatagrams).toBe(spurious!.elections);
  });

  it.each<[string, object, object, string]>([
    ['a network that is late', {}, { latency: { kind: 'exponential', meanMs: 100 } }, 'lateHeartbeat'],
    [
      'disks that stand still now and then',
      { environment: { persist: { kind: 'lognormal', medianMs: 1, sigma: 3 } } },
      { clientLoadPerSecond: 20 },
      'stall',
    ],
  ])('whose leaders step down because of %s reports that cause', (_what, given, cluster, cause) => {
    const guarded = { preVote: true, checkQuorum: true, ...cluster };
    const { elections, causes } = summaryOf(simulated({ ...steady, ...given }, guarded)).spurious!;
    expect(elections).toBeGreaterThan(5);
    expect(causes.unknown).toBe(0);
    expect({ ...causes }[cause]).toBeGreaterThan(elections * 0.6);
  });

  it('with clients loses fewer leaders, because commands also reset the timers', () => {
    expect(perHour({}, { loss: 0.2, clientLoadPerSecond: 50 })).toBeLessThan(perHour({}, { loss: 0.2 }) / 10);
  });

  it.each<[string, object, object, string]>([
    ['a network that is late', {}, { latency: { kind: 'exponential', meanMs: 60 } }, 'lateHeartbeat'],
    [
      'timers that stand still now and then',
      { environment: { timerNoise: { kind: 'lognormal', medianMs: 1, sigma: 3 } } },
      {},
      'stall',
    ],
    [
      'bursts of loss',
      { environment: { lossBursts: { meanGapMs: 2000, meanLengthMs: 300 } } },
      {},
      'lostDatagrams',
    ],
  ])('with %s attributes most spurious elections to that cause', (_what, given, cluster, cause) => {
    const { elections, causes } = summaryOf(simulated({ ...steady, ...given }, cluster)).spurious!;
    expect(elections).toBeGreaterThan(10);
    expect({ ...causes }[cause]).toBeGreaterThan(elections * 0.6);
  });

  it.each<[string, FaultAction, string]>([
    ['paused leader', { type: 'pause', node: 'leader' }, 'paused'],
    [
      'link from the leader that is cut',
      { type: 'cut', from: 'leader', to: 3, both: false },
      'asymmetricLink',
    ],
    ['server that is isolated', { type: 'isolate', node: 3 }, 'lostDatagrams'],
  ])('counts one spurious election for a %s, with its cause', (_what, action, cause) => {
    const timeline = [{ atMs: 2000, action }];
    const experiment = simulated({ kind: 'steady', trials: 1, observeMs: 4000, conditions: { timeline } });
    const { elections, causes } = summaryOf(experiment).spurious!;
    expect(elections).toBeGreaterThan(0);
    expect({ ...causes }[cause]).toBeGreaterThan(0);
  });

  it('whose leader crashes has no spurious election, but time without a leader', () => {
    const timeline = [
      { atMs: 1000, action: { type: 'crash', node: 'leader' } },
      { atMs: 2000, action: { type: 'restart', node: 'oldLeader' } },
    ];
    for (const trial of trialsOf(simulated({ ...steady, conditions: { timeline } }))) {
      expect(trial.spuriousElections).toBe(0);
      expect(trial.downtimeMs!).toBeGreaterThan(75);
      expect(trial.downtimeMs!).toBeLessThan(600);
      expect(trial.newTerm! - trial.oldTerm).toBeGreaterThan(0);
    }
  });
});

describe('a workload', () => {
  it('can arrive as a Poisson process with the same mean rate', () => {
    const trials = simulated({ kind: 'workload', trials: 4 }, { ...CLIENTS, arrivals: 'poisson' });
    const { clients } = summaryOf(trials);
    expect(clients?.commandsPerSecond).toBeGreaterThan(0.8 * CLIENTS.clientLoadPerSecond);
    expect(clients?.commandsPerSecond).toBeLessThan(1.2 * CLIENTS.clientLoadPerSecond);
    expect(clients?.commandsPerSecond).not.toBe(CLIENTS.clientLoadPerSecond);
  });

  it('on a healthy cluster commits each command in one round trip', () => {
    const { clients } = summaryOf(simulated({ kind: 'workload', trials: 4 }, CLIENTS));
    expect(clients).toMatchObject({ acknowledged: 4000, commandsPerSecond: 100 });
    expect(clients!.commitP50Ms).toBeCloseTo(10, 6);
    expect(clients!.downtimeMs.max).toBeCloseTo(10, 6);
  });

  it('waits for the disk of the leader or of a majority of followers, whichever comes last', () => {
    const environment = { persist: { kind: 'fixed', ms: 3 } };
    const { clients } = summaryOf(simulated({ kind: 'workload', trials: 2, environment }, CLIENTS));
    expect(clients!.commitP50Ms).toBeCloseTo(13, 6);
  });

  it('loses no command when the leader is gone for a while', () => {
    const timeline = [
      { atMs: 3000, action: { type: 'isolate', node: 'leader' } },
      { atMs: 5000, action: { type: 'heal' } },
    ];
    const { clients } = summaryOf(
      simulated({ kind: 'workload', trials: 4, conditions: { timeline } }, CLIENTS),
    );
    expect(clients!.acknowledged).toBeGreaterThan(3990);
    expect(clients!.downtimeMs.min).toBeGreaterThan(150);
    expect(clients!.commitP99Ms).toBeGreaterThan(100);
  });
});
