import type { RangeComparison } from '../../src/shared/contract/calls';
import type { MeasurementFrame } from '../../src/shared/contract/measurement';
import type { RunData } from '../../src/shared/results/runs/run';
import type { TrialRecord } from '../../src/shared/results/trialRecord';

type Run = Pick<RunData, 'runId' | 'experiment' | 'summary'>;

/** A comparison whose runs and state the test sets. */
export class FakeComparison {
  runs: readonly Run[] = [];
  state: MeasurementFrame['state'] = 'running';
  newTrials: TrialRecord[] = [];

  constructor(readonly request: RangeComparison) {}

  progress(): MeasurementFrame | null {
    const [first, ...others] = this.runs.map(({ runId, experiment, summary }) => ({
      runId,
      experiment,
      summary,
      state: this.state,
      done: summary.trials,
      total: experiment.trials,
      elapsedMs: 7500,
      timeLimitMs: this.request.mayContinue ? 120_000 : 30_000,
      remainingMs: null,
      problem: null,
    }));
    const designs = this.request.ranges.map(({ settings }) => settings);
    return first === undefined
      ? null
      : { ...first, newTrials: this.newTrials.splice(0), comparison: { designs, others } };
  }
}
