import { expect, it } from 'vitest';
import { sendCommand } from '../../src/lab/cluster/sendCommand';
import { perform } from '../../src/lab/faults/actions';
import { monotonicMs } from '../../src/shared/basics/time';
import { startCluster, until } from './support';

it('a leader that is cut off still reads while its lease lasts', async () => {
  const { cluster } = await startCluster({ nodes: 3 });
  await until('a leader', () => cluster.members.leader);
  await cluster.retune({ leaseReads: true, electionTimeoutMinMs: 60_000, electionTimeoutMaxMs: 60_000 });
  const leader = await until('a leader', () => cluster.members.leader);
  let heartbeats = 0;
  cluster.events.onFact(({ fact }) => {
    if (fact.type === 'timerFired' && fact.timer === 'heartbeat') heartbeats += 1;
  });
  await until('heartbeats that ask for a lease', () => heartbeats >= 5);
  await perform(cluster, { type: 'propose', key: 'x', value: '5' });
  await perform(cluster, { type: 'isolate', node: leader });
  const answer = await sendCommand(cluster, { operation: { type: 'get', key: 'x' }, through: leader });
  expect(answer).toMatchObject({ status: 'committed', value: '5' });
});

it('a follower that restarts with a shorter timeout keeps the lease of a leader that missed the change', async () => {
  const { cluster } = await startCluster({ nodes: 2 });
  await until('a leader', () => cluster.members.leader);
  await cluster.retune({ leaseReads: true, electionTimeoutMinMs: 60_000, electionTimeoutMaxMs: 60_000 });
  const leader = await until('a leader', () => cluster.members.leader);
  const follower = leader === 1 ? 2 : 1;
  let heartbeats = 0;
  cluster.events.onFact(({ fact }) => {
    if (fact.type === 'timerFired' && fact.timer === 'heartbeat') heartbeats += 1;
  });
  await until('heartbeats that ask for a lease', () => heartbeats >= 3);
  await perform(cluster, { type: 'propose', key: 'x', value: '5' });
  await perform(cluster, { type: 'pause', node: leader });
  await perform(cluster, { type: 'crash', node: follower });
  await cluster.retune({ electionTimeoutMinMs: 50, electionTimeoutMaxMs: 100 });
  const restartMs = monotonicMs();
  await perform(cluster, { type: 'restart', node: follower });
  const node = cluster.members.require(follower);
  await until('its election is put off', () => (node.status.electionDeadlineMs ?? 0) > restartMs + 60_000);
  expect(node.status.role).toBe('follower');
});
