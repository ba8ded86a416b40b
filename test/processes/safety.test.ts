import { expect, it } from 'vitest';
import { perform } from '../../src/lab/faults/actions';
import { resultsOf } from '../../src/shared/safety/safetyReport';
import { startCluster, until } from './support';

it('a loaded cluster whose leaders are killed passes every safety check, none of them vacuously', async () => {
  const { cluster } = await startCluster({ nodes: 3, durability: 'os', clientLoadPerSecond: 500 });
  for (let crashes = 0; crashes < 3; crashes += 1) {
    const before = cluster.safety.report.checked;
    const leader = await until('a leader', () => cluster.members.leader);
    await until(
      'commands are checked',
      () => cluster.safety.report.checked.linearizability > before.linearizability + 50,
    );
    await perform(cluster, { type: 'crash', node: leader });
    await until('another leader', () => cluster.members.leader !== null && cluster.members.leader !== leader);
    await perform(cluster, { type: 'restart', node: leader });
  }
  await until('all has come', () => cluster.safety.report.checked.leaderCompleteness >= 3);
  const { report } = cluster.safety;
  expect(report.violations).toEqual([]);
  expect(resultsOf(report).map(({ verdict }) => verdict)).toEqual(Array(7).fill('holds'));
  expect(report.checked.stateMachineSafety).toBeGreaterThan(500);
});
