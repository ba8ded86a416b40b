import { LabError } from '../../shared/basics/errors';
import type { BlockSleep } from './sleepBlocker';

/** Each kind of job: why nothing else can be done, and whose processes need the machine. */
const KINDS = {
  measurement: { busy: 'A measurement is running', processes: 'the nodes of the measurement' },
  sweep: { busy: 'A sweep is running', processes: 'the nodes of the sweep' },
  figure16: { busy: 'Figure 16 is being measured', processes: 'the nodes of Figure 16' },
} as const;
export type JobKind = keyof typeof KINDS;

export interface Job {
  /** The live cluster, the machine for new processes, or neither. */
  readonly needs: 'cluster' | 'machine' | 'nothing';
  /** Does it until `signal` says stop; what is done is kept. Never rejects. */
  run(signal: AbortSignal): Promise<void>;
}

interface WaitingJob {
  readonly id: string;
  readonly kind: JobKind;
  readonly open: () => Promise<Job>;
  /** Called with the reason if it cannot begin when its turn comes. */
  readonly onProblem: (error: unknown) => void;
}

interface CurrentJob {
  readonly kind: JobKind;
  readonly abort: AbortController;
  /** Null until it is open. */
  needs: Job['needs'] | null;
}

/**
 * Measurements, sweeps and Figure 16 on real nodes: one job at a time, since two would spoil each other. A job can wait
 * for its turn, and begins when the one before it is over, however that ended.
 */
export class JobQueue {
  private current: CurrentJob | null = null;
  /** Resolves when the last job that was started is over. */
  private over: Promise<void> = Promise.resolve();
  private waiting: readonly WaitingJob[] = [];
  /** Gives the machine back. Jobs that follow each other share it; null when it was not taken. */
  private giveBack: (() => Promise<void>) | null = null;
  /** Null while no job runs. */
  private allowSleep: (() => void) | null = null;

  /** @param takeMachine ends what is in the way of `processes`, and returns what starts it again */
  constructor(
    private readonly takeMachine: (processes: string) => Promise<() => Promise<void>>,
    private readonly blockSleep: BlockSleep,
  ) {}

  /** What runs, or is about to. */
  get running(): JobKind | null {
    return this.current?.kind ?? null;
  }

  /** Whether a job times real nodes on this machine, or may be about to. */
  get isMeasuring(): boolean {
    return this.current !== null && this.current.needs !== 'nothing';
  }

  /** Could a job begin at once? */
  get isFree(): boolean {
    return this.current === null && this.waiting.length === 0;
  }

  /** Ids of the jobs that wait, the next one first. */
  get queue(): readonly string[] {
    return this.waiting.map(({ id }) => id);
  }

  /** @throws LabError `busy` while any job runs, or is about to */
  requireIdle(wish: string): void {
    if (this.current !== null) throw busy(this.current.kind, wish);
  }

  /** @throws LabError `busy` while a job has the live cluster or the machine */
  requireCluster(wish: string): void {
    if (this.current !== null && this.isMeasuring) throw busy(this.current.kind, wish);
  }

  /**
   * Starts a job. Resolves as soon as it runs.
   *
   * @param open prepares it; its signal aborts when the job is stopped meanwhile
   * @throws what `open` throws; the next job begins then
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

  /** Lines a job up, if it does not wait already. */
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

  /** Ends the job that runs, if it is of this kind, and waits until it has ended. */
  async stop(kind: JobKind): Promise<void> {
    if (this.current?.kind !== kind) return;
    this.current.abort.abort();
    await this.over;
  }

  /** Ends the job that runs. No other begins any more. */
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

  /** @returns whether one begins */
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
