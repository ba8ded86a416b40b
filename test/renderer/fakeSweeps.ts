import type { CallName, QueueChoice, LabApi } from '../../src/shared/contract/calls';
import type { RunData } from '../../src/shared/results/runs/run';
import type { Labelled } from '../../src/shared/results/labels';
import type { RunSummary } from '../../src/shared/results/runStatistics';
import type {
  RelabelSweep,
  SweepCell,
  SweepCellRequest,
  SweepData,
  SweepInfo,
  SweepProgress,
} from '../../src/shared/sweep/sweepData';
import type { SweepMachine } from '../../src/shared/sweep/machines';
import { expectedSpuriousPerDay } from '../../src/lab/predict/expectedSpurious';
import { cellOf, gridSize, valuesOf } from '../../src/shared/sweep/grid';
import type { Sweep } from '../../src/shared/sweep/sweep';
import type { ClusterSettings } from '../../src/shared/cluster/settings';
import { spreadOf } from '../../src/shared/results/spread';

interface Kept {
  readonly sweepId: string;
  readonly sweep: Sweep;
  readonly cells: SweepCell[];
  readonly labels: Labelled;
}

/** The origin of results that the fake lab measured on its own machine. */
export const HERE = { machine: 'a test machine' };

/** One cell takes this long, ms. */
const CELL_MS = 33;

/** Sweeps whose cells are worked out at once, one after another as time passes. */
export class FakeSweeps implements Pick<
  LabApi,
  Exclude<Extract<CallName, `${string}Sweep${string}` | 'sweepQueueAddress'>, `export${string}`>
> {
  readonly kept: Kept[] = [];
  queueAddress: string | null = null;
  /** Who works for that queue. */
  machines: readonly SweepMachine[] = [];
  /** Ids of those that wait, the next one first. */
  queue: readonly string[] = [];
  /** Cells whose settings allow no trial. */
  readonly untriable = new Set<number>();
  readonly #deleted = new Map<string, Kept>();
  #running: Kept | null = null;
  #last: Kept | null = null;
  #state: SweepProgress['state'] = 'running';
  #changed: SweepCell[] = [];
  #restMs = 0;

  constructor(private readonly simulate: (settings: ClusterSettings, trials: number) => RunSummary) {}

  advance(ms: number): void {
    this.#restMs += ms;
    for (; this.#restMs >= CELL_MS; this.#restMs -= CELL_MS) {
      if (this.#running !== null) this.#doCell(this.#running);
    }
  }

  progress(): SweepProgress | null {
    const of = this.#last;
    if (of === null) return null;
    const { cells, trials, total } = sizes(of);
    const running = this.#running !== null;
    return {
      sweepId: of.sweepId,
      state: this.#state,
      sweep: of.sweep,
      cells: gridSize(of.sweep.axes),
      cellsDone: cells,
      trialsDone: trials,
      trialsTotal: total,
      elapsedMs: cells * CELL_MS,
      trialsPerSecond: running && cells > 0 ? (trials / (cells * CELL_MS)) * 1000 : null,
      remainingMs: running && cells > 0 ? (gridSize(of.sweep.axes) - cells) * CELL_MS : null,
      changed: this.#changed.splice(0),
      problem: null,
      ...(this.queueAddress !== null && { machines: this.machines }),
    };
  }

  startSweep(sweep: Sweep): Promise<{ readonly sweepId: string }> {
    const of: Kept = {
      sweepId: `2026-11-21T08-00-0${this.kept.length}Z-sweep`,
      sweep,
      cells: [],
      labels: { name: sweep.name, tags: [], note: '', pinned: false },
    };
    this.kept.push(of);
    this.#take(of);
    return Promise.resolve({ sweepId: of.sweepId });
  }

  stopSweep(): Promise<void> {
    this.#end('stopped');
    return Promise.resolve();
  }

  resumeSweep(sweepId: string): Promise<void> {
    this.#take(this.#find(sweepId));
    return Promise.resolve();
  }

  queueSweepFirst(sweepId: string): Promise<void> {
    this.queue = [sweepId, ...this.queue.filter((each) => each !== sweepId)];
    return Promise.resolve();
  }

  unqueueSweep(sweepId: string): Promise<void> {
    this.queue = this.queue.filter((each) => each !== sweepId);
    return Promise.resolve();
  }

  /** The one queue that there is is on this machine. */
  shareSweeps(choice: QueueChoice | null): Promise<string | null> {
    const address = choice?.address ?? null;
    if (address !== null && !address.includes('127.0.0.1')) {
      return Promise.reject(new Error(`There is no queue at ${address}.`));
    }
    this.queueAddress = address;
    return this.sweepQueueAddress();
  }

  sweepQueueAddress(): Promise<string | null> {
    return Promise.resolve(this.queueAddress);
  }

  listSweeps(): Promise<readonly SweepInfo[]> {
    return Promise.resolve(this.kept.map((of) => infoOf(of)).reverse());
  }

  loadSweep(sweepId: string): Promise<SweepData> {
    const of = this.#find(sweepId);
    return Promise.resolve(structuredClone({ ...infoOf(of), cells: of.cells }));
  }

  loadSweepCell({ sweepId, cell }: SweepCellRequest): Promise<RunData> {
    const of = this.#find(sweepId);
    const resolved = cellOf(of.sweep, cell);
    const known = of.cells.find((one) => one.cell === cell);
    if (!('experiment' in resolved) || known === undefined)
      return Promise.reject(new Error('This cell has no trials yet.'));
    const { experiment } = resolved;
    return Promise.resolve({
      runId: `${sweepId}/cell-${cell}`,
      name: experiment.name,
      startedAt: '2026-11-21T08:00:00.000Z',
      experiment,
      summary: known.summary,
      tags: [],
      note: '',
      pinned: false,
      imported: null,
      damage: null,
      spread: spreadOf([], known.summary.trials),
      rates: [],
      trials: [],
    });
  }

  relabelSweep({ sweepId, ...labels }: RelabelSweep): Promise<SweepInfo> {
    const of = this.#find(sweepId);
    Object.assign(of.labels, labels);
    return Promise.resolve(infoOf(of));
  }

  deleteSweep(sweepId: string): Promise<{ readonly undoToken: string }> {
    const of = this.#find(sweepId);
    this.#deleted.set(sweepId, of);
    this.kept.splice(this.kept.indexOf(of), 1);
    return Promise.resolve({ undoToken: sweepId });
  }

  restoreSweep(undoToken: string): Promise<void> {
    const of = this.#deleted.get(undoToken);
    if (of === undefined) return Promise.reject(new Error('That sweep is not in the trash.'));
    this.kept.push(of);
    return Promise.resolve();
  }

  #take(of: Kept): void {
    if (this.#running === null) this.#begin(of);
    else this.queue = [...this.queue, of.sweepId];
  }

  #end(state: SweepProgress['state']): void {
    this.#running = null;
    this.#state = state;
    const [next, ...others] = this.queue;
    if (next === undefined) return;
    this.queue = others;
    this.#begin(this.#find(next));
  }

  #begin(of: Kept): void {
    this.#running = of;
    this.#last = of;
    this.#state = 'running';
    this.#changed = [...of.cells];
  }

  #doCell(of: Kept): void {
    const cell = of.cells.length;
    const resolved = cellOf(of.sweep, cell);
    if ('experiment' in resolved) {
      const { cluster, trials } = resolved.experiment;
      const failed = this.untriable.has(cell);
      const done: SweepCell = {
        cell,
        values: valuesOf(of.sweep.axes, cell),
        state: failed ? 'failed' : 'done',
        problem: failed ? 'No leader lasts.' : null,
        summary: {
          ...this.simulate(cluster, failed ? 0 : trials),
          calculatedSpuriousPerDay: expectedSpuriousPerDay(resolved.experiment),
        },
      };
      of.cells.push(done);
      this.#changed.push(done);
    }
    if (of.cells.length < gridSize(of.sweep.axes)) return;
    this.#end('done');
  }

  #find(sweepId: string): Kept {
    const found = this.kept.find((of) => of.sweepId === sweepId);
    if (found === undefined) throw new Error(`There is no sweep ${sweepId}.`);
    return found;
  }
}

function sizes({ sweep, cells }: Kept): { cells: number; trials: number; total: number } {
  const each = 'trials' in sweep.stop ? sweep.stop.trials : sweep.stop.maxTrials;
  return { cells: cells.length, trials: cells.length * each, total: gridSize(sweep.axes) * each };
}

function infoOf(of: Kept): SweepInfo {
  const { cells, trials } = sizes(of);
  return {
    sweepId: of.sweepId,
    ...of.labels,
    startedAt: '2026-11-21T08:00:00.000Z',
    sweep: of.sweep,
    complete: cells === gridSize(of.sweep.axes),
    cells: gridSize(of.sweep.axes),
    cellsDone: cells,
    cellsFailed: of.cells.filter(({ state }) => state === 'failed').length,
    damage: null,
    trialsDone: trials,
    origin: HERE,
  };
}
