import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../../src/lab/faults/actions';
import { ownConditionsOf } from '../../../src/shared/experiment/ownConditions';
import type { ClusterSettings } from '../../../src/shared/cluster/settings';
import { passing } from '../fakeNodes';
import { LiveRun } from './liveRun';

let live: LiveRun;

const on = async (settings: Partial<ClusterSettings> = {}): Promise<LiveRun> => {
  live = await new LiveRun(settings).start();
  return live;
};

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(async () => {
  await passing(live.cluster.stop());
  vi.useRealTimers();
});

describe('leader-pause', () => {
  it('pauses the leader for the outage, and ends when the stale leader has become a follower', async () => {
    await on();
    await passing(live.run({ kind: 'leader-pause', outageMs: 400, trials: 2 }));
    expect(live.nodes.pauses.map(({ message }) => message.type)).toEqual([
      'pause',
      'resume',
      'pause',
      'resume',
    ]);
    const [stopped, resumed] = live.nodes.pauses;
    expect(resumed!.atMs - stopped!.atMs).toBeGreaterThan(398);
    expect(resumed!.atMs - stopped!.atMs).toBeLessThan(402);
    for (const trial of live.trials) {
      expect(trial).toMatchObject({ kind: 'leader-pause', outcome: 'recovered', alive: 4, termsUsed: 1 });
      expect(trial.downtimeMs).toBeCloseTo(160 + trial.crashMs - trial.scheduledCrashMs, 1);
    }
  });

  it('that is too short to be noticed costs only its own length, and the leader stays', async () => {
    await on();
    await passing(live.run({ kind: 'leader-pause', outageMs: 50, trials: 1 }));
    const [trial] = live.trials;
    expect(trial).toMatchObject({ newLeader: 1, oldLeader: 1, termsUsed: 0, electedMs: null });
    expect(trial!.downtimeMs).toBeGreaterThanOrEqual(50);
    expect(trial!.downtimeMs).toBeLessThan(52);
  });
});

describe('leader-partition', () => {
  it('cuts the leader off at the scheduled time without killing it, and heals the cut', async () => {
    await on();
    await passing(live.run({ kind: 'leader-partition', outageMs: 400, trials: 2 }));
    expect(live.nodes.signals).toEqual([]);
    for (const trial of live.trials) {
      expect(trial).toMatchObject({ kind: 'leader-partition', outcome: 'recovered', termsUsed: 1 });
      expect(trial.crashMs).toBe(trial.scheduledCrashMs);
      expect(trial.newLeader).not.toBe(trial.oldLeader);
      expect(trial.downtimeMs).toBeGreaterThanOrEqual(160);
      expect(trial.downtimeMs).toBeLessThan(164);
    }
    expect(live.cluster.snapshot().links).toEqual([]);
    expect(live.texts).toContain('A is isolated from all others');
    expect(live.texts).toContain('A rejoins the others');
  });
});

describe('rejoin-after-partition', () => {
  it('without PreVote lets the isolated follower depose the leader with its inflated term', async () => {
    await on();
    const summary = await passing(live.run({ kind: 'rejoin-after-partition', outageMs: 400, trials: 2 }));
    for (const trial of live.trials) {
      expect(trial.termInflation).toBe(2);
      expect(trial).toMatchObject({ leaderDeposed: true, outcome: 'recovered', termsUsed: 3, alive: 5 });
      expect(trial.downtimeMs).toBeGreaterThan(150);
    }
    expect(summary.rejoin).toMatchObject({ inflated: { successes: 2 }, leaderDeposed: { successes: 2 } });
  });

  it('with PreVote inflates no term, keeps the leader and has no downtime', async () => {
    await on({ preVote: true });
    const summary = await passing(live.run({ kind: 'rejoin-after-partition', outageMs: 400, trials: 2 }));
    for (const trial of live.trials) {
      expect(trial).toMatchObject({
        termInflation: 0,
        leaderDeposed: false,
        downtimeMs: 0,
        termsUsed: 0,
        newLeader: 1,
      });
    }
    expect(summary.rejoin).toMatchObject({ inflated: { successes: 0 }, leaderDeposed: { successes: 0 } });
  });
});

describe('cold-start', () => {
  it('kills all nodes, starts them simultaneously and measures downtime from then', async () => {
    await on();
    await passing(live.run({ kind: 'cold-start', trials: 2 }));
    expect(live.nodes.signals.filter(({ signal }) => signal === 'SIGKILL')).toHaveLength(10);
    const starts = live.nodes.sent.filter(({ message }) => message.type === 'peers').slice(5, 10);
    expect(new Set(starts.map(({ atMs }) => atMs)).size).toBe(1);
    for (const trial of live.trials) {
      expect(trial).toMatchObject({ kind: 'cold-start', oldLeader: null, oldTerm: 0, alive: 5 });
      expect(trial.outcome).toBe('recovered');
      expect(trial.downtimeMs).toBeGreaterThanOrEqual(160);
      expect(trial.downtimeMs).toBeLessThan(164);
    }
    expect(live.texts).toContain('A, B, C, D and E are killed at once (SIGKILL)');
    expect(live.texts).toContain('A, B, C, D and E start at once, from term 0');
  });

  it('reports a node that cannot read its log, and restarts the others', async () => {
    await on();
    live.nodes.failStart = ({ id }) => (id === 3 ? 'The log is damaged at byte 17' : null);
    const problem = 'Node C did not start: The log is damaged at byte 17';
    await expect(passing(live.run({ kind: 'cold-start' }))).rejects.toThrow(problem);
    expect(live.states()).toEqual(['running', 'running', 'crashed', 'running', 'running']);
    expect(live.texts).toContain(problem);
    expect(live.progress.at(-1)).toMatchObject({ state: 'failed', done: 0 });
    await vi.advanceTimersByTimeAsync(300);
    expect(live.cluster.members.leader).not.toBeNull();
  });

  /** Once, while all of a cold start's new processes have read their logs and wait. */
  function whileAllWait(then: () => void): void {
    const looking = setInterval(() => {
      const processes = live.nodes.forked.slice(5);
      if (processes.length < 5 || processes.some(({ config }) => config === null)) return;
      clearInterval(looking);
      setTimeout(then, 5);
    }, 1);
  }

  it('still starts the nodes if the run is stopped while they wait for their start', async () => {
    await on();
    whileAllWait(() => {
      live.stop.abort();
    });
    await passing(live.run({ kind: 'cold-start', trials: 2 }));
    expect(live.progress.at(-1)).toMatchObject({ state: 'stopped', done: 1 });
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('spoils the trial, and reports it, if a node dies while waiting for its start', async () => {
    await on();
    whileAllWait(() => {
      live.nodes.node(3).die(1, null);
    });
    await passing(live.run({ kind: 'cold-start', trials: 1 }));
    expect(live.texts).toContain('C died: its process exited with code 1');
    expect(live.texts).toContain('Retrying trial 0: C died');
    expect(live.trials).toMatchObject([{ trial: 0, alive: 5 }]);
  });
});

describe('a steady trial', () => {
  it('counts nothing if nothing happens', async () => {
    await on();
    const summary = await passing(live.run({ kind: 'steady', observeMs: 2000, trials: 2 }));
    for (const trial of live.trials) {
      expect(trial).toMatchObject({
        kind: 'steady',
        outcome: 'observed',
        observedMs: expect.closeTo(2000, 6) as number,
        downtimeMs: 0,
        spuriousElections: 0,
        newLeader: 1,
        termsUsed: 0,
        clientDowntimeMs: null,
      });
    }
    expect(summary.spurious).toMatchObject({ elections: 0 });
  });

  it('counts an election against a live leader, and the time until a majority follows again', async () => {
    await on();
    setTimeout(() => {
      live.nodes.elect(3);
    }, 1200);
    await passing(live.run({ kind: 'steady', observeMs: 2000, trials: 1 }));
    expect(live.trials[0]).toMatchObject({ spuriousElections: 1, newLeader: 3, termsUsed: 1 });
  });

  it('does not count a requested election, or one after a crash', async () => {
    await on();
    const timeline = [{ atMs: 300, action: { type: 'crash', node: 'leader' } }];
    await passing(live.run({ kind: 'steady', observeMs: 2000, trials: 1, conditions: { timeline } }));
    expect(live.trials[0]).toMatchObject({ spuriousElections: 0, newLeader: 2, termsUsed: 1 });
    expect(live.trials[0]!.downtimeMs).toBeGreaterThanOrEqual(159);
    expect(live.trials[0]!.downtimeMs).toBeLessThan(163);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });
});

describe('a workload trial', () => {
  it('counts acknowledgements, their latency, and the longest gap between them', async () => {
    await on({ clientLoadPerSecond: 100 });
    const timeline = [{ atMs: 500, action: { type: 'pause', node: 'leader' } }];
    const summary = await passing(
      live.run({ kind: 'workload', observeMs: 2000, trials: 1, conditions: { timeline } }),
    );
    const [trial] = live.trials;
    expect(trial!.acknowledgedCommands).toBeGreaterThan(190);
    expect(trial!.acknowledgedCommands).toBeLessThanOrEqual(201);
    expect(trial!.clientDowntimeMs).toBeGreaterThan(158);
    expect(trial!.clientDowntimeMs).toBeLessThan(300);
    expect(trial!.commitP50Ms).toBeLessThan(20);
    expect(trial!.commitP99Ms).toBeGreaterThan(100);
    expect(summary.clients).toMatchObject({ acknowledged: trial!.acknowledgedCommands });
  });
});

describe('client downtime', () => {
  it('counts from the last acknowledgement before the crash, even one before the trial began', async () => {
    // A command every 400 ms: hardly any in the time between the trial's begin and its crash.
    await on({ clientLoadPerSecond: 2.5 });
    await passing(live.run({ trials: 5, trialCapMs: 1000 }));
    expect(live.trials).toHaveLength(5);
    for (const trial of live.trials) expect(trial.clientDowntimeMs).toBeGreaterThan(395);
  });

  it('is null without a load, even if a user has written', async () => {
    await on();
    await passing(perform(live.cluster, { type: 'propose', key: 'x', value: '1' }));
    await passing(live.run({ trials: 1 }));
    expect(live.trials[0]!.clientDowntimeMs).toBeNull();
  });
});

describe('conditions', () => {
  it('every disturbance occurs at the configured fraction of the heartbeat interval', async () => {
    await on();
    await passing(live.run({ trials: 2, conditions: { crashOffset: 0.5 } }));
    const heartbeats = live.nodes.sent.filter(
      ({ message }) => message.type === 'heartbeat' && message.atMs !== undefined,
    );
    live.nodes.signals.forEach((kill, trial) => {
      const { message } = heartbeats[trial]!;
      const broadcastMs = message.type === 'heartbeat' ? message.atMs! : 0;
      expect(kill.atMs - broadcastMs).toBeGreaterThanOrEqual(37.5);
      expect(kill.atMs - broadcastMs).toBeLessThan(39);
    });
  });

  it('without a synchronised heartbeat the leader is asked for none before its crash', async () => {
    await on();
    await passing(live.run({ trials: 1, conditions: { synchronisedHeartbeat: false } }));
    const asked = live.nodes.sent.filter(
      ({ message }) => message.type === 'heartbeat' && message.atMs !== undefined,
    );
    expect(asked).toEqual([]);
    expect(live.trials).toHaveLength(1);
  });

  it("candidates' and single nodes' ranges hold during the run, and are gone after it", async () => {
    await on();
    const candidateTimeout = { minMs: 20, maxMs: 40 };
    const range = { minMs: 500, maxMs: 600 };
    await passing(
      live.run({ trials: 1, conditions: { candidateTimeout, nodeTimeouts: [{ node: 2, range }] } }),
    );
    const restarted = live.nodes.sent.findLast(({ message }) => message.type === 'start')!.message;
    expect(restarted).toMatchObject({ config: { timing: { candidateTimeout } } });
    const told = live.nodes.sent.filter(({ to, message }) => to === 2 && message.type === 'retune');
    expect(told.map(({ message }) => message)).toContainEqual(
      expect.objectContaining({
        timing: expect.objectContaining({ electionTimeoutMinMs: 500, candidateTimeout }) as object,
      }),
    );
    const last = told.at(-1)!.message;
    expect(last.type === 'retune' && last.timing.electionTimeoutMinMs).toBe(150);
    expect(last.type === 'retune' && last.timing.candidateTimeout).toBeUndefined();
  });

  it('bursts of loss are on every link during the run, and gone after it', async () => {
    await on();
    const lossBursts = { meanGapMs: 1000, meanLengthMs: 20, loss: 0.5 };
    await passing(live.run({ trials: 1, environment: { lossBursts } }));
    const told = live.nodes.sent.flatMap(({ message }) => (message.type === 'links' ? [message.links] : []));
    expect(told[0]).toMatchObject([{ lossBursts }, { lossBursts }, { lossBursts }, { lossBursts }]);
    expect(told.at(-1)).toMatchObject([1, 2, 3, 4].map(() => ({ lossBursts: null })));
    expect(live.texts).toContain('Every link has loss bursts, 20 ms long, 1000 ms apart, 50% lost');
  });

  it('slow disks, cut links and stopped servers apply in each trial, and are restored after the run', async () => {
    await on();
    const persist = { kind: 'fixed', ms: 40 } as const;
    const down: string[][] = [];
    live.cluster.events.onEvent(({ text }) => {
      if (text.startsWith('A, the leader')) down.push(live.states());
    });
    const conditions = {
      slowDisks: [{ node: 3, delay: persist }],
      links: [{ from: 2, to: 3, delay: persist }],
      down: [5],
    };
    await passing(live.run({ trials: 2, conditions }));
    expect(live.trials.map(({ alive }) => alive)).toEqual([3, 3]);
    expect(live.texts).toContain("C's disk is slow: a durable write takes 40 ms");
    const links = live.nodes.sent.flatMap(({ to, message }) =>
      to === 2 && message.type === 'links' ? [message.links.find((link) => link.to === 3)!.delay] : [],
    );
    expect([links[0], links.at(-1)]).toEqual([persist, live.settings.latency]);
    expect(live.cluster.disks.ownDelay(3)).toBeNull();
    expect(live.cluster.snapshot().links).toEqual([]);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('the timeline injects faults at their times, and they are undone after the trial', async () => {
    await on();
    const timeline = [
      { atMs: 20, action: { type: 'isolate', node: 5 } },
      { atMs: 60, action: { type: 'crash', node: 4 } },
    ];
    await passing(live.run({ trials: 1, trialCapMs: 2000, conditions: { timeline } }));
    const [crash, second] = live.nodes.signals;
    expect(second!.atMs - crash!.atMs).toBeGreaterThan(58);
    expect(second!.atMs - crash!.atMs).toBeLessThan(62);
    expect(live.trials[0]).toMatchObject({ alive: 4, outcome: 'capped' });
    expect(live.states()).toEqual(Array(5).fill('running'));
    expect(live.cluster.snapshot().links).toEqual([]);
  });

  it('recovery waits only for the nodes that the timeline leaves connected', async () => {
    await on();
    const timeline = [{ atMs: 20, action: { type: 'isolate', node: 5 } }];
    await passing(live.run({ trials: 1, conditions: { timeline } }));
    expect(live.trials[0]).toMatchObject({ outcome: 'recovered', newLeader: 2 });
  });

  it('a scheduled fault that is impossible at its time is skipped and reported', async () => {
    await on();
    const timeline = [{ atMs: 20, action: { type: 'resume', node: 3 } }];
    await passing(live.run({ trials: 1, conditions: { timeline } }));
    expect(live.texts).toContain("The fault schedule's resume at 20 ms was skipped: C is not paused");
    expect(live.trials).toHaveLength(1);
  });
});

describe('for every kind of experiment', () => {
  it('a stopped run leaves all nodes running and no link cut', async () => {
    await on();
    const running = live.run({ kind: 'leader-partition', outageMs: 5000, trials: 1 });
    setTimeout(() => {
      live.stop.abort();
    }, 500);
    await passing(running);
    expect(live.progress.at(-1)).toMatchObject({ state: 'stopped', done: 0 });
    expect(live.cluster.snapshot().links).toEqual([]);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('existing faults of the live cluster are left alone, so that they can be undone as usual', async () => {
    await on();
    await passing(perform(live.cluster, { type: 'isolate', node: 5 }));
    await passing(perform(live.cluster, { type: 'pause', node: 4 }));
    live.texts.length = 0;
    const conditions = ownConditionsOf(live.cluster.snapshot());
    await passing(live.run({ kind: 'steady', observeMs: 200, trials: 1, conditions }));
    expect(live.texts.join()).not.toMatch(/links|killed|resumes/);
    expect(live.states()[3]).toBe('paused');
    await passing(perform(live.cluster, { type: 'rejoin', node: 5 }));
    expect(live.cluster.snapshot().links).toEqual([]);
  });

  it('links that were cut before the run are cut after it, too', async () => {
    await on();
    await passing(perform(live.cluster, { type: 'cut', from: 4, to: 5, both: false }));
    await passing(live.run({ kind: 'rejoin-after-partition', outageMs: 200, trials: 2 }));
    expect(live.trials).toHaveLength(2);
    expect(live.cluster.snapshot().links).toEqual([{ from: 4, to: 5, cut: true, conditions: null }]);
  });

  it('a cluster that is too small is refused with a message specific to the kind', async () => {
    await on({ nodes: 2 });
    await expect(passing(live.run({ kind: 'leader-partition' }))).rejects.toThrow(
      'Isolating the leader needs at least 3 nodes: the others must have a majority to elect a new one.',
    );
    await passing(perform(live.cluster, { type: 'crash', node: 2 }));
    await expect(passing(live.run({ kind: 'steady' }))).rejects.toThrow(
      'This needs 2 running nodes of 2: without a majority, no leader can be elected.',
    );
  });
});
