import type { TrialRecord } from '../../shared/results/trialRecord';
import type { TrialTrace } from '../../shared/results/trace';
import type { Cluster } from '../cluster/cluster';
import type { TraceRequest } from '../cluster/traceRequests';
import type { TraceRecorder } from '../runs/traces';
import { TraceCollector } from '../trial/traceCollector';
import type { RunNumbering } from './runNumbering';

/** Number of hosted clusters that remain traced even after enough split votes have been captured. */
const ALWAYS_TRACED = 2;

/**
 * Returns how many split votes must be traced before the `nth` hosted cluster stops tracing. Over half of the clusters
 * are traced until the first split vote is captured.
 */
function splitsWanted(nth: number): number {
  return nth % 5 === 0 ? 10 : Number(nth % 2 === 0);
}

/** Selects which clusters of a run or sweep cell are traced. Tracing all hosted clusters cuts throughput by a third. */
export class TracedClusters {
  #offered = 0;
  #followed = 0;
  #splits = 0;

  /** @param originMs the run's start, monotonic ms */
  constructor(
    private readonly recorder: TraceRecorder,
    private readonly originMs: number,
  ) {}

  /** Starts tracing a cluster, or returns null if it is not selected or the trace file is full. */
  follow(cluster: Cluster): Tracing | null {
    const isSpare = (others: number): boolean => cluster.hosting !== undefined && others >= ALWAYS_TRACED;
    const wanted = splitsWanted(this.#offered++);
    if (!this.recorder.hasRoom || (isSpare(this.#followed) && this.#splits >= wanted)) return null;
    const tracing = new TrialTracing(cluster, this.recorder, this.originMs);
    this.#followed += 1;
    let isFollowed = true;
    const leave = (): void => {
      if (isFollowed) this.#followed -= 1;
      isFollowed = false;
      tracing.stopListening();
    };
    return {
      add: (record) => {
        if (this.#splits >= wanted && isSpare(this.#followed - 1)) leave();
        if (isFollowed && record.splitTerms > 0) this.#splits += 1;
        tracing.add(record);
      },
      end: () => {
        leave();
        return tracing.end();
      },
    };
  }
}

export type Tracing = Pick<TrialTracing, 'add' | 'end'>;

/**
 * Records the trace of each trial on a cluster until the trace file is full. If an app window is also tracing, its
 * message sampling rate applies.
 */
export class TrialTracing {
  readonly #recorder: TraceRecorder;
  readonly #originMs: number;
  readonly #traceRequest: TraceRequest;
  readonly #numbering: RunNumbering | null;
  #collector: TraceCollector | null;

  /**
   * @param originMs the run's start, monotonic ms
   * @param numbering maps a live cluster's node ids to the run's; null for a cluster started for the run
   */
  constructor(
    cluster: Cluster,
    recorder: TraceRecorder,
    originMs: number,
    numbering: RunNumbering | null = null,
  ) {
    this.#numbering = numbering;
    this.#recorder = recorder;
    this.#originMs = cluster.clock.clusterMs(originMs);
    this.#collector = new TraceCollector(cluster);
    this.#traceRequest = cluster.traces.requestUnlessOthers(1);
  }

  add(record: TrialRecord): void {
    if (this.#collector === null) return;
    this.#append(this.#collector.next(record, this.#originMs));
    if (!this.#recorder.hasRoom) this.stopListening();
  }

  /** Stops tracing and waits for pending writes. @throws LabError `io` if the traces cannot be written */
  async end(): Promise<void> {
    this.stopListening();
    await this.#recorder.close();
  }

  stopListening(): void {
    this.#append(this.#collector?.end() ?? null);
    this.#collector = null;
    this.#traceRequest.end();
  }

  #append(trace: TrialTrace | null): void {
    // Ignore write errors here: the recorder's `close` rethrows them.
    if (trace !== null) this.#recorder.append(this.#numbering?.trace(trace) ?? trace).catch(() => undefined);
  }
}
