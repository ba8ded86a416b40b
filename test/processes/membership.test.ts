import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { sendCommand } from '../../src/lab/cluster/sendCommand';
import { perform } from '../../src/lab/faults/actions';
import type { LabEvent } from '../../src/shared/cluster/labEvent';
import { MAX_TIMEOUT_MS, type ClusterSettings } from '../../src/shared/cluster/settings';
import { isAlive, put, startCluster, until } from './support';

let events: readonly LabEvent[];

async function start(settings: Partial<ClusterSettings> = {}): Promise<Cluster> {
  const started = await startCluster({ nodes: 3, clientLoadPerSecond: 100, ...settings });
  ({ events } = started);
  await until('a leader', () => started.cluster.members.leader);
  return started.cluster;
}

const voters = (c: Cluster): readonly number[] => c.membership.voters;

async function read(c: Cluster, key: string): Promise<string | null> {
  const outcome = await sendCommand(c, { operation: { type: 'get', key }, through: null });
  return outcome.status === 'committed' ? outcome.value : null;
}

/** No property of Raft was broken, and no client was told wrong things. */
function expectSafe(c: Cluster): void {
  expect(c.safety.report.violations).toEqual([]);
}

describe('during membership changes under client writes,', () => {
  it('a new node joins as a learner, becomes a voter, and takes over when the others are gone', async () => {
    const c = await start();
    await put(c, 'x', '1');
    await perform(c, { type: 'add', node: null });
    await until('D votes', () => voters(c).includes(4));
    expect(c.snapshot().settings.nodes).toBe(4);
    expect(events.map(({ text }) => text)).toEqual(
      expect.arrayContaining([
        'D joins as a learner: it receives the log first and cannot vote yet',
        'D has caught up and is now a voter: 4 voters, majority 3',
      ]),
    );
    for (const node of [1, 2]) await perform(c, { type: 'remove', node });
    expect(voters(c)).toEqual([3, 4]);
    await perform(c, { type: 'remove', node: 3 });
    await until('D leads', () => c.members.leader === 4);
    expect(await read(c, 'x')).toBe('1');
    await expect(perform(c, { type: 'remove', node: 4 })).rejects.toThrow('D is the only voter');
    expectSafe(c);
  });

  it('a removed leader transfers leadership, and its process exits', async () => {
    const c = await start();
    await put(c, 'x', '1');
    const leader = c.members.require(c.members.leader ?? 0);
    const pid = leader.pid ?? 0;
    const term = c.members.term;
    await perform(c, { type: 'removeLeader' });
    expect(leader.isRemoved).toBe(true);
    await until('the process ends', () => !isAlive(pid));
    await put(c, 'x', '2');
    expect(voters(c)).not.toContain(leader.id);
    // One election, at the old leader's word: nobody had to wait for a timeout.
    expect(
      events.some(({ text }) =>
        text.includes(`starts an election in term ${term + 1}, at the leader's request`),
      ),
    ).toBe(true);
    expectSafe(c);
  });

  it('a crashed node is replaced and returns from its disk, and a restart keeps the membership', async () => {
    const c = await start();
    await put(c, 'x', '1');
    const gone = c.members.leader === 3 ? 2 : 3;
    await perform(c, { type: 'crash', node: gone });
    await perform(c, { type: 'remove', node: gone });
    await perform(c, { type: 'add', node: 4 });
    await until('D votes', () => voters(c).includes(4));
    await perform(c, { type: 'add', node: gone });
    await until('it votes again', () => voters(c).includes(gone));
    for (const node of c.servers) await perform(c, { type: 'crash', node });
    await perform(c, { type: 'restartAll' });
    await put(c, 'y', '2');
    expect(await read(c, 'x')).toBe('1');
    expect(voters(c)).toEqual([1, 2, 3, 4]);
    expectSafe(c);
  });
});

it('a rejected membership change explains why the node cannot be added or removed', async () => {
  const c = await start({ clientLoadPerSecond: 0 });
  await expect(perform(c, { type: 'add', node: 2 })).rejects.toThrow('B is already in the cluster.');
  await expect(perform(c, { type: 'add', node: 9 })).rejects.toThrow('The next node is D');
  await expect(perform(c, { type: 'remove', node: 9 })).rejects.toThrow('no node I');
  await perform(c, { type: 'remove', node: 2 });
  await expect(perform(c, { type: 'crash', node: 2 })).rejects.toThrow('no node B: its nodes are A and C.');
});

/** Only the leader times out, so it stays the leader whatever happens to the others. */
async function startWithFollowers(settings: Partial<ClusterSettings> = {}) {
  const never = { electionTimeoutMinMs: MAX_TIMEOUT_MS, electionTimeoutMaxMs: MAX_TIMEOUT_MS };
  const started = await startCluster({ nodes: 3, ...never, ...settings });
  await perform(started.cluster, { type: 'campaign', node: 1 });
  await put(started.cluster, 'x', '1');
  return started;
}

it('a removal that would take the majority away is refused, and never takes effect', async () => {
  const { cluster: c } = await startWithFollowers();
  await perform(c, { type: 'crash', node: 3 });
  await expect(perform(c, { type: 'remove', node: 2 })).rejects.toThrow('C cannot be reached');
  await put(c, 'x', '2');
  await perform(c, { type: 'restart', node: 3 });
  await put(c, 'x', '3');
  expect(c.members.require(1).status.membership).toEqual({
    voters: [1, 2, 3],
    learners: [],
    committed: true,
  });
});

it('a removal that loses its majority is reported as pending, and completes when the majority is back', async () => {
  const { cluster: c, events: told } = await startWithFollowers({ latency: { kind: 'fixed', ms: 300 } });
  await Promise.all([perform(c, { type: 'remove', node: 3 }), perform(c, { type: 'pause', node: 2 })]);
  expect(told.at(-1)).toMatchObject({
    alert: true,
    text: 'The removal of C is pending: it takes effect as soon as a majority confirms it',
  });
  expect(c.servers).toEqual([1, 2, 3]);
  await expect(perform(c, { type: 'remove', node: 3 })).rejects.toThrow('C is still being removed');
  const { pid } = c.members.require(3);
  await perform(c, { type: 'resume', node: 2 });
  await until('C has ended', () => !isAlive(pid!) && c.membership.pending.size === 0);
  expect([c.servers, voters(c)]).toEqual([
    [1, 2],
    [1, 2],
  ]);
});
