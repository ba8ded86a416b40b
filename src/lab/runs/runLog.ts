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

/** The part of a run's recorder that is needed here. */
export type Recorder = Pick<RunRecorder, 'runId' | 'folder' | 'append' | 'finish' | 'discard'>;

/** Takes a run's finished trials: writes them to disk, adds them to the summary and reports progress. */
export class RunLog {
  /** The run's start, monotonic ms. Times in records count from here. */
  readonly originMs = monotonicMs();
  readonly #experiment: Experiment;
  readonly #recorder: Recorder;
  readonly #onProgress: (progress: MeasurementProgress) => void;
  readonly #builder = new SummaryBuilder();
  readonly #timeLimitMs: number;
  readonly #target: EarlyEnd['target'];
  #done = 0;
  /** Starts with the first trial, so that starting the nodes does not count. */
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
   * Whether the run can end. A run with both a target and a precision needs both. Trials that were under way can make
   * this false again.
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
   * Adds finished trials.
   *
   * @param which `untilEnough` leaves out the trials that are not needed any more
   * @throws LabError `io` when they cannot be written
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
   * Ends the run. One that was stopped before its first trial leaves no folder.
   *
   * @param measured what is known of real nodes besides their trials; absent for a simulated run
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

  /** The run's number of trials: an estimate if a precision or a target ends the run. */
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

  /** Null while the rate is unknown, or a fast run is still adding clusters. */
  #msFor(trials: number): number | null {
    if (this.#pace === null || (this.#experiment.fast === true && !this.#pace.isSteady)) return null;
    return this.#pace.msFor(trials);
  }
}
