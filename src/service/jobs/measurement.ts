import { summarise } from '../../lab/trial/summary';
import type { MeasurementProgress } from '../../shared/contract/measurement';
import { messageOf } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';

export class Measurement {
  progress: Omit<MeasurementProgress, 'newTrials'>;
  /** All trials so far, for windows that open later. */
  readonly trials: TrialRecord[] = [];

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

  /**
   * Runs the measurement and records its outcome. Resolves whether it finishes, is stopped or fails.
   *
   * @param measure runs the experiment until it finishes or `signal` aborts, keeping completed trials
   */
  async run(
    signal: AbortSignal,
    measure: (onProgress: (progress: MeasurementProgress) => void) => Promise<RunSummary>,
  ): Promise<void> {
    const startedMs = performance.now();
    const end = (how: Partial<MeasurementProgress>): void => {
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
    // The state stays `running` until the run is saved and the cluster is released, whatever progress reports.
    this.progress = { ...progress, state: 'running' };
    for (const trial of newTrials) this.trials.push(trial);
    this.onTrials(newTrials);
  }
}
