import type { SweepLog } from '../../lab/sweep/sweepLog';
import { LabError, messageOf } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import type { SweepData } from '../../shared/sweep/sweepData';
import type { Sweep } from '../../shared/sweep/sweep';
import type { OnCluster } from '../cluster/measuredClusters';
import type { Job, JobQueue } from './jobQueue';

export type SweepView = Pick<
  SweepLog,
  'sweepId' | 'sweep' | 'progress' | 'data' | 'cell' | 'onChange' | 'close' | 'held'
>;

/** A sweep that exists on disk and is open for running or resuming. */
export interface OpenedSweep {
  readonly log: SweepView;
  /** Whether the sweep runs on remote workers, leaving this machine free. */
  readonly isElsewhere: boolean;
  /**
   * Runs the remaining trials until they finish or `signal` aborts, keeping completed trials. `say` receives messages
   * for the user, such as the status of remote workers.
   */
  run(signal: AbortSignal, say: (text: string) => void, onCluster: OnCluster): Promise<void>;
}

export interface SweepStorage {
  create(sweep: Sweep): Promise<OpenedSweep>;
  open(sweepId: string): Promise<OpenedSweep>;
  load(sweepId: string): Promise<SweepData>;
  readonly delete: LabApi['deleteSweep'];
}

export interface SweepListener {
  /** Called when a sweep starts, with the indices of the cells that earlier work has already begun. */
  readonly onBegin: (cells: readonly number[]) => void;
  readonly onChange: (cell: number) => void;
  /** Called when a fast-mode sweep on this machine starts or ends. */
  readonly onFastMode: (isRunning: boolean) => void;
  readonly onCluster: OnCluster;
  /** Called with a message for the user, such as a sweep's failure or the status of workers. */
  readonly onProblem: (problem: string) => void;
  /** Called with a warning that the user must act on: another program holds one of the sweep's files. */
  readonly onHeldFile: (warning: string) => void;
}

type Calls = Pick<
  LabApi,
  | 'startSweep'
  | 'stopSweep'
  | 'resumeSweep'
  | 'queueSweepFirst'
  | 'unqueueSweep'
  | 'loadSweep'
  | 'deleteSweep'
>;

/** Runs sweeps through the job queue. A sweep is saved to disk on creation, even if it has to wait. */
export class SweepJobs {
  readonly calls: Calls;
  /** The running or most recent sweep, or null before the first. */
  private shown: SweepView | null = null;
  /** ID of the sweep that was last opened to run. Meaningful only while the current job is a sweep. */
  private currentId: string | null = null;
  /** The sweep that has been opened and locked but is not running yet, or null. */
  private starting: SweepView | null = null;

  constructor(
    private readonly jobs: JobQueue,
    private readonly storage: SweepStorage,
    private readonly listener: SweepListener,
  ) {
    this.calls = {
      startSweep: async (sweep) => {
        if (!jobs.isFree) {
          const { log } = await storage.create(sweep);
          await log.close();
          this.lineUp(log.sweepId);
          return { sweepId: log.sweepId };
        }
        this.currentId = null;
        const { sweepId } = await this.start(async () => this.jobOf(await storage.create(sweep)));
        return { sweepId };
      },
      stopSweep: () => jobs.stop('sweep'),
      resumeSweep: async (sweepId) => {
        if (this.runs(sweepId)) throw new LabError('busy', 'This sweep is running.');
        if (jobs.isFree) await this.start(() => this.open(sweepId));
        else this.lineUp((await storage.load(sweepId)).sweepId);
      },
      queueSweepFirst: (sweepId) => {
        jobs.moveToFront(sweepId);
        return Promise.resolve();
      },
      unqueueSweep: (sweepId) => {
        jobs.remove(sweepId);
        return Promise.resolve();
      },
      // The running sweep is read from memory, others from disk.
      loadSweep: async (sweepId) =>
        this.shown?.sweepId === sweepId && this.runs(sweepId) ? this.shown.data : storage.load(sweepId),
      deleteSweep: async (sweepId) => {
        if (this.runs(sweepId)) throw new LabError('busy', 'This sweep is running: stop it first.');
        jobs.remove(sweepId);
        return storage.delete(sweepId);
      },
    };
  }

  get sweep(): SweepView | null {
    return this.shown;
  }

  /** Indices of the cells of the running or most recent sweep that are no longer waiting. */
  get cells(): number[] {
    return this.shown === null ? [] : cellsBegun(this.shown);
  }

  private runs(sweepId: string): boolean {
    return this.jobs.running === 'sweep' && this.currentId === sweepId;
  }

  private start<Opened extends Job>(open: () => Promise<Opened>): Promise<Opened> {
    return this.jobs.start('sweep', open).catch(async (error: unknown) => {
      await this.starting?.close();
      throw error;
    });
  }

  private lineUp(id: string): void {
    this.jobs.add({
      id,
      kind: 'sweep',
      open: () => this.open(id),
      onProblem: (error) => {
        void this.starting?.close();
        this.listener.onProblem(`A queued sweep failed to start: ${messageOf(error)}`);
      },
    });
  }

  private async open(sweepId: string): Promise<Job> {
    this.currentId = sweepId;
    return this.jobOf(await this.storage.open(sweepId));
  }

  private jobOf(opened: OpenedSweep): Job & { readonly sweepId: string } {
    const { log } = opened;
    const { onBegin, onChange, onFastMode, onCluster, onProblem, onHeldFile } = this.listener;
    const isFast = log.sweep.base.fast === true && !opened.isElsewhere;
    this.currentId = log.sweepId;
    this.starting = log;
    return {
      sweepId: log.sweepId,
      needs: log.sweep.base.engine === 'processes' && !opened.isElsewhere ? 'machine' : 'nothing',
      run: async (signal) => {
        this.starting = null;
        this.shown = log;
        onBegin(cellsBegun(log));
        log.onChange(onChange);
        log.held.attend({ signal, warn: onHeldFile });
        if (isFast) onFastMode(true);
        await opened.run(signal, onProblem, onCluster).catch((error: unknown) => {
          onProblem(`The sweep “${log.sweep.name}” failed: ${messageOf(error)}`);
        });
        if (isFast) onFastMode(false);
        await log.close();
      },
    };
  }
}

function cellsBegun({ data }: SweepView): number[] {
  return data.cells.filter(({ state }) => state !== 'waiting').map(({ cell }) => cell);
}
