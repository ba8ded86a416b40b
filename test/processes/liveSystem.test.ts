import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import type { Cluster } from '../../src/lab/cluster/cluster';
import { etcd } from '../../src/lab/systems/etcd';
import { findProgram } from '../../src/lab/systems/program';
import { systemSpawner } from '../../src/lab/systems/systemSpawner';
import { startScratchCluster } from '../../src/service/cluster/scratchCluster';
import type { StartedCluster } from '../../src/service/cluster/liveCluster';
import { usualSettings } from '../../src/shared/systems/measured';
import { folderForTest } from '../folders';
import { until } from './support';
import { needs } from '../needs';

let started: StartedCluster<Cluster> | null = null;
afterEach(async () => {
  await started?.end();
  started = null;
});

it(
  'a live etcd cluster shows roles, terms and pids, and supports crashes, pauses and cut links',
  needs('etcd'),
  async () => {
    const settings = { ...usualSettings('etcd'), electionTimeoutMinMs: 500, heartbeatMs: 50 };
    started = await startScratchCluster(await systemSpawner('etcd'), settings);
    const { cluster } = started;
    const another = (but: number | null) =>
      until('another leader', () => {
        const { leader, nodes } = cluster.snapshot();
        const follow = nodes.filter((node) => node.leader === leader && node.process === 'running');
        return leader !== null && leader !== but && follow.length >= 2 ? leader : null;
      });

    // A member that rejoins can force an election, so the leader may not be the one from before.
    const leaderOfAll = () =>
      until('one leader', () => {
        const { leader, nodes } = cluster.snapshot();
        return nodes.every((node) => node.leader === leader) ? leader : null;
      });

    await another(null);
    const { nodes, system, term } = cluster.snapshot();
    expect(system).toBe('etcd');
    expect(nodes.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
    expect(new Set(nodes.map(({ pid }) => pid)).size).toBe(3);
    expect(nodes.every(({ pid }) => pid !== null)).toBe(true);

    await perform(cluster, { type: 'crashLeader' });
    // On a busy machine, the leader can change before the crash.
    const { id: first } = await until('the crash', () =>
      cluster.snapshot().nodes.find(({ process }) => process === 'crashed'),
    );
    await another(first);
    expect(cluster.snapshot().term).toBeGreaterThan(term);
    await perform(cluster, { type: 'restart', node: first });

    const second = await leaderOfAll();
    await perform(cluster, { type: 'pause', node: second });
    await another(second);
    await perform(cluster, { type: 'resume', node: second });

    const third = await leaderOfAll();
    await perform(cluster, { type: 'isolate', node: third });
    await another(third);
    await perform(cluster, { type: 'heal' });
    await leaderOfAll();

    await expect(perform(cluster, { type: 'campaign', node: first })).rejects.toThrow(
      'The lab does not support this for etcd.',
    );
  },
);

it('a member whose port has been taken restarts on another port', needs('etcd'), async () => {
  const folder = folderForTest();
  const program = join(folder, 'etcd');
  // The first time, it is told to take its port for peers for metrics too.
  const script = `#!/bin/sh
for word; do case $word in --listen-peer-urls=*) mkdir "$0.once" && taken=--listen-metrics-urls=\${word#*=};; esac; done
exec '${(await findProgram(etcd)).path}' "$@" $taken
`;
  await writeFile(program, script, { mode: 0o755 });
  started = await startScratchCluster(await systemSpawner('etcd', program), {
    ...usualSettings('etcd'),
    nodes: 1,
  });
  const { cluster } = started;
  await until('a leader that has settled', () => cluster.snapshot().nodes[0]?.leader === 1);
  expect(cluster.snapshot().nodes[0]?.process).toBe('running');
});
