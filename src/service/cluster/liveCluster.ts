import type { Cluster } from '../../lab/cluster/cluster';
import type { LogReader } from '../../lab/cluster/logReader';
import type { TraceRequest } from '../../lab/cluster/traceRequests';
import type { ClusterEvents } from '../../lab/cluster/clusterEvents';
import type { ClusterSafety } from '../../lab/safety/clusterSafety';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import type { LabEvent } from '../../shared/cluster/labEvent';
import type { Fact, StampedFact } from '../../shared/cluster/facts';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import { ElectionDigest } from './electionDigest';

export interface LiveCluster extends Pick<
  Cluster,
  'settings' | 'system' | 'machine' | 'snapshot' | 'retune' | 'traces' | 'traceEvery'
> {
  readonly idleness: Pick<Cluster['idleness'], 'setWatched'>;
  readonly network: Pick<Cluster['network'], 'faults'>;
  readonly membership: Pick<Cluster['membership'], 'pending'>;
  readonly guard: Pick<Cluster['guard'], 'strain'>;
  readonly safety: Pick<ClusterSafety, 'counts' | 'report'>;
  readonly events: Pick<ClusterEvents, 'onEvent' | 'onTrace' | 'onFact'>;
  readonly logs: Pick<LogReader, 'watch' | 'holders'>;
}

export interface StartedCluster<C> {
  readonly cluster: C;
  /** Warning for the user about the validity of this cluster's results. */
  readonly warning?: string;
  /** Stops the cluster's processes and deletes their data on disk. */
  readonly end: () => Promise<void>;
}

interface ClusterWatcher {
  readonly event: (event: Omit<LabEvent, 'sequence'>) => void;
  readonly message: (message: MessageTrace) => void;
  readonly fact: (fact: StampedFact) => void;
}

/** Fact types that are sent to windows. Others are not displayed, and some occur with every heartbeat or command. */
const SHOWN_FACTS: ReadonlySet<Fact['type']> = new Set<Fact['type']>([
  'roleChanged',
  'termAdvanced',
  'leaderRecognised',
  'voteAnswered',
  'voteCounted',
  'appendRefused',
  'snapshotInstalled',
]);

/** Subscribes to the facts that windows display. Returns a function that unsubscribes. */
export function onShownFact(events: LiveCluster['events'], listener: ClusterWatcher['fact']): () => void {
  return events.onFact((stamped) => {
    if (SHOWN_FACTS.has(stamped.fact.type)) listener(stamped);
  });
}

const SAMPLE_INTERVAL_MS = 1000;
const DIGEST_INTERVAL_MS = 400;
/**
 * Traced messages per second above which the sampling rate is halved. More cannot be followed on screen, and tracing
 * takes CPU time from the nodes.
 */
const MOST_PER_SECOND = 600;
const FEWEST_PER_SECOND = 200;

/**
 * Forwards a cluster's events, facts and messages to a watcher. Message tracing is sampled to a rate that a window can
 * display, and is off while no window is visible.
 */
export class WatchedCluster<C extends LiveCluster> {
  private readonly unsubscribe: (() => void)[];
  private readonly timers: NodeJS.Timeout[];
  private readonly claim: TraceRequest;
  private messages = 0;
  /** Sampling interval requested for windows: one in this many messages is traced; 0 while no window is visible. */
  private every = 0;

  readonly cluster: C;
  private readonly end: () => Promise<void>;

  constructor({ cluster, end }: StartedCluster<C>, watcher: ClusterWatcher) {
    this.cluster = cluster;
    this.end = end;
    this.claim = cluster.traces.request(this.every);
    const digest = new ElectionDigest();
    this.unsubscribe = [
      cluster.events.onEvent((event) => {
        const isRoutine = event.kind === 'election' && event.failover === undefined;
        if (!isRoutine || cluster.guard.strain === undefined) watcher.event(event);
      }),
      cluster.events.onTrace((message) => {
        this.messages += 1;
        watcher.message(message);
      }),
      onShownFact(cluster.events, (stamped) => {
        if (cluster.guard.strain !== undefined) digest.add(stamped);
        watcher.fact(stamped);
      }),
    ];
    this.timers = [
      setInterval(() => {
        this.adjustTracing();
      }, SAMPLE_INTERVAL_MS).unref(),
      setInterval(() => {
        const event = digest.take();
        // The nodes' last reports follow the event of a halt, which must stay on the status line.
        if (event !== null && cluster.guard.strain !== 'halted') watcher.event(event);
      }, DIGEST_INTERVAL_MS).unref(),
    ];
  }

  snapshot(): ClusterSnapshot {
    return this.cluster.snapshot();
  }

  setWatched(watched: boolean): void {
    this.cluster.idleness.setWatched(watched);
    const isWatched = this.every > 0;
    if (watched !== isWatched) this.ask(watched ? 1 : 0);
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    for (const end of this.unsubscribe) end();
    await this.end();
  }

  private adjustTracing(): void {
    const { messages } = this;
    this.messages = 0;
    // Adjust only if our interval is in effect: a measurement may trace more messages, which skews the count.
    if (this.cluster.traceEvery === this.every) this.ask(nextTraceEvery(this.every, messages));
  }

  private ask(every: number): void {
    this.every = every;
    this.claim.change(every);
  }
}

/** Returns the next sampling interval (1 in n), given `seen` messages traced in the last second at 1 in `every`. */
export function nextTraceEvery(every: number, seen: number): number {
  if (seen > MOST_PER_SECOND) return every * 2;
  return seen < FEWEST_PER_SECOND && every > 1 ? every / 2 : every;
}
