import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import { put, startCluster, until } from './support';

it('a slow write deposes a leader only once blocking writes are turned on', async () => {
  const { cluster } = await startCluster({ nodes: 3, electionTimeoutMinMs: 500, electionTimeoutMaxMs: 700 });
  await put(cluster, 'x', '1');
  const leader = await until('a leader', () => cluster.members.leader);
  const node = cluster.members.require(leader);
  const term = node.status.currentTerm;
  await perform(cluster, { type: 'slowDisk', node: leader, delay: { kind: 'fixed', ms: 1500 } });
  await put(cluster, 'x', '2');
  await sleep(1500);
  expect([cluster.members.leader, node.status.currentTerm]).toEqual([leader, term]);

  await cluster.retune({ blockingWrites: true, clientLoadPerSecond: 1 });
  await until('another leader', () => (cluster.members.leader ?? leader) !== leader);
});

it('once TCP is turned on, a running cluster drops nothing, and each link delivers in order', async () => {
  const timing = { electionTimeoutMinMs: 5000, electionTimeoutMaxMs: 6000, heartbeatMs: 10 };
  const { cluster } = await startCluster({ nodes: 2 });
  const leader = await until('a leader', () => cluster.members.leader);
  await cluster.retune(timing);
  await cluster.retune({ transport: 'tcp', loss: 0.1, latency: { kind: 'uniform', minMs: 1, maxMs: 30 } });
  const traces: { atMs: number; delayMs: number | null; isHeldUp?: true | undefined }[] = [];
  cluster.events.onTrace((trace) => trace.from === leader && traces.push(trace));
  cluster.traces.request(1);
  await until('heartbeats', () => traces.length > 100);
  const arrivalsMs = traces.map(({ atMs, delayMs }) => atMs + (delayMs ?? Infinity));
  expect(arrivalsMs).not.toContain(Infinity);
  expect(arrivalsMs).toEqual(arrivalsMs.toSorted((a, b) => a - b));
  expect(traces.some(({ isHeldUp }) => isHeldUp)).toBe(true);
});
