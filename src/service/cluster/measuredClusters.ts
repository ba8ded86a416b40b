import type { Cluster } from '../../lab/cluster/cluster';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { FollowedCluster } from '../../shared/contract/contract';
import type { Windows } from '../windows/windows';
import { onShownFact, type LiveCluster } from './liveCluster';

type MeasuredCluster = Pick<LiveCluster, 'snapshot' | 'traces' | 'events'> &
  Pick<Cluster, 'isStopped' | 'reportEvery' | 'clock'>;

export type OnCluster = (cluster: MeasuredCluster) => void;

/** Status report interval of the cluster that windows follow, short enough to draw its election timers, ms. */
const REPORT_EVERY_MS = 50;
/** Time a stopped cluster stays on screen, ms. Prevents flicker when all clusters stop in turn at the end of a run. */
const LINGER_MS = 500;
/** Number of recent faults repeated in each frame, so that a window that skips frames misses none. */
const FAULTS_KEPT = 8;

interface Following {
  readonly source: MeasuredCluster;
  /** Latest snapshot of the followed cluster, kept after the cluster stops. */
  shown: FollowedCluster;
  seenMs: number;
  readonly subscriptions: readonly (() => void)[];
}

/** The clusters of a fast measurement or sweep. Windows follow one of them until it stops. */
export class MeasuredClusters {
  /** Clusters of the current measurement, oldest first. Stopped ones are dropped when a cluster is added. */
  #clusters: MeasuredCluster[] = [];
  #following: Following | null = null;
  #serial = 0;
  #faults: readonly LabEvent[] = [];

  constructor(private readonly windows: Pick<Windows, 'addMessage' | 'addFact'>) {}

  readonly add: OnCluster = (cluster) => {
    this.#clusters = [...this.#clusters.filter(({ isStopped }) => !isStopped), cluster];
  };

  /** The followed cluster's state at this monotonic time; null before the first cluster has started. */
  followed(nowMs: number): FollowedCluster | null {
    if (
      this.#following === null ||
      (this.#following.source.isStopped && nowMs >= this.#following.seenMs + LINGER_MS)
    ) {
      // Follow the newest running cluster, because it has the most trials left.
      const newest = this.#clusters.findLast(({ isStopped }) => !isStopped);
      if (newest !== undefined) this.#follow(newest, nowMs);
    } else if (!this.#following.source.isStopped) {
      this.#following.shown = {
        ...this.#following.shown,
        cluster: this.#following.source.snapshot(),
        faults: this.#faults,
      };
      this.#following.seenMs = nowMs;
    }
    return this.#following?.shown ?? null;
  }

  /** Stops following and forgets all clusters. Call when they have all stopped. */
  clear(): void {
    this.#leave();
    this.#clusters = [];
  }

  #follow(source: MeasuredCluster, nowMs: number): void {
    this.#leave();
    this.#serial += 1;
    this.#faults = [];
    source.reportEvery(source.clock.clusterMs(REPORT_EVERY_MS));
    source.traces.request(1);
    this.#following = {
      source,
      shown: { serial: this.#serial, stretch: source.clock.factor, cluster: source.snapshot(), faults: [] },
      seenMs: nowMs,
      subscriptions: [
        source.events.onTrace(this.windows.addMessage),
        onShownFact(source.events, this.windows.addFact),
        source.events.onEvent((event) => {
          if (event.kind === 'fault') this.#faults = [...this.#faults, event].slice(-FAULTS_KEPT);
        }),
      ],
    };
  }

  #leave(): void {
    for (const unsubscribe of this.#following?.subscriptions ?? []) unsubscribe();
    this.#following = null;
  }
}
