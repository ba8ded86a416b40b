import type { EarlyEnd, MeasurementProgress } from '../../shared/contract/measurement';
import type { Counts } from '../../shared/basics/estimates';
import { messageOf } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import type { EndsBy } from '../../shared/results/progress';
import type { RunSummary } from '../../shared/results/runStatistics';
import { endsTest, TRIALS_TO_DECIDE, trialsToSettle } from '../../shared/results/target';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { monotonicMs } from '../../shared/basics/time';
import { Grace } from './grace';
import { Pace } from './pace';
import type { RunRecorder } from './recorder';
import { leastTimeMs, StartOrder } from './startOrder';
import type { FinishedTrial, TrialEnding } from '../trial/finishedTrial';
import { expectedTrials, isEnough, stopRuleOf } from '../../shared/results/stopRule';
import { SummaryBuilder } from '../trial/summary';

export type Recorder = Pick<
  RunRecorder,
  'runId' | 'folder' | 'append' | 'finish' | 'discard' | 'vanishedError'
>;

/** Interval between progress reports of a run with a time limit, whose time passes even if no trial ends, ms. */
const TICK_MS = 500;
/** The largest share of progress that trials alone give a running run, since an estimated total can still rise. */
const MOST_RUNNING_SHARE = 0.99;

/** Collects a run's trials: writes them to disk, adds them to the summary and reports progress. */
export class RunLog {
  /** The run's start time, monotonic ms. Times in trial records are relative to it. */
  readonly originMs = monotonicMs();
  readonly #experiment: Experiment;
  readonly #recorder: Recorder;
  readonly #onProgress: (progress: MeasurementProgress) => void;
  readonly #builder = new SummaryBuilder();
  readonly #timeLimitMs: number;
  readonly #target: EarlyEnd['target'];
  readonly #grace: Grace;
  readonly #order: StartOrder;
  #done = 0;
  #share = 0;
  #ticker: NodeJS.Timeout | undefined;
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
    this.#grace = new Grace(this.originMs + timeLimitMs);
    this.#order = new StartOrder(leastTimeMs(experiment));
  }

  get runId(): string {
    return this.#recorder.runId;
  }

  get summary(): RunSummary {
    return this.#builder.summary(this.#recorder.folder);
  }

  begin(): void {
    const report = (): void => {
      this.#report('running', [], null);
    };
    report();
    if (this.#timeLimitMs < Infinity) this.#ticker ??= setInterval(report, TICK_MS).unref();
  }

  /** Makes `stop` end the run as the time limit does: no trial starts, and running ones get a grace period. */
  stopOn(stop: AbortSignal): void {
    this.#grace.beginOn(stop);
  }

  /** The signal that cuts running trials off, after a stop or the time limit. */
  get cutOff(): AbortSignal {
    return this.#grace.cutOff;
  }

  /** Whether another trial may start: the run has not been stopped, and does not have enough. */
  get wantsTrials(): boolean {
    return !this.#grace.hasBegun && !this.isEnough;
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
    return counts.n >= TRIALS_TO_DECIDE.min && endsTest(counts, this.#target.rate);
  }

  #countsWith(earlier: NonNullable<EarlyEnd['target']>): Counts {
    const { splits, trials, unknown = 0 } = this.#builder.counted;
    return {
      successes: earlier.splits + splits,
      n: earlier.trials + trials,
      unknown: (earlier.unknown ?? 0) + unknown,
    };
  }

  get #timeLeftMs(): number {
    return Math.max(0, this.originMs + this.#timeLimitMs - monotonicMs());
  }

  /**
   * Runs a trial on real nodes, and records it once `StartOrder` finds that it counts.
   *
   * @param run runs the trial until it finishes or `cutOff` aborts
   * @throws any error of `run`, or LabError `io` if the trials cannot be written
   */
  async runTrial(run: (cutOff: AbortSignal) => Promise<TrialEnding>): Promise<void> {
    await this.#order.track(() => run(this.#grace.cutOff));
    await this.#release(this.#grace.earliestEndMs);
  }

  async #release(cutOffMs: number): Promise<void> {
    const counted = this.#order.release(cutOffMs);
    if (counted.length > 0) await this.add(counted);
  }

  /** Records the trials that wait for a possible cut-off, if none is due. Call it when no trial is running. */
  async recordWaiting(): Promise<void> {
    if (!this.#grace.hasBegun) await this.#release(Infinity);
  }

  /** Records the last trials that count. Call it when no trial is running any more. */
  async #close(): Promise<void> {
    clearInterval(this.#ticker);
    await this.#release(this.#grace.close());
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
    await this.#close();
    const { unfinished } = this.#order;
    const isShort = (state === 'stopped' || this.#grace.hasBegun) && this.#done < this.#experiment.trials;
    const interruption = isShort || unfinished > 0 ? { unfinished } : {};
    if (state === 'stopped' && this.#done === 0) {
      await this.#recorder.discard();
      this.#report(state, [], problem);
      return { ...this.summary, ...interruption, runFolder: null };
    }
    const digest = this.#builder.digest(this.#recorder.folder);
    const summary = { ...digest.summary, ...measured, ...interruption };
    await this.#recorder.finish({ ...digest, summary });
    this.#report(state, [], problem);
    return summary;
  }

  /**
   * Ends a run that failed. A run without a single trial is removed. Errors while writing are ignored: the error that
   * ended the run matters more, and the disk may be full.
   *
   * @throws LabError `io` if the run's folder has vanished, of which `error` is then only a symptom
   */
  async fail(error: unknown): Promise<void> {
    const vanished = this.#recorder.vanishedError();
    const problem = messageOf(vanished ?? error);
    await this.#close().catch(() => undefined);
    if (this.#done === 0) {
      await this.#recorder.discard();
      this.#report('failed', [], problem);
    } else {
      await this.end('failed', problem).catch(() => {
        this.#report('failed', [], problem);
      });
    }
    if (vanished !== null) throw vanished;
  }

  #report(
    state: MeasurementProgress['state'],
    newTrials: readonly TrialRecord[],
    problem: string | null,
  ): void {
    const elapsedMs = monotonicMs() - this.originMs;
    const endsBy = this.#endsBy;
    const ofTrials = this.isEnough ? 1 : this.#done / this.#expectedTrials;
    const reached = Math.max(Math.min(MOST_RUNNING_SHARE, ofTrials), elapsedMs / this.#timeLimitMs);
    this.#share = state === 'done' ? 1 : Math.min(1, Math.max(this.#share, reached));
    this.#onProgress({
      runId: this.runId,
      state,
      experiment: this.#experiment,
      done: this.#done,
      total: this.#total,
      elapsedMs,
      remainingMs: state === 'running' ? this.#remainingMs(endsBy) : null,
      endsBy,
      ...(this.#timeLimitMs < Infinity && { timeLimitMs: this.#timeLimitMs }),
      share: this.#share,
      summary: this.summary,
      newTrials,
      problem,
    });
  }

  get #endsBy(): EndsBy {
    if (this.#grace.hasBegun) return 'grace';
    if (this.#timeLimitMs === Infinity) return 'trials';
    const neededMs = this.#pace?.msFor(this.#expectedTrials - this.#done) ?? Infinity;
    return neededMs < this.#timeLeftMs ? 'trials' : 'time';
  }

  #remainingMs(endsBy: EndsBy): number | null {
    if (endsBy === 'grace') return 0;
    return endsBy === 'time' ? this.#timeLeftMs : this.#msFor(this.#total - this.#done);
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
