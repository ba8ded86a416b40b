import type { SweepLog } from '../../lab/sweep/sweepLog';
import { LabError, messageOf } from '../../shared/basics/errors';
import type { LabApi } from '../../shared/contract/calls';
import type { SweepData } from '../../shared/sweep/sweepData';
import type { Sweep } from '../../shared/sweep/sweep';
import type { OnCluster } from '../cluster/measuredClusters';
import type { Job, JobQueue } from './jobQueue';

/** What windows show of a running sweep. */
export type SweepView = Pick<
  SweepLog,
  'sweepId' | 'sweep' | 'progress' | 'data' | 'cell' | 'onChange' | 'close'
>;

/** A sweep that has its folder, and can be resumed. */
export interface OpenedSweep {
  readonly log: SweepView;
  /** Whether other machines do it, so that this one is free. */
  readonly isElsewhere: boolean;
  /**
   * Does what is left of it, until `signal` says stop; what is done is kept. `say` is told in sentences what goes on
   * among the machines that share it.
   */
  run(signal: AbortSignal, say: (text: string) => void, onCluster: OnCluster): Promise<void>;
}

/** Sweeps on disk. */
export interface SweepStorage {
  create(sweep: Sweep): Promise<OpenedSweep>;
  open(sweepId: string): Promise<OpenedSweep>;
  load(sweepId: string): Promise<SweepData>;
  /** @returns what takes it back */
  delete(sweepId: string): Promise<string>;
}

export interface SweepListener {
  /** A sweep begins; these cells have trials already. */
  readonly onBegin: (cells: readonly number[]) => void;
  readonly onChange: (cell: number) => void;
  /** A fast sweep on this machine begins or ends. */
  readonly onFastMode: (isRunning: boolean) => void;
  readonly onCluster: OnCluster;
  /** Called with a sentence when a sweep fails, cannot begin after its wait, or lacks machines that share it. */
  readonly onProblem: (problem: string) => void;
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

/** Sweeps as jobs. They are on disk from the start, also while they wait. */
export class SweepJobs {
  readonly calls: Calls;
  /** The one that runs or ran last. */
  private shown: SweepView | null = null;
  /** The one that runs, or is opened to run. */
  private currentId: string | null = null;
  /** Opened to run, and locked, but not running yet. */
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
      // The running one from memory, others from disk.
      loadSweep: async (sweepId) =>
        this.shown?.sweepId === sweepId && this.runs(sweepId) ? this.shown.data : storage.load(sweepId),
      deleteSweep: async (sweepId) => {
        if (this.runs(sweepId)) throw new LabError('busy', 'This sweep is running: stop it first.');
        jobs.remove(sweepId);
        return { undoToken: await storage.delete(sweepId) };
      },
    };
  }

  get sweep(): SweepView | null {
    return this.shown;
  }

  /** Cells of that sweep that have something to show. */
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
    const { onBegin, onChange, onFastMode, onCluster, onProblem } = this.listener;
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
