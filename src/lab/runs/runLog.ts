import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import { messageOf } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import { TRIALS_TO_DECIDE, trialsToSettle, verdictOn } from '../../shared/results/target';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { monotonicMs } from '../../shared/basics/time';
import { Pace } from './pace';
import type { RunRecorder } from './recorder';
import type { FinishedTrial } from '../trial/finishedTrial';
import { expectedTrials, isEnough, stopRuleOf } from '../../shared/results/stopRule';
import { SummaryBuilder } from '../trial/summary';

export type Recorder = Pick<RunRecorder, 'runId' | 'folder' | 'append' | 'finish' | 'discard'>;

/** Collects a run's finished trials: writes them to disk, adds them to the summary and reports progress. */
export class RunLog {
  /** The run's start time, monotonic ms. Times in trial records are relative to it. */
  readonly originMs = monotonicMs();
  readonly #experiment: Experiment;
  readonly #recorder: Recorder;
  readonly #onProgress: (progress: MeasurementProgress) => void;
  readonly #builder = new SummaryBuilder();
  readonly #timeLimitMs: number;
  readonly #target: EarlyEnd['target'];
  #done = 0;
  /** Trial rate estimator. Null until the first trial finishes, so that node startup is not counted. */
  #pace: Pace | null = null;

  constructor(
    experiment: Experiment,
    recorder: Recorder,
    onProgress: (progress: MeasurementProgress) => void,
    { timeLimitMs = Infinity, target }: EarlyEnd = {},
  ) {
    this.#timeLimitMs = timeLimitMs;
    this.#target = target;
    this.#experiment = experiment;
    this.#recorder = recorder;
    this.#onProgress = onProgress;
  }

  get runId(): string {
    return this.#recorder.runId;
  }

  get summary(): RunSummary {
    return this.#builder.summary(this.#recorder.folder);
  }

  begin(): void {
    this.#report('running', [], null);
  }

  /**
   * Whether the run can end. Short of its trial or time limit, a run with a split-vote target and a precision must
   * satisfy both. Trials still in flight can make the result false again.
   */
  get isEnough(): boolean {
    const { counted } = this.#builder;
    const { trials, precision } = this.#experiment;
    if (counted.trials >= trials || (this.#timeLimitMs < Infinity && this.#timeLeftMs === 0)) return true;
    if (precision === null) return this.#isDecided;
    return isEnough(stopRuleOf(this.#experiment), counted) && (this.#target === undefined || this.#isDecided);
  }

  get #isDecided(): boolean {
    if (this.#target === undefined || this.#builder.counted.trials === 0) return false;
    const counts = this.#countsWith(this.#target);
    return counts.n >= TRIALS_TO_DECIDE.min && verdictOn(counts, this.#target.rate) !== 'undecided';
  }

  #countsWith(earlier: NonNullable<EarlyEnd['target']>): { readonly successes: number; readonly n: number } {
    const { splits, trials } = this.#builder.counted;
    return { successes: earlier.splits + splits, n: earlier.trials + trials };
  }

  get #timeLeftMs(): number {
    return Math.max(0, this.originMs + this.#timeLimitMs - monotonicMs());
  }

  /**
   * Records finished trials and reports progress.
   *
   * @param which `untilEnough` drops the remaining trials once the run has enough
   * @throws LabError `io` if the trials cannot be written
   */
  async add(finished: readonly FinishedTrial[], which: 'all' | 'untilEnough' = 'all'): Promise<void> {
    let written: Promise<void> | undefined;
    const newTrials: TrialRecord[] = [];
    for (const { trial, terms } of finished) {
      if (which === 'untilEnough' && this.isEnough) break;
      newTrials.push(trial);
      this.#builder.add(trial);
      written = this.#recorder.append(trial, terms);
    }
    this.#done += newTrials.length;
    if (this.#pace === null) this.#pace = new Pace(monotonicMs(), this.#done);
    else this.#pace.mark(monotonicMs(), this.#done);
    this.#report('running', newTrials, null);
    await written;
  }

  /**
   * Ends the run and returns its summary. A run stopped before its first trial is deleted.
   *
   * @param measured machine delays and safety check results of real nodes; omitted for a simulated run
   */
  async end(
    state: 'done' | 'stopped' | 'failed',
    problem: string | null,
    measured?: Pick<RunSummary, 'machine' | 'safety'>,
  ): Promise<RunSummary> {
    if (state === 'stopped' && this.#done === 0) {
      await this.#recorder.discard();
      this.#report(state, [], problem);
      return { ...this.summary, runFolder: null };
    }
    const digest = this.#builder.digest(this.#recorder.folder);
    const summary = { ...digest.summary, ...measured };
    await this.#recorder.finish({ ...digest, summary });
    this.#report(state, [], problem);
    return summary;
  }

  /**
   * Ends a run that failed. A run without a single trial is removed. Errors while writing are ignored: the error that
   * ended the run matters more, and the disk may be full.
   */
  async fail(error: unknown): Promise<void> {
    const problem = messageOf(error);
    if (this.#done === 0) {
      await this.#recorder.discard();
      this.#report('failed', [], problem);
      return;
    }
    await this.end('failed', problem).catch(() => {
      this.#report('failed', [], problem);
    });
  }

  #report(
    state: MeasurementProgress['state'],
    newTrials: readonly TrialRecord[],
    problem: string | null,
  ): void {
    this.#onProgress({
      runId: this.runId,
      state,
      experiment: this.#experiment,
      done: this.#done,
      total: this.#total,
      elapsedMs: monotonicMs() - this.originMs,
      remainingMs: state === 'running' ? this.#msFor(this.#total - this.#done) : null,
      summary: this.summary,
      newTrials,
      problem,
    });
  }

  /** The run's expected total number of trials. Only an estimate if a stopping rule can end the run early. */
  get #total(): number {
    if (this.isEnough) return this.#done;
    const expected = this.#expectedTrials;
    const perTrialMs = this.#msFor(1);
    return perTrialMs === null
      ? expected
      : Math.min(expected, this.#done + Math.ceil(this.#timeLeftMs / perTrialMs));
  }

  get #expectedTrials(): number {
    const { trials, precision } = this.#experiment;
    const target = this.#target;
    const withoutTarget = expectedTrials(stopRuleOf(this.#experiment), this.#builder.counted);
    if (target === undefined) return withoutTarget;
    const inAll = Math.max(TRIALS_TO_DECIDE.min, trialsToSettle(this.#countsWith(target), target.rate));
    return Math.min(trials, Math.max(inAll - target.trials, precision === null ? 0 : withoutTarget));
  }

  /** Estimates the time for `trials` more trials. Null if the rate is unknown or a fast run is still ramping up. */
  #msFor(trials: number): number | null {
    if (this.#pace === null || (this.#experiment.fast === true && !this.#pace.isSteady)) return null;
    return this.#pace.msFor(trials);
  }
}
