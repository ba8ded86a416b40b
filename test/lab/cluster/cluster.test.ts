import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { perform } from '../../../src/lab/faults/actions';
import { crashTogether, recoverTogether } from '../../../src/lab/faults/processActions';
import { Cluster } from '../../../src/lab/cluster/cluster';
import type { Action } from '../../../src/shared/cluster/action';
import type { LabEvent } from '../../../src/shared/cluster/labEvent';
import { NO_DELAY } from '../../../src/shared/delays/distribution';
import { LabError } from '../../../src/shared/basics/errors';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { packAnswers, unpackRequests } from '../../../src/node/clientMessages';
import { sendCommand } from '../../../src/lab/cluster/sendCommand';
import { FakeNodes, passing } from '../fakeNodes';

let nodes: FakeNodes;
let cluster: Cluster;
let events: LabEvent[];

async function start(settings: Partial<ClusterSettings> = {}): Promise<void> {
  cluster = await passing(
    Cluster.start({
      settings: { ...DEFAULT_SETTINGS, durability: 'memory', ...settings },
      spawner: nodes,
      dataFolder: 'unused',
      seed: 1,
    }),
  );
  cluster.events.onEvent((event) => events.push(event));
}

async function startWithLeader(settings: Partial<ClusterSettings> = {}): Promise<void> {
  await start(settings);
  await vi.advanceTimersByTimeAsync(300);
  expect(cluster.members.leader).toBe(1);
  events.length = 0;
  nodes.sent.length = 0;
}

const act = (action: Action): Promise<void> => passing(perform(cluster, action));
const texts = (): string[] => events.map(({ text }) => text);
const stateOf = (id: number): string => cluster.members.require(id).process;

beforeEach(() => {
  vi.useFakeTimers();
  nodes = new FakeNodes();
  events = [];
});

afterEach(async () => {
  await passing(cluster.stop());
  vi.useRealTimers();
});

it('a restarted node keeps the cluster’s changed report interval', async () => {
  await startWithLeader();
  cluster.reportEvery(50);
  await act({ type: 'crash', node: 2 });
  await act({ type: 'restart', node: 2 });
  const receivers = nodes.sent.filter(({ message }) => message.type === 'reportEvery').map(({ to }) => to);
  expect(receivers).toEqual([1, 2, 3, 4, 5, 2]);
});

describe('a frozen cluster', () => {
  const receivers = (type: string) =>
    nodes.sent.filter(({ message }) => message.type === type).map(({ to }) => to);

  it('sends no commands, and afterwards neither catches up nor reports an event', async () => {
    await startWithLeader({ clientLoadPerSecond: 100 });
    await cluster.frozenDuring(() => vi.advanceTimersByTimeAsync(10_000));
    expect(receivers('requests')).toEqual([]);
    await vi.advanceTimersByTimeAsync(100);
    const commands = nodes.sent.flatMap(({ message }) =>
      message.type === 'requests' ? unpackRequests(message.requests)! : [],
    );
    expect(commands.length).toBeGreaterThan(5);
    expect(commands.length).toBeLessThan(20);
    expect(texts()).toEqual([]);
  });

  it('leaves paused and crashed nodes alone, and thaws when the work fails', async () => {
    await startWithLeader();
    await act({ type: 'pause', node: 2 });
    await act({ type: 'crash', node: 3 });
    await expect(cluster.frozenDuring(() => Promise.reject(new Error('disk full')))).rejects.toThrow(
      'disk full',
    );
    expect(receivers('freeze')).toEqual([1, 4, 5]);
    expect(receivers('thaw')).toEqual([1, 4, 5]);
  });

  const stepsOf = (id: number) =>
    nodes.sent.flatMap(({ to, message: { type } }) =>
      to === id && ['peers', 'resume', 'freeze', 'thaw'].includes(type) ? type : [],
    );

  async function startTogether() {
    (await recoverTogether(cluster, [2, 3])).start();
  }

  it.each([
    ['restarts', 2, () => perform(cluster, { type: 'restart', node: 2 })],
    ['restarts with others', 2, startTogether],
    ['is added', 6, () => cluster.startNewcomer(cluster.members.newcomer(6))],
  ])('freezes a node that %s before it runs Raft, and thaws it with the others', async (_, id, begin) => {
    await startWithLeader();
    await passing(crashTogether(cluster, [2, 3]));
    const starting = begin();
    await cluster.frozenDuring(() => passing(starting));
    expect(stepsOf(id)).toEqual(['freeze', 'peers', 'thaw']);
  });

  it('does not let a newcomer start a node that is held back', async () => {
    await startWithLeader();
    await act({ type: 'crash', node: 2 });
    await passing(cluster.recoverNode(2));
    await cluster.frozenDuring(() => passing(cluster.startNewcomer(cluster.members.newcomer(6))));
    cluster.joinNode(2);
    expect(stepsOf(2)).toEqual(['peers']);
  });

  it('freezes a node whose pause ends, and thaws it with the others', async () => {
    await startWithLeader();
    await act({ type: 'pause', node: 2 });
    await cluster.frozenDuring(() => act({ type: 'resume', node: 2 }));
    expect(stepsOf(2)).toEqual(['resume', 'freeze', 'thaw']);
  });
});

describe('starting a cluster', () => {
  it('gives every node the same key and cluster, its own seed, and everyone’s port', async () => {
    await start();
    const configs = nodes.forked.map(({ config }) => config!);
    expect(new Set(configs.map(({ key }) => key)).size).toBe(1);
    expect(configs[0]!.key).toMatch(/^[0-9a-f]{64}$/);
    expect(new Set(configs.map(({ seed }) => seed)).size).toBe(5);
    const peers = nodes.sent.filter(({ message }) => message.type === 'peers');
    expect(peers).toHaveLength(5);
    for (const { message } of peers) {
      expect(message).toEqual({ type: 'peers', ports: [1, 2, 3, 4, 5].map((id) => [id, 5000 + id]) });
    }
    expect(cluster.snapshot().nodes.map(({ process }) => process)).toEqual(Array(5).fill('running'));
  });

  it('reports the first election', async () => {
    await start();
    await vi.advanceTimersByTimeAsync(300);
    expect(texts()).toEqual(['A starts an election in term 1', 'A elected in term 1 with 5 of 5 votes']);
    expect(cluster.snapshot()).toMatchObject({ leader: 1, term: 1 });
  });

  it('fails with the node’s own message if a node cannot start, and leaves nothing running', async () => {
    nodes.failStart = ({ id }) => (id === 3 ? 'The log is corrupt at byte 17' : null);
    const starting = start();
    await expect(starting).rejects.toThrow('Node C did not start: The log is corrupt at byte 17.');
    expect(nodes.forked.every(({ gone }) => gone)).toBe(true);
    nodes.failStart = null;
    await start();
  });
});

describe('node processes', () => {
  it('a crash is a SIGKILL; the rest elect another leader', async () => {
    await startWithLeader();
    await act({ type: 'crashLeader' });
    expect(nodes.signals).toMatchObject([{ pid: 1000, signal: 'SIGKILL' }]);
    expect(stateOf(1)).toBe('crashed');
    expect(cluster.members.leader).toBeNull();
    await vi.advanceTimersByTimeAsync(300);
    expect(cluster.members.leader).toBe(2);
    expect(texts()).toEqual([
      'A, the leader of term 1, is killed (SIGKILL)',
      'B starts an election in term 2',
      'B elected in term 2 with 4 of 5 votes, 160 ms after the crash',
    ]);
    expect(events[0]).toMatchObject({ kind: 'fault', node: 1, marker: 'crash A' });
  });

  it('the event of a fault names its action, from which timelines are drawn', async () => {
    await startWithLeader();
    const types = ['crash', 'restart', 'pause', 'resume', 'isolate', 'rejoin'] as const;
    for (const type of types) await act({ type, node: 3 });
    expect(events.filter(({ kind }) => kind === 'fault').map(({ action }) => action)).toEqual(types);
  });

  it('a restart is a new process with the old port, a new seed, and all that has changed meanwhile', async () => {
    await startWithLeader();
    await act({ type: 'crash', node: 3 });
    const { seed } = nodes.forked[2]!.config!;
    await passing(cluster.retune({ heartbeatMs: 50 }));
    await act({ type: 'cut', from: 3, to: 1, both: false });
    await act({ type: 'restart', node: 3 });
    const { config } = nodes.node(3);
    expect(config).toMatchObject({ id: 3, port: 5003, timing: { heartbeatMs: 50 } });
    expect(config!.links.find(({ to }) => to === 1)?.cut).toBe(true);
    expect(config!.seed).not.toBe(seed);
    expect(stateOf(3)).toBe('running');
  });

  it('a process that was forked ahead serves the next restart', async () => {
    await startWithLeader();
    void cluster.members.require(2).prepare();
    await vi.advanceTimersByTimeAsync(100);
    await act({ type: 'crash', node: 2 });
    expect(nodes.forked).toHaveLength(6);
    const before = Date.now();
    await act({ type: 'restart', node: 2 });
    expect(nodes.forked).toHaveLength(6);
    expect(Date.now() - before).toBeLessThan(10);
  });

  it('a restart may be requested before the killed process has exited', async () => {
    await startWithLeader();
    const crashing = perform(cluster, { type: 'crash', node: 2 });
    await act({ type: 'restart', node: 2 });
    await crashing;
    expect(stateOf(2)).toBe('running');
  });

  it('a node crashed and restarted again before its first restart has begun has one process', async () => {
    await startWithLeader();
    void perform(cluster, { type: 'crash', node: 2 });
    const first = expect(perform(cluster, { type: 'restart', node: 2 })).rejects.toThrow(
      /B was killed before/,
    );
    void perform(cluster, { type: 'crash', node: 2 });
    await act({ type: 'restart', node: 2 });
    await first;
    expect(stateOf(2)).toBe('running');
    expect(nodes.forked.filter(({ id, gone }) => id === 2 && !gone)).toHaveLength(1);
  });

  it('a write time reaches every node at once and after a restart, except one with a slow disk of its own', async () => {
    await startWithLeader();
    const [persist, own] = [5, 20].map((ms) => ({ kind: 'fixed', ms }) as const);
    const delays = () =>
      [1, 2, 3].map(
        (id) =>
          nodes.sent.findLast(({ to, message }) => to === id && message.type === 'persist')!.message.delay,
      );
    await act({ type: 'slowDisk', node: 2, delay: own });
    await passing(cluster.retune({ persist }));
    expect(delays()).toEqual([persist, own, persist]);
    expect(texts().at(-1)).toBe('Settings changed: disk write not stated → 5 ms');
    await act({ type: 'crash', node: 3 });
    await act({ type: 'restart', node: 3 });
    expect(nodes.node(3).config!.persist).toEqual(persist);
    await passing(cluster.retune({ persist: null }));
    expect(delays()).toEqual([NO_DELAY, own, NO_DELAY]);
  });

  it('a node’s own disk delay survives restarts until it is reset', async () => {
    await startWithLeader();
    const delay = { kind: 'fixed', ms: 20 } as const;
    await act({ type: 'slowDisk', node: 2, delay });
    expect(nodes.sent.at(-1)).toMatchObject({ to: 2, message: { type: 'persist', delay } });
    expect(cluster.snapshot().nodes.map(({ ownPersist }) => ownPersist)).toEqual([
      null,
      delay,
      null,
      null,
      null,
    ]);
    await act({ type: 'crash', node: 2 });
    await act({ type: 'restart', node: 2 });
    expect(nodes.node(2).config!.persist).toEqual(delay);
    await act({ type: 'slowDisk', node: 2, delay: NO_DELAY });
    expect(texts().at(-1)).toBe("B's writes run at its disk's own speed");
    await act({ type: 'slowDisk', node: 2, delay: null });
    expect(nodes.sent.at(-1)).toMatchObject({ to: 2, message: { type: 'persist', delay: NO_DELAY } });
    expect(texts()).toContain("B's disk is slow: a durable write takes 20 ms");
    expect(texts().at(-1)).toBe("B's disk matches the other nodes' again");
  });

  it('a node that keeps nothing on disk cannot be wiped', async () => {
    await startWithLeader({ durability: 'memory' });
    await expect(act({ type: 'wipe', node: 2 })).rejects.toThrow('B keeps nothing on disk');
    expect(stateOf(2)).toBe('running');
  });

  it('pause and resume need no signal', async () => {
    await startWithLeader();
    await act({ type: 'pause', node: 1 });
    expect(stateOf(1)).toBe('paused');
    await vi.advanceTimersByTimeAsync(300);
    expect(cluster.members.leader).toBe(2);
    await act({ type: 'resume', node: 1 });
    await vi.advanceTimersByTimeAsync(10);
    expect(nodes.pauses.map(({ message }) => message.type)).toEqual(['pause', 'resume']);
    expect(nodes.signals).toEqual([]);
    expect(cluster.snapshot().nodes[0]).toMatchObject({ process: 'running', role: 'follower' });
    expect(texts()).toContain('B elected in term 2 with 4 of 5 votes, 160 ms after the pause');
  });

  it('an election is attributed to a cut that leaves the leader no majority of running nodes', async () => {
    await startWithLeader();
    await act({ type: 'crash', node: 4 });
    nodes.electing = false;
    await act({ type: 'cut', from: 1, to: 2, both: true });
    await act({ type: 'cut', from: 1, to: 3, both: true });
    nodes.elect(2);
    expect(texts().at(-1)).toMatch(/^B elected .*after the cut$/);
  });

  it('an election long after a pause or cut that the leader survived is not attributed to it', async () => {
    await startWithLeader();
    await act({ type: 'pause', node: 1 });
    await vi.advanceTimersByTimeAsync(50);
    await act({ type: 'resume', node: 1 });
    await vi.advanceTimersByTimeAsync(5000);
    nodes.elect(2);
    nodes.electing = false;
    await act({ type: 'partitionLeader' });
    await act({ type: 'heal' });
    await vi.advanceTimersByTimeAsync(5000);
    nodes.elect(3);
    expect(texts().filter((text) => text.includes('elected'))).toEqual([
      'B elected in term 2 with 5 of 5 votes',
      'C elected in term 3 with 5 of 5 votes',
    ]);
  });

  it('a node that exits by itself counts as crashed, and its last message is reported', async () => {
    await startWithLeader();
    nodes.node(4).say({ type: 'failed', code: 'io', message: 'No space left on device' });
    nodes.node(4).die(1, null);
    await vi.advanceTimersByTimeAsync(5);
    expect(stateOf(4)).toBe('crashed');
    expect(events).toMatchObject([{ kind: 'warning', node: 4, text: 'D died: No space left on device' }]);
  });

  it('a node that sends an invalid message is killed, and that is reported', async () => {
    await startWithLeader();
    nodes.node(4).say({ type: 'telemetry', atMs: 'noon' });
    await vi.advanceTimersByTimeAsync(5);
    expect(stateOf(4)).toBe('crashed');
    expect(texts()).toEqual([
      'D died: it sent an unrecognised message (atMs: Invalid input: expected number, received string)',
    ]);
  });

  it.each<[Action, string, string]>([
    [{ type: 'restart', node: 1 }, 'bad-argument', 'A has not crashed'],
    [{ type: 'restartAll' }, 'bad-argument', 'No node has crashed'],
    [{ type: 'resume', node: 1 }, 'bad-argument', 'A is not paused'],
    [{ type: 'crash', node: 6 }, 'bad-argument', 'This cluster has no node F: its nodes are A to E'],
    [{ type: 'transfer', to: 1 }, 'bad-argument', 'A is already the leader'],
    [{ type: 'rejoin', node: 2 }, 'bad-argument', 'B is not isolated'],
    [{ type: 'mend', from: 1, to: 2, both: true }, 'bad-argument', 'A and B are not cut'],
    [{ type: 'cut', from: 2, to: 2, both: true }, 'bad-argument', 'A link must connect two different nodes'],
  ])('%j is refused with an explanation', async (action, code, words) => {
    await startWithLeader();
    await expect(act(action)).rejects.toMatchObject({
      code,
      message: expect.stringContaining(words) as string,
    });
    expect(events).toEqual([]);
  });

  it('a crashed node can neither crash again nor campaign', async () => {
    await startWithLeader();
    await act({ type: 'crash', node: 2 });
    await expect(act({ type: 'crash', node: 2 })).rejects.toThrow('B has already crashed');
    await expect(act({ type: 'campaign', node: 2 })).rejects.toThrow('B is crashed');
    await expect(act({ type: 'transfer', to: 2 })).rejects.toThrow('B is crashed');
  });

  it.each<Action>([
    { type: 'crashLeader' },
    { type: 'partitionLeader' },
    { type: 'transfer', to: 2 },
    { type: 'propose', key: 'x', value: '1' },
  ])('%j needs a leader', async (action) => {
    nodes.electing = false;
    await start();
    await expect(act(action)).rejects.toMatchObject({ code: 'not-leader' });
  });
});

describe('links', () => {
  const cutsTold = (): Record<number, number[]> => {
    const told: Record<number, number[]> = {};
    for (const { to, message } of nodes.sent) {
      if (message.type === 'links') told[to] = message.links.filter(({ cut }) => cut).map((rule) => rule.to);
    }
    return told;
  };

  it('a change reaches every node with one shared time in the near future, and resolves when it is past', async () => {
    await startWithLeader();
    const beforeMs = performance.now();
    await act({ type: 'partitionLeader' });
    const times = nodes.sent.map(({ message }) => (message.type === 'links' ? message.applyAtMs : NaN));
    expect(new Set(times).size).toBe(1);
    expect(performance.now() - beforeMs).toBeGreaterThanOrEqual(8);
    expect(cutsTold()).toEqual({ 1: [2, 3, 4, 5], 2: [1], 3: [1], 4: [1], 5: [1] });
    expect(events).toMatchObject([
      { kind: 'fault', text: 'A isolated', marker: 'A isolated', partition: [[1], [2, 3, 4, 5]] },
    ]);
  });

  it('a node can be isolated and rejoined, and the network healed', async () => {
    await startWithLeader();
    await act({ type: 'isolate', node: 2 });
    expect(cluster.snapshot().links).toHaveLength(8);
    await act({ type: 'rejoin', node: 2 });
    expect(cluster.snapshot().links).toEqual([]);
    await act({ type: 'cut', from: 1, to: 2, both: true });
    await act({ type: 'condition', from: 3, to: 4, loss: 0.5, delay: null, duplicate: null });
    expect(cluster.snapshot().links).toEqual([
      { from: 1, to: 2, cut: true, conditions: null },
      { from: 2, to: 1, cut: true, conditions: null },
      { from: 3, to: 4, cut: false, conditions: { loss: 0.5 } },
    ]);
    await act({ type: 'heal' });
    expect(cluster.snapshot().links).toEqual([]);
    expect(texts()).toEqual([
      'B is isolated from all others',
      'B rejoins the others',
      'A is cut off from B',
      'The link C → D has loss 50%',
      'All links are healed',
    ]);
  });

  it('a leader that was partitioned from the rest can rejoin them', async () => {
    await startWithLeader();
    await act({ type: 'partitionLeader' });
    await act({ type: 'rejoin', node: 1 });
    expect(cluster.snapshot().links).toEqual([]);
    expect(texts().at(-1)).toBe('A rejoins the others');
  });

  it('an election is attributed to a partition only if that cost the leader its majority', async () => {
    await startWithLeader();
    await act({
      type: 'partition',
      groups: [
        [1, 2, 3],
        [4, 5],
      ],
    });
    nodes.elect(2);
    await act({ type: 'partition', groups: [[2], [1, 3, 4, 5]] });
    nodes.elect(3);
    const elected = texts().filter((text) => text.includes('elected'));
    expect(elected[0]).toBe('B elected in term 2 with 5 of 5 votes');
    expect(elected[1]).toMatch(/^C elected in term 3 with 4 of 5 votes, [\d.]+ ms after the partition$/);
  });

  it.each(['crash', 'pause'])('a %s of a cut-off leader does not restart the downtime', async (type) => {
    await startWithLeader();
    await act({ type: 'partition', groups: [[1], [2, 3, 4, 5]] });
    await act({ type, node: 1 });
    nodes.elect(2);
    expect(texts().find((text) => text.includes('elected'))).toMatch(/after the partition$/);
  });
});

describe('retuning', () => {
  it('reaches all nodes simultaneously and is reported as one event', async () => {
    await startWithLeader();
    await passing(cluster.retune({ electionTimeoutMinMs: 200, electionTimeoutMaxMs: 400, preVote: true }));
    const retunes = nodes.sent.flatMap(({ message }) => (message.type === 'retune' ? [message] : []));
    expect(retunes).toHaveLength(5);
    expect(new Set(retunes.map(({ applyAtMs }) => applyAtMs)).size).toBe(1);
    expect(retunes[0]!.timing).toMatchObject({ electionTimeoutMinMs: 200, heartbeatMs: 75, preVote: true });
    expect(events).toMatchObject([
      {
        kind: 'retune',
        text: 'Settings changed: election timeout 150–300 ms → 200–400 ms, PreVote off → on',
        marker: 'election timeout 200–400 ms …',
      },
    ]);
    expect(cluster.settings.electionTimeoutMaxMs).toBe(400);
  });

  it('refuses a range in the wrong order and changes nothing', async () => {
    await startWithLeader();
    await expect(passing(cluster.retune({ electionTimeoutMaxMs: 100 }))).rejects.toThrow(LabError);
    expect(cluster.settings).toMatchObject({ electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300 });
    expect(nodes.sent).toEqual([]);
  });

  it('discards round trips that were measured or begun before a change of latency', async () => {
    await startWithLeader({ latency: { kind: 'fixed', ms: 40 } });
    const measure = (ms: number): void => {
      nodes.node(1).report({}, [], [ms]);
    };
    measure(80);
    expect(cluster.snapshot().measured.roundTripMs).toBeCloseTo(80, -1);
    await passing(cluster.retune({ heartbeatMs: 50 }));
    expect(cluster.snapshot().measured.roundTripMs).not.toBeNull();
    await passing(cluster.retune({ latency: { kind: 'fixed', ms: 5 } }));
    measure(80);
    expect(cluster.snapshot().measured.roundTripMs).toBeNull();
    await vi.advanceTimersByTimeAsync(150);
    measure(10);
    expect(cluster.snapshot().measured.roundTripMs).toBeCloseTo(10, 0);
  });

  it('discards round trips that waited for a paused node once it has resumed', async () => {
    await startWithLeader();
    await act({ type: 'pause', node: 2 });
    nodes.node(1).report({}, [], [1]);
    await act({ type: 'resume', node: 2 });
    nodes.node(1).report({}, [], [3000]);
    expect(cluster.snapshot().measured.roundTripMs).toBeNull();
  });

  it('leaves a node’s own timeout range in place until it is reset', async () => {
    await startWithLeader();
    const timingsOf = (id: number): number[] =>
      nodes.sent.flatMap(({ to, message }) =>
        to === id && message.type === 'retune' ? [message.timing.electionTimeoutMaxMs] : [],
      );
    await act({ type: 'nodeTimeout', node: 2, range: { minMs: 500, maxMs: 600 } });
    await passing(cluster.retune({ electionTimeoutMaxMs: 320 }));
    expect(cluster.snapshot().nodes[1]?.ownRange).toEqual({ minMs: 500, maxMs: 600 });
    await act({ type: 'nodeTimeout', node: 2, range: null });
    expect(timingsOf(2)).toEqual([600, 600, 320]);
    expect(timingsOf(3)).toEqual([320]);
    await expect(act({ type: 'nodeTimeout', node: 2, range: { minMs: 9, maxMs: 8 } })).rejects.toThrow(
      'must not exceed the maximum',
    );
  });

  it('keeps ranges per node in its settings, whether an action or a change of settings gave them', async () => {
    await startWithLeader();
    const range = { minMs: 500, maxMs: 600 };
    await act({ type: 'nodeTimeout', node: 2, range });
    expect(cluster.settings.nodeTimeouts).toEqual([{ node: 2, range }]);
    await passing(cluster.retune({ nodeTimeouts: [{ node: 3, range }] }));
    expect(
      cluster
        .snapshot()
        .nodes.slice(1, 3)
        .map(({ ownRange }) => ownRange),
    ).toEqual([null, range]);
    await passing(cluster.retune({ nodeTimeouts: null }));
    expect(cluster.settings).not.toHaveProperty('nodeTimeouts');
  });
});

describe('election timers', () => {
  it('are aligned by cutting off the leader, slowing requests and setting one deadline, then reset', async () => {
    await startWithLeader();
    await act({ type: 'alignTimers' });
    const deadlines = nodes.sent.flatMap(({ to, message, atMs }) =>
      message.type === 'setElectionDeadline' ? [{ to, atMs, deadlineMs: message.deadlineMs }] : [],
    );
    expect(deadlines.map(({ to }) => to)).toEqual([2, 3, 4, 5]);
    expect(new Set(deadlines.map(({ deadlineMs }) => deadlineMs)).size).toBe(1);
    const rules = nodes.sent.flatMap(({ to, message }) =>
      to === 2 && message.type === 'links' ? [message] : [],
    );
    expect(rules).toHaveLength(2);
    const [held, released] = rules;
    expect(held!.links.map(({ to, cut }) => [to, cut])).toEqual([
      [1, true],
      [3, false],
      [4, false],
      [5, false],
    ]);
    expect(held!.links.every(({ delay }) => delay.kind === 'fixed' && delay.ms === 30)).toBe(true);
    expect(released!.links.every(({ cut, delay }) => !cut && delay.kind === 'fixed' && delay.ms === 0)).toBe(
      true,
    );
    expect(held!.applyAtMs).toBeLessThan(deadlines[0]!.atMs);
    expect(deadlines[0]!.atMs).toBeLessThan(deadlines[0]!.deadlineMs);
    expect(deadlines[0]!.deadlineMs).toBeLessThan(released!.applyAtMs);
    expect(texts()).toEqual(['The timers of B, C, D and E fire together, while A is cut off for 65 ms']);
  });

  it('are set only after messages in flight on the slowest link have arrived', async () => {
    await startWithLeader();
    const delay = { kind: 'fixed', ms: 60 } as const;
    await act({ type: 'condition', from: 1, to: 2, loss: null, delay, duplicate: null });
    for (const type of ['alignTimers', 'spreadTimers'] as const) {
      nodes.sent.length = 0;
      await act({ type });
      const at = (wanted: string): number => nodes.sent.find(({ message }) => message.type === wanted)!.atMs;
      expect(at('setElectionDeadline') - at('heartbeat')).toBeGreaterThanOrEqual(120);
    }
  });

  it('are spread evenly over the range, after a heartbeat', async () => {
    await startWithLeader();
    await act({ type: 'spreadTimers' });
    const sent = nodes.sent.map(({ message }) => message);
    expect(sent[0]).toEqual({ type: 'heartbeat' });
    const deadlines = sent.flatMap((message) =>
      message.type === 'setElectionDeadline' ? [message.deadlineMs] : [],
    );
    const gaps = deadlines.slice(1).map((deadline, i) => deadline - deadlines[i]!);
    expect(gaps.map((gap) => Math.round(gap * 10) / 10)).toEqual([37.5, 37.5, 37.5]);
  });

  it('can be aligned only with at least two running followers', async () => {
    await startWithLeader({ nodes: 3 });
    await act({ type: 'crash', node: 3 });
    await expect(act({ type: 'alignTimers' })).rejects.toThrow('two running followers');
  });
});

describe('clients', () => {
  it('a proposal goes through the leader and is reported when acknowledged', async () => {
    await startWithLeader();
    await act({ type: 'propose', key: 'x', value: '1' });
    expect(nodes.sent.filter(({ message }) => message.type === 'requests').map(({ to }) => to)).toEqual([1]);
    expect(texts()[0]).toMatch(/^"x" is "1", acknowledged in [\d.]+ ms$/);
  });

  it('load is measured, and can be changed', async () => {
    await startWithLeader({ clientLoadPerSecond: 100 });
    await vi.advanceTimersByTimeAsync(1000);
    expect(cluster.snapshot().commitLatencyMs).not.toBeNull();
    await passing(cluster.retune({ clientLoadPerSecond: 0 }));
    await vi.advanceTimersByTimeAsync(6000);
    expect(cluster.snapshot().commitLatencyMs).toBeNull();
  });

  it('an unanswered command shows as a rising wait, but not for the time of a freeze', async () => {
    await startWithLeader({ clientLoadPerSecond: 100 });
    nodes.answers = false;
    await vi.advanceTimersByTimeAsync(3000);
    expect(cluster.snapshot().commitWait?.longestMs).toBeCloseTo(3000, -2);
    await cluster.frozenDuring(async () => {
      await vi.advanceTimersByTimeAsync(10_000);
      expect(cluster.snapshot().commitWait).toBeNull();
    });
    await vi.advanceTimersByTimeAsync(500);
    expect(cluster.snapshot().commitWait?.longestMs).toBeCloseTo(500, -2);
  });

  it('a command reaches the leader although a node names one that has been removed', async () => {
    await startWithLeader();
    nodes.answers = false;
    const outcome = sendCommand(cluster, { operation: { type: 'set', key: 'x', value: '1' }, through: 3 });
    const asked = nodes.sent.at(-1)!.message;
    const [request] = asked.type === 'requests' ? unpackRequests(asked.requests)! : [];
    await passing(cluster.members.require(5).remove());
    nodes.answers = true;
    const { requestId } = request!;
    const answer = { requestId, outcome: { ok: false, reason: 'notLeader', leader: 5 } } as const;
    nodes.node(3).say({ type: 'answers', answers: packAnswers([answer]) });
    expect(await passing(outcome)).toMatchObject({ status: 'committed', answeredBy: 1 });
  });
});

describe('subscriptions', () => {
  it('facts carry their node’s ID, and stop when the listener unsubscribes', async () => {
    await start();
    const heard: string[] = [];
    const end = cluster.events.onFact(({ node, fact }) => heard.push(`${node} ${fact.type}`));
    await vi.advanceTimersByTimeAsync(300);
    expect(heard).toContain('1 roleChanged');
    expect(heard).toContain('5 leaderRecognised');
    end();
    heard.length = 0;
    nodes.elect(3);
    expect(heard).toEqual([]);
  });

  it('tracing is requested from all nodes, including those that start later', async () => {
    await startWithLeader();
    await act({ type: 'crash', node: 2 });
    cluster.traces.request(4);
    expect(cluster.traceEvery).toBe(4);
    await act({ type: 'restart', node: 2 });
    expect(nodes.node(2).config?.traceEvery).toBe(4);
    expect(nodes.sent.filter(({ message }) => message.type === 'trace').length).toBeGreaterThanOrEqual(4);
  });

  it('reports that arrive while a cluster stops cause no safety violation', async () => {
    await startWithLeader();
    const leader = nodes.node(1);
    const say = (fromIndex: number, digest: number, facts: object[]) => {
      const write = { fromIndex, afterSnapshot: false, terms: [1], digests: [digest], durableMs: 1 };
      leader.say({
        type: 'telemetry',
        atMs: 1,
        facts: facts.map((fact) => ({ atMs: 1, fact })),
        traces: [],
        samples: { roundTripMs: [], persistMs: [], requestMs: [], votes: [] },
        log: { writes: [{ ...write, factsBefore: facts.length }], appliedIndex: 0, compactedIndex: 0 },
      });
    };
    say(1, 1, []);
    expect(cluster.safety.report.checked.leaderAppendOnly).toBeGreaterThan(0);
    vi.spyOn(leader, 'kill').mockImplementationOnce((signal) => {
      say(1, 2, [{ type: 'roleChanged', role: 'follower', term: 2, reason: 'higherTerm' }]);
      leader.kill(signal);
    });
    await passing(cluster.stop());
    expect(cluster.safety.report.violations).toEqual([]);
  });

  it('a stopped cluster refuses all actions and leaves nothing running', async () => {
    await startWithLeader();
    await passing(cluster.stop());
    expect(nodes.forked.every(({ gone }) => gone)).toBe(true);
    await expect(perform(cluster, { type: 'crashLeader' })).rejects.toMatchObject({ code: 'not-running' });
  });
});

describe('a guarded cluster', () => {
  const sentToA = () =>
    nodes.sent.flatMap(({ to, message }) =>
      to === 1 && /hectic|freeze|thaw|retune/.test(message.type)
        ? 'isHectic' in message
          ? `hectic ${message.isHectic}`
          : message.type
        : [],
    );
  /** Reports this many election timeouts every 100 ms, and returns the strain afterwards. */
  async function timeOut(times: number, forMs: number, lateMs = 0) {
    const fact = { type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs };
    for (let ms = 0; ms < forMs; ms += 100) {
      nodes.node(2).report({}, Array(times).fill(fact));
      await vi.advanceTimersByTimeAsync(100);
    }
    return cluster.snapshot().strain;
  }
  beforeEach(async () => {
    await startWithLeader();
    cluster.guard.start();
  });

  it('is hectic for as long as a storm lasts, but not for one large election', async () => {
    await timeOut(25, 100);
    expect([await timeOut(0, 900), await timeOut(5, 5000), await timeOut(0, 1000)]).toEqual([
      undefined,
      'hectic',
      undefined,
    ]);
    expect(sentToA()).toEqual(['hectic true', 'hectic false']);
  });

  it('reacts to a surge without waiting for a timer', async () => {
    expect(await timeOut(100, 100)).toBe('hectic');
  });

  it('prepares its nodes before they get settings that promise a storm', async () => {
    await passing(cluster.retune({ electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24 }));
    expect(sentToA()).toEqual(['hectic true', 'retune']);
  });

  it('is halted if its timers stay late, says so, and runs again only at the next change', async () => {
    await timeOut(5, 4000, 40);
    await cluster.frozenDuring(() => Promise.resolve());
    expect(await timeOut(0, 5000)).toBe('halted');
    expect(texts()).toEqual([expect.stringContaining('this computer cannot keep up')]);
    expect(sentToA()).not.toContain('thaw');
    await passing(cluster.retune({ heartbeatMs: 50 }));
    expect(sentToA().slice(-2)).toEqual(['thaw', 'retune']);
    expect(await timeOut(0, 2000)).toBeUndefined();
  });

  it('halts a node that was still starting, until the others run again', async () => {
    await act({ type: 'crash', node: 1 });
    await passing(cluster.recoverNode(1));
    expect(await timeOut(5, 4000, 40)).toBe('halted');
    cluster.joinNode(1);
    expect(sentToA()).toContain('freeze');
    expect(sentToA()).not.toContain('thaw');
    cluster.guard.resume();
    expect(sentToA().at(-1)).toBe('thaw');
  });

  it('is halted if the lab stays behind its reports', async () => {
    const facts = Array(10).fill({ fact: { type: 'timerFired', timer: 'election', lateMs: 0 } });
    for (let ms = 0; ms < 4000; ms += 100) {
      cluster.guard.observe({ atMs: cluster.clock.nowMs() - 600, facts } as never, 4);
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(cluster.snapshot().strain).toBe('halted');
  });

  it('is not halted for the lateness of a busy machine', async () => {
    await timeOut(100, 100);
    expect(await timeOut(1, 5000, 40)).toBeUndefined();
  });

  it('stays exact while it is measured', async () => {
    await timeOut(100, 100);
    cluster.idleness.prevent();
    cluster.guard.relax();
    expect(await timeOut(100, 4000, 40)).toBeUndefined();
  });
});
