import { LabError } from '../../shared/basics/errors';
import type { BlockSleep } from './sleepBlocker';

/** Message fragments per job kind: the reason in a `busy` error, and a description of the job's processes. */
const KINDS = {
  measurement: { busy: 'A measurement is running', processes: 'the nodes of the measurement' },
  sweep: { busy: 'A sweep is running', processes: 'the nodes of the sweep' },
  figure16: { busy: 'Figure 16 is being measured', processes: 'the nodes of Figure 16' },
} as const;
export type JobKind = keyof typeof KINDS;

export interface Job {
  /** Resource that the job uses exclusively: the live cluster, the whole machine for its own processes, or neither. */
  readonly needs: 'cluster' | 'machine' | 'nothing';
  /** Runs the job until it finishes or `signal` aborts, keeping completed work. Never rejects. */
  run(signal: AbortSignal): Promise<void>;
}

interface WaitingJob {
  readonly id: string;
  readonly kind: JobKind;
  readonly open: () => Promise<Job>;
  /** Called with the error if the job fails to start when its turn comes. */
  readonly onProblem: (error: unknown) => void;
}

interface CurrentJob {
  readonly kind: JobKind;
  readonly abort: AbortController;
  /** Resource that the job uses exclusively, or null while the job is still being prepared. */
  needs: Job['needs'] | null;
}

/**
 * Runs measurements, sweeps and Figure 16 one at a time, because concurrent jobs would distort each other's timing. A
 * queued job starts when the previous one ends, whatever its outcome.
 */
export class JobQueue {
  private current: CurrentJob | null = null;
  /** Resolves when the most recently started job has ended. */
  private over: Promise<void> = Promise.resolve();
  private waiting: readonly WaitingJob[] = [];
  /** Restarts the live cluster that was stopped to free the machine, or null. Consecutive jobs share one stop. */
  private giveBack: (() => Promise<void>) | null = null;
  /** Releases the block on system sleep, or null while no job is running. */
  private allowSleep: (() => void) | null = null;

  /** @param takeMachine frees the machine for the described `processes` and returns a function that undoes this */
  constructor(
    private readonly takeMachine: (processes: string) => Promise<() => Promise<void>>,
    private readonly blockSleep: BlockSleep,
  ) {}

  /** Kind of the job that is running or being prepared, or null if there is none. */
  get running(): JobKind | null {
    return this.current?.kind ?? null;
  }

  /** Whether a job times real nodes on this machine, or may be about to. */
  get isMeasuring(): boolean {
    return this.current !== null && this.current.needs !== 'nothing';
  }

  /** Whether a new job could start immediately: none is running or queued. */
  get isFree(): boolean {
    return this.current === null && this.waiting.length === 0;
  }

  /** IDs of the queued jobs, in the order in which they will start. */
  get queue(): readonly string[] {
    return this.waiting.map(({ id }) => id);
  }

  /** @throws LabError `busy` if a job is running or being prepared; `wish` names the refused action in the message */
  requireIdle(wish: string): void {
    if (this.current !== null) throw busy(this.current.kind, wish);
  }

  /**
   * @throws LabError `busy` if a job uses, or may soon use, the live cluster or the machine; `wish` names the action
   */
  requireCluster(wish: string): void {
    if (this.current !== null && this.isMeasuring) throw busy(this.current.kind, wish);
  }

  /**
   * Starts a job, and resolves as soon as it is running.
   *
   * @param open prepares the job; its signal aborts if the job is stopped during preparation
   * @throws any error from `open`, after which the next queued job starts
   */
  async start<Opened extends Job>(
    kind: JobKind,
    open: (signal: AbortSignal) => Promise<Opened>,
  ): Promise<Opened> {
    const current: CurrentJob = { kind, abort: new AbortController(), needs: null };
    this.allowSleep ??= this.blockSleep();
    this.current = current;
    const opened = this.prepare(current, open);
    this.over = opened
      .then(
        (job) => job.run(current.abort.signal),
        () => undefined,
      )
      .then(() => this.goOn());
    return opened;
  }

  /** Queues a job unless it is already queued, and starts the next job if none is running. */
  add(job: WaitingJob): void {
    if (!this.queue.includes(job.id)) this.waiting = [...this.waiting, job];
    this.startNext();
  }

  remove(id: string): void {
    this.waiting = this.waiting.filter((job) => job.id !== id);
  }

  moveToFront(id: string): void {
    this.waiting = this.waiting.toSorted((a, b) => Number(b.id === id) - Number(a.id === id));
  }

  /** Aborts the running job if it is of this kind, and waits until it has ended. */
  async stop(kind: JobKind): Promise<void> {
    if (this.current?.kind !== kind) return;
    this.current.abort.abort();
    await this.over;
  }

  /** Drops all queued jobs, aborts the running job, and waits until it has ended. */
  async close(): Promise<void> {
    this.waiting = [];
    this.current?.abort.abort();
    await this.over;
  }

  private async prepare<Opened extends Job>(
    current: CurrentJob,
    open: (signal: AbortSignal) => Promise<Opened>,
  ): Promise<Opened> {
    const job = await open(current.abort.signal);
    if (job.needs !== 'machine') await this.leaveMachine();
    else this.giveBack ??= await this.takeMachine(KINDS[current.kind].processes);
    current.needs = job.needs;
    return job;
  }

  private async goOn(): Promise<void> {
    this.current = null;
    if (this.startNext()) return;
    this.allowSleep?.();
    this.allowSleep = null;
    await this.leaveMachine();
  }

  private startNext(): boolean {
    const [next, ...others] = this.waiting;
    if (next === undefined || this.current !== null) return false;
    this.waiting = others;
    this.start(next.kind, next.open).catch(next.onProblem);
    return true;
  }

  private async leaveMachine(): Promise<void> {
    const { giveBack } = this;
    this.giveBack = null;
    await giveBack?.().catch(() => undefined);
  }
}

function busy(kind: JobKind, wish: string): LabError {
  return new LabError('busy', `${KINDS[kind].busy}. To ${wish}, stop it or wait for it to finish.`);
}
