import { summarise } from '../../lab/trial/summary';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import { messageOf } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';

/** One measurement on the live cluster, from its start to whatever ends it. */
export class Measurement {
  progress: Omit<MeasurementProgress, 'newTrials'>;
  /** All trials so far, for windows that open later. */
  readonly trials: TrialRecord[] = [];
  private ended = false;

  constructor(
    runId: string,
    experiment: Experiment,
    private readonly onTrials: (trials: readonly TrialRecord[]) => void,
  ) {
    this.progress = {
      runId,
      state: 'running',
      experiment,
      done: 0,
      total: experiment.trials,
      elapsedMs: 0,
      remainingMs: null,
      summary: summarise([], null),
      problem: null,
    };
  }

  get running(): boolean {
    return !this.ended;
  }

  /**
   * Resolves when it is over, however it ended.
   *
   * @param measure runs the experiment until it is done or `signal` says stop; keeps what is done
   */
  async run(
    signal: AbortSignal,
    measure: (onProgress: (progress: MeasurementProgress) => void) => Promise<RunSummary>,
  ): Promise<void> {
    const startedMs = performance.now();
    const end = (how: Partial<MeasurementProgress>): void => {
      this.ended = true;
      this.progress = {
        ...this.progress,
        elapsedMs: performance.now() - startedMs,
        remainingMs: null,
        ...how,
      };
    };
    try {
      const summary = await measure((progress) => {
        this.hear(progress);
      });
      const { done, total } = this.progress;
      end({ summary, state: signal.aborted && done < total ? 'stopped' : 'done', problem: null });
    } catch (error) {
      end({ state: 'failed', problem: messageOf(error) });
    }
  }

  private hear({ newTrials, ...progress }: MeasurementProgress): void {
    // Over is over only once the run is on disk and the cluster is free again.
    this.progress = { ...progress, state: 'running' };
    for (const trial of newTrials) this.trials.push(trial);
    this.onTrials(newTrials);
  }
}
