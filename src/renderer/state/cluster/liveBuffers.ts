import type { LabFrame } from '../../../shared/contract/contract';
import type { NodeId } from '../../../shared/basics/ids';
import { LabClock } from './clock';
import { MessagesInFlight, type MessagesToDraw } from './messagesInFlight';
import { Series } from './series';

export const SHOWN_MS = 60_000;
/** Capacity of each live series: two minutes at 30 frames per second, twice the span that the charts show. */
const SAMPLES = 3600;

export interface NodeSeries {
  readonly term: Series;
  readonly commit: Series;
}

/** Non-reactive samples and messages from which the live charts and the cluster diagram are drawn. */
export interface LiveSamples extends Pick<
  LiveBuffers,
  'clock' | 'nodes' | 'commitsPerSecond' | 'commitLatency'
> {
  readonly messages: MessagesToDraw;
}

/** Samples of the running cluster, fed by frames and read by the draw loop. */
export class LiveBuffers {
  readonly clock = new LabClock();
  readonly messages = new MessagesInFlight();
  readonly nodes = new Map<NodeId, NodeSeries>();
  readonly commitsPerSecond = new Series(SAMPLES);
  /** Median and p99 commit latency of client commands, each sample covering the last few seconds. */
  readonly commitLatency = { p50Ms: new Series(SAMPLES), p99Ms: new Series(SAMPLES) };

  #ended = false;

  /** Appends the samples of a frame. @param localMs `performance.now()` when the frame arrived */
  take(frame: LabFrame, localMs: number): void {
    this.clock.heard(frame, localMs);
    this.messages.add(frame.messages, frame.nowMs);
    const cluster = frame.cluster;
    if (cluster === null) {
      this.#ended = true;
      return;
    }
    if (this.#ended) this.forget();
    this.#ended = false;
    const ids = new Set(cluster.nodes.map(({ id }) => id));
    for (const id of this.nodes.keys()) if (!ids.has(id)) this.nodes.delete(id);
    for (const node of cluster.nodes) {
      const series = this.seriesOf(node.id);
      // A crashed or starting node has no term or commit index, so its series get a gap.
      if (node.process === 'crashed' || node.process === 'starting') {
        series.term.pause(frame.nowMs);
        series.commit.pause(frame.nowMs);
        continue;
      }
      series.term.push(frame.nowMs, node.currentTerm);
      // Skip a commit index of 0 after a restart: the node has not yet learned the index from the leader.
      if (node.commitIndex > 0 || (series.commit.lastValue ?? 0) === 0)
        series.commit.push(frame.nowMs, node.commitIndex);
    }
    this.commitsPerSecond.push(frame.nowMs, cluster.commitsPerSecond);
    const { p50Ms, p99Ms } = this.commitLatency;
    if (cluster.commitLatencyMs === null) {
      p50Ms.pause(frame.nowMs);
      p99Ms.pause(frame.nowMs);
    } else {
      p50Ms.push(frame.nowMs, cluster.commitLatencyMs.p50);
      p99Ms.push(frame.nowMs, cluster.commitLatencyMs.p99);
    }
  }

  /** Returns a copy of all samples that later frames do not change. The clock is shared, not copied. */
  copy(): LiveSamples {
    const { p50Ms, p99Ms } = this.commitLatency;
    return {
      clock: this.clock,
      messages: this.messages.copy(),
      nodes: new Map(
        [...this.nodes].map(([id, { term, commit }]) => [id, { term: term.copy(), commit: commit.copy() }]),
      ),
      commitsPerSecond: this.commitsPerSecond.copy(),
      commitLatency: { p50Ms: p50Ms.copy(), p99Ms: p99Ms.copy() },
    };
  }

  /** Clears all samples and messages. Call when a different cluster starts. */
  forget(): void {
    this.nodes.clear();
    this.messages.clear();
    this.commitsPerSecond.clear();
    this.commitLatency.p50Ms.clear();
    this.commitLatency.p99Ms.clear();
  }

  private seriesOf(id: NodeId): NodeSeries {
    const known = this.nodes.get(id);
    if (known !== undefined) return known;
    const fresh = { term: new Series(SAMPLES), commit: new Series(SAMPLES) };
    this.nodes.set(id, fresh);
    return fresh;
  }
}
