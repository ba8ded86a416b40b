import type { TrialRecord } from '../../shared/results/trialRecord';
import type { TrialTrace } from '../../shared/results/trace';
import type { Cluster } from '../cluster/cluster';
import type { TraceRequest } from '../cluster/traceRequests';
import type { TraceRecorder } from '../runs/traces';
import { TraceCollector } from '../trial/traceCollector';
import type { RunNumbering } from './runNumbering';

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
    if (!this.#recorder.hasRoom) this.#stopListening();
  }

  /** @throws LabError `io` when the traces cannot be written down */
  async end(): Promise<void> {
    this.#stopListening();
    await this.#recorder.close();
  }

  #stopListening(): void {
    this.#append(this.#collector?.end() ?? null);
    this.#collector = null;
    this.#traceRequest.end();
  }

  #append(trace: TrialTrace | null): void {
    // `close` throws when a trace could not be written.
    if (trace !== null) this.#recorder.append(this.#numbering?.trace(trace) ?? trace).catch(() => undefined);
  }
}
