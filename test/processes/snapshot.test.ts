import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import type { StampedFact } from '../../src/shared/cluster/facts';
import { startCluster, until } from './support';

/** Values as long as a command may have: a log of these is compacted after some 1,000. */
const VALUE = 'x'.repeat(7800);
const COMMANDS = 3000;
const AT_ONCE = 100;

it('a follower that missed a log compaction gets a snapshot, and all nodes restart from snapshots', async () => {
  const { cluster, dataFolder } = await startCluster({ nodes: 3, durability: 'os' });
  const facts: StampedFact[] = [];
  cluster.events.onFact((fact) => facts.push(fact));
  const leader = await until('a leader', () => cluster.members.leader);
  const away = leader === 3 ? 2 : 3;
  await perform(cluster, { type: 'crash', node: away });
  const put = (_: unknown, i: number) =>
    cluster.workload.send({ type: 'put', key: `key ${i % 10}`, value: VALUE }, leader, () => undefined);
  for (let done = 0; done < COMMANDS; done += AT_ONCE) {
    const ends = await Promise.all(Array.from({ length: AT_ONCE }, put));
    expect(ends.filter(({ type }) => type !== 'applied')).toEqual([]);
  }

  await perform(cluster, { type: 'restart', node: away });
  const committed = cluster.members.require(leader).status.commitIndex;
  await until('the log has arrived', () => cluster.members.require(away).status.commitIndex >= committed);
  expect(facts.filter(({ node, fact }) => node === away && fact.type === 'snapshotInstalled')).toHaveLength(
    1,
  );

  for (const node of [1, 2, 3]) await perform(cluster, { type: 'crash', node });
  const wholeLog = COMMANDS * VALUE.length;
  for (const letter of ['A', 'B', 'C']) {
    expect(statSync(join(dataFolder, `node-${letter}.wal`)).size).toBeLessThan(wholeLog);
  }
  await perform(cluster, { type: 'restartAll' });
  await until('a leader', () => cluster.members.leader);
  await perform(cluster, { type: 'propose', key: 'after', value: 'all' });
  expect(cluster.members.require(leader).status.lastLogIndex).toBeGreaterThan(COMMANDS);
});
