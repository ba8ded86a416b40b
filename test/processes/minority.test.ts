import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { sendCommand } from '../../src/lab/cluster/sendCommand';
import { perform } from '../../src/lab/faults/actions';
import { ADAPTERS, systemSpawner } from '../../src/lab/systems/systemSpawner';
import { startScratchCluster } from '../../src/service/cluster/scratchCluster';
import type { ClusterSettings } from '../../src/shared/cluster/settings';
import type { MeasuredSystem } from '../../src/shared/cluster/wantedCluster';
import { usualSettings } from '../../src/shared/systems/measured';
import { until } from './support';
import { needs } from '../needs';

/** `watchMs` is several of the system's elections. NATS has no clients: without a leader it commits nothing. */
const SYSTEMS: Readonly<Record<MeasuredSystem, { keys: Partial<ClusterSettings>; watchMs: number }>> = {
  // Votes must still be unsent at the first health probe, after 4 s, to travel on its anonymous connection.
  etcd: { keys: { electionTimeoutMinMs: 1500, heartbeatMs: 100 }, watchMs: 10_000 },
  ovsdb: { keys: { electionTimeoutMinMs: 500 }, watchMs: 4000 },
  nats: { keys: {}, watchMs: 10_000 },
};

for (const system of Object.keys(SYSTEMS) as MeasuredSystem[]) {
  const { keys, watchMs } = SYSTEMS[system];

  it(
    `a minority of ${system} elects nobody and commits nothing, also across restarts`,
    needs(ADAPTERS[system].name),
    async () => {
      const settings = { ...usualSettings(system), nodes: 3, ...keys };
      const { cluster, end } = await startScratchCluster(await systemSpawner(system), settings);
      onTestFinished(end);
      const hasClients = settings.clientLoadPerSecond > 0;
      const seen = { elected: 0, acknowledged: 0 };
      cluster.events.onFact(({ fact }) => {
        if (fact.type === 'roleChanged' && fact.role === 'leader') seen.elected += 1;
      });
      cluster.events.onAcknowledged(() => (seen.acknowledged += 1));
      const works = () =>
        until('a leader that serves', () => seen.elected > 0 && (!hasClients || seen.acknowledged > 0));
      const onAll = (type: 'crash' | 'restart') =>
        Promise.all(cluster.servers.map((node) => perform(cluster, { type, node })));
      const expectStalled = async (forMs: number): Promise<void> => {
        Object.assign(seen, { elected: 0, acknowledged: 0 });
        await sleep(forMs);
        const writes = (hasClients ? cluster.servers : []).map((through) =>
          sendCommand(cluster, { operation: { type: 'set', key: 'x', value: '1' }, through }),
        );
        expect((await Promise.all(writes)).filter(({ status }) => status === 'committed')).toEqual([]);
        expect(seen).toEqual({ elected: 0, acknowledged: 0 });
      };
      await works();

      await perform(cluster, { type: 'partition', groups: [[1], [2], [3]] });
      // What a majority had stored before the cut may still be acknowledged.
      await sleep(1000);
      await expectStalled(watchMs / 3);

      await onAll('crash');
      await onAll('restart');
      await expectStalled(watchMs);

      await perform(cluster, { type: 'heal' });
      await works();
    },
  );
}
