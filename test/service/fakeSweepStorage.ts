import { HeldFiles } from '../../src/lab/runs/heldFiles';
import { summarise } from '../../src/lab/trial/summary';
import type { OnCluster } from '../../src/service/cluster/measuredClusters';
import type { OpenedSweep, SweepStorage } from '../../src/service/jobs/sweepJobs';
import type { Engine } from '../../src/shared/experiment/fields';
import type { SweepCell, SweepData } from '../../src/shared/sweep/sweepData';
import { sweepSchema, type Sweep } from '../../src/shared/sweep/sweep';

/** Two cells, named after their engine. */
export const sweepOf = (engine: Engine): Sweep =>
  sweepSchema.parse({ name: engine, base: { engine }, axes: [{ parameter: 'latency', values: '1,2' }] });

const cells: SweepCell[] = (['done', 'waiting'] as const).map((state, cell) => ({
  cell,
  values: [],
  state,
  problem: null,
  summary: summarise([], null),
}));

/** Sweeps that run until they are stopped, or the test ends them. */
export class FakeSweepStorage implements SweepStorage {
  readonly held = new HeldFiles();
  /** In the order in which they were made: s1, s2 … */
  readonly sweeps = new Map<string, Sweep>();
  /** Ids in the order in which they began. */
  readonly begun: string[] = [];
  /** Ids of those that are open, and so locked. */
  readonly locked = new Set<string>();
  /** Resolves when another begins. */
  another: Promise<void> = Promise.resolve();
  #tellAnother: () => void = () => undefined;
  /** Do other machines do them? */
  isElsewhere = false;
  /** Of the one that runs. */
  end: () => void = () => undefined;
  onCluster: OnCluster = () => undefined;
  fail: (error: Error) => void = () => undefined;

  constructor() {
    this.#awaitAnother();
  }

  create(sweep: Sweep): Promise<OpenedSweep> {
    const sweepId = `s${this.sweeps.size + 1}`;
    this.sweeps.set(sweepId, sweep);
    return this.open(sweepId);
  }

  async open(sweepId: string): Promise<OpenedSweep> {
    const data = await this.load(sweepId);
    const { sweep } = data;
    const progress = {
      sweepId,
      state: 'running',
      sweep,
      cells: 2,
      cellsDone: 1,
      trialsDone: 0,
      trialsTotal: 10,
      elapsedMs: 0,
      trialsPerSecond: null,
      remainingMs: null,
      problem: null,
    } as const;
    this.locked.add(sweepId);
    const close = () => {
      this.locked.delete(sweepId);
      return Promise.resolve();
    };
    const log = {
      sweepId,
      sweep,
      data,
      progress,
      cell: () => cells[0]!,
      onChange: () => undefined,
      close,
      held: this.held,
    };
    const run: OpenedSweep['run'] = (signal, _say, onCluster) =>
      new Promise<void>((resolve, reject) => {
        this.begun.push(sweepId);
        this.#tellAnother();
        this.#awaitAnother();
        this.onCluster = onCluster;
        this.end = resolve;
        this.fail = reject;
        signal.addEventListener('abort', () => {
          resolve();
        });
      });
    return { log, isElsewhere: this.isElsewhere, run };
  }

  delete(sweepId: string) {
    this.sweeps.delete(sweepId);
    return Promise.resolve({ undoToken: `${sweepId}~1` });
  }

  load(sweepId: string): Promise<SweepData> {
    const sweep = this.sweeps.get(sweepId);
    if (sweep === undefined) return Promise.reject(new Error(`There is no sweep ${sweepId}.`));
    return Promise.resolve({
      sweepId,
      startedAt: '',
      sweep,
      complete: false,
      cells,
      cellsDone: 1,
      trialsDone: 0,
    });
  }

  #awaitAnother(): void {
    this.another = new Promise((resolve) => {
      this.#tellAnother = resolve;
    });
  }
}
