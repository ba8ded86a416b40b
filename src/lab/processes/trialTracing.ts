import type { TrialRecord } from '../../shared/results/trialRecord';
import type { TrialTrace } from '../../shared/results/trace';
import type { Cluster } from '../cluster/cluster';
import type { TraceRequest } from '../cluster/traceRequests';
import type { TraceRecorder } from '../runs/traces';
import { TraceCollector } from '../trial/traceCollector';
import type { RunNumbering } from './runNumbering';

/** Hosted clusters that stay traced. */
const ALWAYS_TRACED = 2;

/** The number of traced split votes at which the n-th hosted cluster's tracing ends. Over half search for the first one. */
function splitsWanted(nth: number): number {
  return nth % 5 === 0 ? 10 : Number(nth % 2 === 0);
}

/** Chooses the traced clusters of a run or a sweep's cell. Tracing all hosted clusters would cost a third of their trials. */
export class TracedClusters {
  #offered = 0;
  #followed = 0;
  #splits = 0;

  /** @param originMs the run's start, monotonic ms */
  constructor(
    private readonly recorder: TraceRecorder,
    private readonly originMs: number,
  ) {}

  /** Null for a cluster that is not traced. */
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
 * Records the trace of each trial of a run while there is room. Where a window is open, it decides how many messages
 * are traced.
 */
export class TrialTracing {
  readonly #recorder: TraceRecorder;
  readonly #originMs: number;
  readonly #traceRequest: TraceRequest;
  readonly #numbering: RunNumbering | null;
  #collector: TraceCollector | null;

  /**
   * @param originMs the run's start, monotonic ms
   * @param numbering null for a cluster that was started for the run
   */
  constructor(
    cluster: Cluster,
    recorder: TraceRecorder,
    originMs: number,
    numbering: RunNumbering | null = null,
  ) {
    this.#numbering = numbering;
    this.#recorder = recorder;
    this.#originMs = originMs;
    this.#collector = new TraceCollector(cluster);
    this.#traceRequest = cluster.traces.requestUnlessOthers(1);
  }

  add(record: TrialRecord): void {
    if (this.#collector === null) return;
    this.#append(this.#collector.next(record, this.#originMs));
    if (!this.#recorder.hasRoom) this.stopListening();
  }

  /** @throws LabError `io` when the traces cannot be written down */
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
    // `close` throws when a trace could not be written.
    if (trace !== null) this.#recorder.append(this.#numbering?.trace(trace) ?? trace).catch(() => undefined);
  }
}
