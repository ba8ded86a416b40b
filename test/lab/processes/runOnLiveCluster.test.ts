import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../../src/lab/faults/actions';
import type { Cluster } from '../../../src/lab/cluster/cluster';
import { crashOffsetMs } from '../../../src/lab/processes/crashSchedule';
import type { MeasurementProgress } from '../../../src/shared/contract/measurement';
import { monotonicMs } from '../../../src/shared/basics/time';
import type { FakeNodes } from '../fakeNodes';
import { passing } from '../fakeNodes';
import { LiveRun } from './liveRun';

let live: LiveRun;
let nodes: FakeNodes;
let cluster: Cluster;
let texts: string[];
let progress: MeasurementProgress[];

beforeEach(async () => {
  vi.useFakeTimers();
  live = await new LiveRun().start();
  ({ nodes, cluster, texts, progress } = live);
});

afterEach(async () => {
  await passing(live.cluster.stop());
  vi.useRealTimers();
});

describe('measuring on a live cluster', () => {
  it('crashes one leader per trial and records the results', async () => {
    const summary = await passing(live.run());
    expect(live.trials.map(({ trial }) => trial)).toEqual([0, 1, 2]);
    for (const trial of live.trials) {
      expect(trial).toMatchObject({
        runId: 'run-1',
        nodes: 5,
        alive: 4,
        crashMode: 'kill',
        outcome: 'recovered',
        termsUsed: 1,
        splitTerms: 0,
      });
      expect(trial.crashMs).toBeGreaterThanOrEqual(trial.scheduledCrashMs);
      expect(trial.crashMs - trial.scheduledCrashMs).toBeLessThan(1.5);
      expect(trial.downtimeMs).toBeCloseTo(trial.recoveredMs! - trial.scheduledCrashMs, 9);
      expect(trial.downtimeMs).toBeCloseTo(160 + (trial.crashMs - trial.scheduledCrashMs), 1);
    }
    expect(live.trials.map(({ oldLeader, newLeader }) => [oldLeader, newLeader])).toEqual([
      [1, 2],
      [2, 1],
      [1, 2],
    ]);
    expect(live.terms.map(({ outcome }) => outcome)).toEqual(['won', 'won', 'won']);
    expect(summary).toMatchObject({ trials: 3, runFolder: '/runs/run-1' });
    expect(live.finished).toEqual([summary]);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('ends as soon as the requested precision is reached', async () => {
    const precision = { downtime: 'p50', halfWidthMs: 50, minTrials: 7 } as const;
    const summary = await passing(live.run({ trials: 40, precision }));
    expect(summary.trials).toBe(7);
    expect(progress.at(-1)).toMatchObject({ state: 'done', done: 7, total: 7 });
  });

  it('crashes the leader at the predetermined offset from a requested heartbeat', async () => {
    await passing(live.run());
    const heartbeats = nodes.sent.filter(({ message }) => message.type === 'heartbeat');
    nodes.signals.forEach((kill, trial) => {
      const broadcast = heartbeats.findLast(({ atMs }) => atMs < kill.atMs)!;
      const lateMs = kill.atMs - broadcast.atMs - 2 - crashOffsetMs(1, trial, 75);
      expect(lateMs).toBeGreaterThanOrEqual(0);
      expect(lateMs).toBeLessThan(1.5);
    });
    expect(nodes.signals).toHaveLength(3);
  });

  describe('forks the leader’s replacement process', () => {
    /** From each fork to the heartbeat of its trial, ms. */
    async function untilHeartbeat(live: LiveRun): Promise<number[]> {
      const { nodes } = live;
      const forkedMs: number[] = [];
      const fork = nodes.fork.bind(nodes);
      nodes.fork = (name) => {
        forkedMs.push(monotonicMs());
        return fork(name);
      };
      await passing(live.run());
      const heartbeatsMs = nodes.sent.flatMap(({ message }) =>
        message.type === 'heartbeat' && message.atMs !== undefined ? [message.atMs] : [],
      );
      expect(forkedMs).toHaveLength(3);
      return forkedMs.map((atMs, trial) => heartbeatsMs[trial]! - atMs);
    }

    it('after all followers have received the heartbeat, so as not to delay it', async () => {
      for (const waitedMs of await untilHeartbeat(live)) {
        expect(waitedMs).toBeLessThanOrEqual(-3);
        expect(waitedMs).toBeGreaterThan(-6);
      }
    });

    it('before a postponed heartbeat if forking takes longer than a timeout', async () => {
      const timing = { electionTimeoutMinMs: 20, electionTimeoutMaxMs: 40, heartbeatMs: 10 };
      const short = await new LiveRun(timing).start();
      // It takes 50 ms, and no timer is due for 20 ms after the heartbeat; of the first nothing is known.
      for (const waitedMs of (await untilHeartbeat(short)).slice(1)) {
        expect(waitedMs).toBeGreaterThanOrEqual(30);
        expect(waitedMs).toBeLessThan(30 + 5);
      }
      await passing(short.cluster.stop());
    });
  });

  it('pauses and resumes the old leader instead of killing it in pause mode', async () => {
    await passing(live.run({ crash: 'pause' }));
    expect(nodes.pauses.map(({ message }) => message.type)).toEqual(
      Array(3).fill(['pause', 'resume']).flat(),
    );
    expect(nodes.signals).toEqual([]);
    expect(
      live.trials.every(({ crashMode, outcome }) => crashMode === 'pause' && outcome === 'recovered'),
    ).toBe(true);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('reports progress, with rate and remaining time as soon as they are known', async () => {
    await passing(live.run({ trials: 4 }));
    expect(progress.map(({ done }) => done)).toEqual([0, 1, 2, 3, 4, 4]);
    expect(progress.map(({ state }) => state)).toEqual([...Array<string>(5).fill('running'), 'done']);
    expect(progress.flatMap(({ newTrials }) => newTrials)).toEqual(live.trials);
    expect(progress[1]!.remainingMs).toBeNull();
    expect(progress[2]!.remainingMs).toBeGreaterThan(300);
    expect(progress[4]!.remainingMs).toBe(0);
    expect(progress.at(-1)!.summary).toMatchObject({ trials: 4 });
  });

  it('can be stopped at any time, finishing the running trial and restoring every node', async () => {
    live.afterSignal('SIGKILL', 3, () => {
      live.stop.abort();
    });
    const summary = await passing(live.run({ trials: 1000 }));
    expect(summary.trials).toBe(3);
    expect(live.trials).toHaveLength(3);
    expect(live.finished).toMatchObject([{ unfinished: 0 }]);
    expect(progress.at(-1)).toMatchObject({ state: 'stopped', done: 3, total: 1000 });
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it.each([
    ['as capped if a term has failed', true, [{ outcome: 'capped', splitTerms: 1, downtimeMs: null }]],
    ['not at all if no term has failed', false, []],
  ])('records an election that outlasts a stop %s', async (_, splits, later) => {
    live.afterSignal('SIGKILL', 2, () => {
      nodes.electing = false;
      nodes.changed();
      const term = nodes.term + 1;
      for (const node of splits ? nodes.members : []) {
        node.report({ role: 'candidate', currentTerm: term, leader: null }, [
          { type: 'roleChanged', role: 'candidate', term, reason: 'electionTimeout' },
        ]);
      }
      live.stop.abort();
    });
    const summary = await passing(live.run({ trials: 1000 }));
    expect(live.trials).toMatchObject([{ outcome: 'recovered' }, ...later]);
    expect(summary.unfinished).toBe(1);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('retries a trial in which an election began before the crash, and reports it', async () => {
    let heartbeats = 0;
    const push = nodes.sent.push.bind(nodes.sent);
    nodes.sent.push = (...sent) => {
      // The first asks whether all follow; the second opens the first trial.
      if (sent[0]?.message.type === 'heartbeat' && (heartbeats += 1) === 2) {
        setTimeout(() => {
          nodes.elect(3);
        }, 1);
      }
      return push(...sent);
    };
    await passing(live.run({ trials: 2 }));
    expect(texts).toContain('Retrying trial 0: an election began before the crash');
    expect(live.trials.map(({ trial, oldLeader, startedOver }) => [trial, oldLeader, startedOver])).toEqual([
      [0, 3, 1],
      [1, 1, 0],
    ]);
    expect(live.finished[0]!.startedOver).toBe(1);
  });

  it('fails with an explanation if no leader lasts until its crash, and leaves no empty run', async () => {
    const push = nodes.sent.push.bind(nodes.sent);
    nodes.sent.push = (...sent) => {
      if (sent[0]?.message.type === 'heartbeat' && sent[0].message.atMs !== undefined) {
        setTimeout(() => {
          nodes.elect();
        }, 1);
      }
      return push(...sent);
    };
    await expect(passing(live.run())).rejects.toThrow(
      'Trial 0 was retried 25 times, the last time because an election began before the crash',
    );
    expect(texts.filter((text) => text.startsWith('Retrying trial 0:'))).toHaveLength(25);
    expect(progress.at(-1)).toMatchObject({ state: 'failed', done: 0 });
    expect([live.discarded, live.finished]).toEqual([true, []]);
  });

  it('retries a trial in which another node dies, and restarts that node', async () => {
    live.afterSignal('SIGKILL', 1, () => {
      nodes.node(5).die(1, null);
    });
    await passing(live.run({ trials: 2 }));
    expect(texts).toContain('Retrying trial 0: E died');
    expect(live.trials.map(({ trial, alive }) => [trial, alive])).toEqual([
      [0, 4],
      [1, 4],
    ]);
    expect(live.states()).toEqual(Array(5).fill('running'));
  });

  it('censors a trial that hits its cap, asks a node to campaign, and continues', async () => {
    nodes.electing = false;
    const summary = await passing(live.run({ trials: 2, trialCapMs: 1000 }));
    for (const trial of live.trials) {
      expect(trial).toMatchObject({ outcome: 'capped', downtimeMs: null, newLeader: null, termsUsed: null });
    }
    expect(summary.capped).toBe(2);
    expect(nodes.sent.some(({ message }) => message.type === 'campaign')).toBe(true);
  });

  it('fails with an explanation if the cluster never stabilises, and keeps finished trials', async () => {
    live.afterSignal('SIGKILL', 3, () => {
      nodes.failStart = () => 'No space left on device';
    });
    await expect(passing(live.run({ trials: 1000 }))).rejects.toThrow('No space left on device');
    expect(progress.at(-1)).toMatchObject({ state: 'failed', done: 3 });
    expect(progress.at(-1)!.problem).toContain('No space left on device');
    expect(live.finished).toHaveLength(1);
    expect(live.discarded).toBe(false);
  });

  it('reports the original error even if the results cannot be written', async () => {
    live.afterSignal('SIGKILL', 3, () => {
      nodes.failStart = () => 'Port taken';
      live.diskIsFull = true;
    });
    await expect(passing(live.run({ trials: 1000 }))).rejects.toThrow('Port taken');
    expect(progress.at(-1)).toMatchObject({ state: 'failed', done: 3 });
    expect(progress.at(-1)!.problem).toContain('Port taken');
  });

  it('leaves a previously crashed node down, and counts only the running nodes', async () => {
    await passing(perform(cluster, { type: 'crash', node: 5 }));
    await passing(live.run({ trials: 1 }));
    expect(live.trials[0]).toMatchObject({ nodes: 5, alive: 3 });
    expect(live.states()[4]).toBe('crashed');
    await passing(perform(cluster, { type: 'crash', node: 4 }));
    await expect(passing(live.run())).rejects.toMatchObject({
      code: 'bad-argument',
      message: expect.stringContaining('needs 4 running nodes of 5') as string,
    });
  });
});
