import type { Distribution } from '../../shared/delays/distribution';
import type { NodeId } from '../../shared/basics/ids';
import type { LossBursts } from '../../shared/cluster/lossBursts';
import type { TimeoutRange } from '../../shared/cluster/settings';
import { burstsInWords } from '../../shared/settings/environmentSettings';
import type { Cluster } from '../cluster/cluster';
import { LEAD_MS } from '../cluster/network';
import type { Change } from '../cluster/settingsChange';

/** Overrides one node's election timeout range, or clears the override if null. Resolves once it has taken effect. */
export async function setOwnRange(cluster: Cluster, id: NodeId, range: TimeoutRange | null): Promise<void> {
  await sendTiming(cluster, [id], id, cluster.tuning.setOwnRange(id, range));
}

/** Sets the election timeout range for candidates. With null, candidates use the same range as followers. */
export async function setCandidateRange(cluster: Cluster, range: TimeoutRange | null): Promise<void> {
  await sendTiming(cluster, cluster.servers, null, cluster.tuning.setCandidateRange(range));
}

async function sendTiming(
  cluster: Cluster,
  to: readonly NodeId[],
  node: NodeId | null,
  change: Change,
): Promise<void> {
  const applyAtMs = cluster.clock.nowMs() + LEAD_MS;
  for (const id of to)
    cluster.members.send(id, { type: 'retune', applyAtMs, timing: cluster.tuning.timing(id) });
  cluster.events.report({ kind: 'retune', node, ...change, atMs: applyAtMs });
  await cluster.clock.sleepUntil(applyAtMs);
}

/** Sets burst loss on every link, or disables it if null. Resolves once the change has taken effect. */
export async function setLossBursts(cluster: Cluster, bursts: LossBursts | null): Promise<void> {
  const applyAtMs = cluster.network.setLossBursts(bursts);
  const change =
    bursts === null
      ? { text: 'Loss bursts are off', marker: 'no bursts' }
      : { text: `Every link has loss bursts, ${burstsInWords(bursts)}`, marker: 'loss bursts' };
  cluster.events.report({ kind: 'retune', node: null, ...change, atMs: applyAtMs });
  await cluster.clock.sleepUntil(applyAtMs);
}

/** Overrides one node's disk write delay, or clears the override if null. The override survives restarts. */
export function setOwnPersist(cluster: Cluster, id: NodeId, delay: Distribution | null): void {
  cluster.disks.requireDelayable();
  const change = cluster.disks.setOwnDelay(id, delay);
  cluster.sendDiskDelay(id);
  cluster.events.report({ kind: 'fault', node: id, ...change });
}
