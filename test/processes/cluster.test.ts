import { describe, expect, it, onTestFinished } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { openUdp } from '../../src/node/transport/udp';
import { monotonicMs } from '../../src/shared/basics/time';
import type { NodeSnapshot } from '../../src/shared/cluster/clusterSnapshot';
import type { LabEvent } from '../../src/shared/cluster/labEvent';
import type { ClusterSettings } from '../../src/shared/cluster/settings';
import { CALM, isAlive, put, startCluster, until } from './support';
import { eventually } from '../eventually';

let events: readonly LabEvent[];

async function start(settings: Partial<ClusterSettings> = {}): Promise<Cluster> {
  const started = await startCluster(settings);
  ({ events } = started);
  return started.cluster;
}

const nodesOf = (c: Cluster): readonly NodeSnapshot[] => c.snapshot().nodes;
const nodeOf = (c: Cluster, id: number): NodeSnapshot => nodesOf(c)[id - 1]!;

/** Waits until one leader is followed by all running nodes that are not named, with logs of one length. */
function agreement(c: Cluster, without: readonly number[] = []): Promise<number> {
  return until('one leader, followed by all', () => {
    const { leader } = c.members;
    const members = nodesOf(c).filter(({ id, process }) => process === 'running' && !without.includes(id));
    const led = members.find(({ id }) => id === leader);
    return (
      led !== undefined &&
      members.every(
        (node) =>
          node.leader === leader &&
          node.currentTerm === led.currentTerm &&
          node.lastLogIndex === led.lastLogIndex &&
          node.commitIndex === led.commitIndex,
      ) &&
      leader
    );
  });
}

/** Waits until a node has heard of this term, or a later one, and follows in it. */
function stepsDown(c: Cluster, id: number, term: number): Promise<true> {
  return until('it steps down', () => {
    const { role, currentTerm } = nodeOf(c, id);
    return role === 'follower' && currentTerm >= term;
  });
}

describe('a cluster of real processes', () => {
  it('keeps its leader, its term and its faults through a freeze that outlasts another cluster’s election', async () => {
    const c = await start({ checkQuorum: true, clientLoadPerSecond: 20 });
    const leader = await agreement(c);
    const [down, paused] = c.servers.filter((id) => id !== leader) as [number, number];
    await perform(c, { type: 'crash', node: down });
    await perform(c, { type: 'pause', node: paused });
    const state = () => nodesOf(c).map(({ role, currentTerm, process }) => [role, currentTerm, process]);
    const before = state();
    const firedMs: number[] = [];
    c.events.onFact(({ atMs, fact }) => {
      if (fact.type === 'timerFired') firedMs.push(atMs);
    });
    const seen = events.length;
    const [fromMs, toMs] = await c.frozenDuring(async () => {
      const { cluster: other } = await startCluster({
        nodes: 3,
        electionTimeoutMinMs: 1100,
        electionTimeoutMaxMs: 1500,
      });
      const startedMs = monotonicMs();
      await until('the other cluster’s leader', () => other.members.leader);
      return [startedMs, monotonicMs()] as const;
    });
    const { commitIndex } = nodeOf(c, leader);
    await until('more commits', () => nodeOf(c, leader).commitIndex > commitIndex + 5);
    expect(firedMs.filter((ms) => ms > fromMs && ms < toMs)).toEqual([]);
    expect(state()).toEqual(before);
    expect(events.slice(seen)).toEqual([]);
  });

  it('keeps the term of a node that restarts during a freeze, and then lets it take part', async () => {
    const c = await start();
    const leader = await agreement(c);
    const down = c.servers.find((id) => id !== leader)!;
    await perform(c, { type: 'crash', node: down });
    const { currentTerm } = nodeOf(c, leader);
    await c.frozenDuring(async () => {
      await perform(c, { type: 'restart', node: down });
      const slow = { nodes: 3, electionTimeoutMinMs: 1100, electionTimeoutMaxMs: 1500 };
      const { cluster: other } = await startCluster(slow);
      await until('the other cluster’s leader', () => other.members.leader);
      expect(nodeOf(c, down)).toMatchObject({ role: 'follower', currentTerm });
    });
    await put(c, 'key', 'value');
    await until('the restarted node’s commit', () => nodeOf(c, down).commitIndex >= 2);
  });

  it('starts, elects and replicates', async () => {
    const c = await start();
    await agreement(c);
    for (let i = 0; i < 20; i += 1) await put(c, `key ${i}`, `value ${i}`);
    await until('every node has committed all', () =>
      nodesOf(c).every(({ commitIndex, lastLogIndex }) => commitIndex >= 21 && lastLogIndex >= 21),
    );
    const leader = await agreement(c);
    const { measured, term } = c.snapshot();
    expect(term).toBeGreaterThanOrEqual(1);
    expect(measured.roundTripMs).toBeGreaterThan(0);
    expect(measured.persistMs).toBeGreaterThan(0);
    await until('timers are judged, once the start is over', () => c.snapshot().timerLateP99Ms !== null);
    expect(
      nodesOf(c)
        .filter(({ role }) => role === 'leader')
        .map(({ id }) => id),
    ).toEqual([leader]);
    expect(new Set(nodesOf(c).map(({ pid }) => pid)).size).toBe(5);
    expect(events.some(({ text }) => text.includes('elected in term'))).toBe(true);
  });

  it('a follower whose disk is wiped starts empty, and gets the whole log from the next leader', async () => {
    const c = await start({ nodes: 3 });
    await put(c, 'key', 'value');
    const leader = await agreement(c);
    const [wiped, other] = nodesOf(c).flatMap(({ id }) => (id === leader ? [] : [id]));
    await perform(c, { type: 'wipe', node: wiped! });
    expect(events.some(({ text }) => text.includes('restarts from its log: term 0, 0 entries'))).toBe(true);
    await until('it follows', () => nodeOf(c, wiped!).leader !== null);
    const { term } = c.members;
    await perform(c, { type: 'campaign', node: other! });
    await until('somebody leads a later term', () => c.members.leader !== null && c.members.term > term);
    await agreement(c);
    await until('it has all that is committed', () => nodeOf(c, wiped!).commitIndex >= 3);
  });

  it('a disk that is wiped twice at once is wiped once, and keeps what is written afterwards', async () => {
    const c = await start({ nodes: 3 });
    const leader = await agreement(c);
    const wiped = nodesOf(c).find(({ id }) => id !== leader)!.id;
    const wipes = await Promise.allSettled([1, 2].map(() => perform(c, { type: 'wipe', node: wiped })));
    expect(wipes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
    expect(wipes.find(({ status }) => status === 'rejected')).toMatchObject({
      reason: { message: expect.stringContaining('was restarted by another request') as string },
    });
    await until('it follows', () => nodeOf(c, wiped).leader !== null);
    await perform(c, { type: 'crash', node: wiped });
    await perform(c, { type: 'restart', node: wiped });
    expect(events.at(-1)!.text).toMatch(/restarts from its log: term [1-9]/);
  });

  it('loses nothing acknowledged when leader and follower are killed, again and again', async () => {
    const c = await start({ nodes: 3 });
    let acknowledged = 0;
    for (let round = 0; round < 3; round += 1) {
      for (let i = 0; i < 5; i += 1) {
        await put(c, `round ${round}`, String(i));
        acknowledged += 1;
      }
      const leader = await agreement(c);
      const victim = round % 2 === 0 ? leader : nodesOf(c).find(({ id }) => id !== leader)!.id;
      const before = nodeOf(c, victim);
      await perform(c, { type: 'crash', node: victim });
      expect(isAlive(before.pid!)).toBe(false);
      await put(c, 'meanwhile', String(round));
      acknowledged += 1;
      await perform(c, { type: 'restart', node: victim });
      expect(nodeOf(c, victim).pid).not.toBe(before.pid);
      expect(nodeOf(c, victim).port).toBe(before.port);
      await agreement(c);
      for (const { commitIndex } of nodesOf(c)) expect(commitIndex).toBeGreaterThan(acknowledged);
    }
  });

  it('all nodes killed at once come back with everything that was acknowledged', async () => {
    const c = await start({ nodes: 3 });
    await agreement(c);
    for (let i = 0; i < 10; i += 1) await put(c, 'x', String(i));
    await Promise.all(c.servers.map((node) => perform(c, { type: 'crash', node })));
    expect(c.members.leader).toBeNull();
    await perform(c, { type: 'restartAll' });
    await agreement(c);
    await until('all is committed again', () => nodesOf(c).every(({ commitIndex }) => commitIndex > 11));
    const restarts = events.filter(({ text }) => text.includes('restarts from its log'));
    expect(restarts).toHaveLength(3);
  });

  it('a paused leader is replaced, and follows once it resumes', async () => {
    const c = await start();
    const old = await agreement(c);
    await perform(c, { type: 'pause', node: old });
    await until('another leader', () => c.members.leader !== null && c.members.leader !== old);
    const { term } = c.members;
    await put(c, 'x', '1');
    await perform(c, { type: 'resume', node: old });
    await stepsDown(c, old, term);
    await agreement(c);
    expect(nodesOf(c).map(({ process }) => process)).toEqual(Array(5).fill('running'));
  });

  it('a leader cut off from the majority is replaced; healed, all agree again', async () => {
    const c = await start();
    const old = await agreement(c);
    const term = nodeOf(c, old).currentTerm;
    await perform(c, { type: 'partitionLeader' });
    await until(
      'the majority has its own leader',
      () => c.members.leader !== null && c.members.leader !== old,
    );
    const later = c.members.term;
    expect(nodeOf(c, old)).toMatchObject({ role: 'leader', currentTerm: term });
    await put(c, 'x', '1');
    await agreement(c, [old]);
    await perform(c, { type: 'heal' });
    await stepsDown(c, old, later);
    await agreement(c);
    expect(events.some(({ text }) => / with 3 of 5 votes, .* after the partition$/.test(text))).toBe(true);
  });

  it('a follower cut off one way raises the cluster’s term; an isolated one cannot', async () => {
    const c = await start({ nodes: 3 });
    const leader = await agreement(c);
    const follower = c.servers.find((id) => id !== leader)!;
    const before = c.members.term;
    await perform(c, { type: 'cut', from: leader, to: follower, both: false });
    await until('a higher term', () => c.members.term > before);
    await perform(c, { type: 'heal' });
    const again = await agreement(c);
    const isolated = c.servers.find((id) => id !== again)!;
    const { term } = c.members;
    await perform(c, { type: 'isolate', node: isolated });
    await until(
      'it stands, again and again',
      () => nodeOf(c, isolated).currentTerm > term + 1 && nodeOf(c, isolated).role === 'candidate',
    );
    await put(c, 'x', '1');
    expect(nodeOf(c, isolated)).toMatchObject({ role: 'candidate', leader: null });
    expect(nodeOf(c, c.members.leader!).currentTerm).toBeLessThan(nodeOf(c, isolated).currentTerm);
    await perform(c, { type: 'rejoin', node: isolated });
    await agreement(c);
  });

  it('takes new timeouts while it runs, without an election', async () => {
    const c = await start();
    await agreement(c);
    const { term } = c.snapshot();
    await c.retune({ electionTimeoutMinMs: 2000, electionTimeoutMaxMs: 2500 });
    await until('every follower has a deadline of the new range', () =>
      nodesOf(c).every(
        ({ electionFromMs: from, electionDeadlineMs: to }) =>
          from === null || to === null || to - from >= 2000,
      ),
    );
    expect(c.snapshot().term).toBe(term);
    const crashedMs = performance.now();
    await perform(c, { type: 'crashLeader' });
    await until('a new leader', () => c.members.leader);
    expect(performance.now() - crashedMs).toBeGreaterThan(CALM.electionTimeoutMaxMs);
  });

  it('transfers leadership to the requested node', async () => {
    const c = await start({ nodes: 3 });
    const leader = await agreement(c);
    const to = c.servers.find((id) => id !== leader)!;
    const { term } = c.members;
    await perform(c, { type: 'transfer', to });
    await until('the target leads', () => c.members.leader === to);
    expect(c.members.term).toBe(term + 1);
  });

  it.each([{ nodes: 3 }, { nodes: 5 }, { nodes: 5, preVote: true }])(
    'aligned timers split the votes of %j',
    async (settings) => {
      const c = await start(settings);
      // A node that gets no processor for 60 ms misses the common deadline. Chance alone splits no votes here.
      let failed;
      for (let attempt = 0; attempt < 5 && failed === undefined; attempt += 1) {
        await agreement(c);
        const { term } = c.members;
        await perform(c, { type: 'alignTimers' });
        const elected = nodeOf(c, await agreement(c)).currentTerm;
        if (elected <= term + 1) continue;
        failed = await until('the event for the term without a leader', () =>
          events.find((event) => event.text.startsWith(`Term ${term + 1} elected no leader`)),
        );
      }
      expect(failed?.text).toContain('no leader: split vote');
    },
  );

  it('serves a steady load through the crash of its leader', async () => {
    const c = await start({ nodes: 3, clientLoadPerSecond: 200 });
    await until('commits flow', () => c.members.leader !== null && c.snapshot().commitsPerSecond > 100);
    await perform(c, { type: 'crashLeader' });
    const { commitIndex } = c.snapshot().nodes.reduce((a, b) => (a.commitIndex > b.commitIndex ? a : b));
    await until('and flow again', () => nodesOf(c).some((node) => node.commitIndex > commitIndex + 200));
    // The commands that waited for the new leader have been answered.
    await expect.poll(() => c.snapshot().commitLatencyMs?.p99 ?? 0).toBeGreaterThan(100);
  });
});

it('a node whose port was taken while it was down restarts on another, and the leader reaches it', async () => {
  const { cluster } = await startCluster({ nodes: 3 });
  const leader = await until('a leader', () => cluster.members.leader);
  const node = cluster.members.require(leader === 3 ? 2 : 3);
  const port = node.port!;
  await perform(cluster, { type: 'crash', node: node.id });
  const squatter = await eventually(() => openUdp({ port, onDatagram: () => undefined }));
  onTestFinished(() => squatter.close());
  await perform(cluster, { type: 'propose', key: 'while', value: 'down' });
  const { commitIndex } = cluster.members.require(leader).status;
  await perform(cluster, { type: 'restart', node: node.id });
  expect(node.port).not.toBe(port);
  await until(
    'it has caught up',
    () => node.status.leader !== null && node.status.commitIndex >= commitIndex,
  );
});
