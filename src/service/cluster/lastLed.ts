import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import { longestTimeoutMs } from '../../shared/cluster/nodeTimeouts';
import { whyNoElection } from '../../shared/cluster/noElection';
import type { WantedCluster } from '../../shared/cluster/wantedCluster';
import { quickestWriteMs } from '../../shared/experiment/chargedWrites';

/** Time for which a leader must last beyond the longest timeout, ms. A cluster that is too much is halted sooner. */
const LASTS_MS = 4000;

/** Remembers the last settings under which the user's cluster kept a leader. */
export class LastLed {
  cluster: WantedCluster | undefined;
  #reign: (Pick<ClusterSnapshot, 'settings' | 'term'> & { provenAtMs: number }) | null = null;

  observe(snapshot: ClusterSnapshot | null, nowMs: number): void {
    if (snapshot === null || !isFollowed(snapshot)) {
      this.#reign = null;
      return;
    }
    const { settings, system, term } = snapshot;
    if (this.#reign?.settings !== settings || this.#reign.term !== term)
      this.#reign = { settings, term, provenAtMs: nowMs + LASTS_MS + longestTimeoutMs(settings) };
    if (nowMs < this.#reign.provenAtMs) return;
    this.#reign.provenAtMs = Infinity;
    // A leader from earlier settings can last where no new one could be elected.
    const cluster = { ...settings, system };
    if (whyNoElection(settings, quickestWriteMs(cluster)) === null) this.cluster = cluster;
  }
}

function isFollowed({ nodes, leader, slowdown, strain }: ClusterSnapshot): boolean {
  const following = nodes.filter((node) => node.leader === leader).length;
  return leader !== null && following > nodes.length / 2 && slowdown === 1 && strain !== 'halted';
}
