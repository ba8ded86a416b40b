import { basename, join } from 'node:path';
import { messageOf } from '../../shared/basics/errors';
import { StallTally, type MeasuredStalls } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import type { SweepCell, SweepData, SweepProgress } from '../../shared/sweep/sweepData';
import { withPossibleFailures } from '../../shared/sweep/failureAxis';
import type { SweepMachine } from '../../shared/sweep/machines';
import { withStretchPerCell, type Sweep } from '../../shared/sweep/sweep';
import { monotonicMs } from '../../shared/basics/time';
import { unlock } from '../basics/folderLock';
import { beginRunFolder } from '../runs/folder';
import { HeldFiles } from '../runs/heldFiles';
import { lockResult } from '../runs/resultLock';
import { formatJson } from '../runs/jsonFile';
import { Pace } from '../runs/pace';
import { requireInPlace } from '../runs/vanished';
import { writeWhole } from '../runs/wholeFile';
import type { FinishedTrial } from '../trial/finishedTrial';
import { bytesOfTrials } from './damage';
import { CellFolder } from './cellFolder';
import { CellLog, type Batch } from './cellLog';
import { CellPredictions } from './cellPredictions';
import { formatCells } from './cellsCsv';
import { planCells, planNewSweep, type PlannedCell } from './plan';
import {
  cellRunId,
  CELLS_FOLDER,
  readStand,
  readSweepFile,
  SWEEP_FILES,
  sweepFileOf,
  sweepFolderOf,
  type SweepFile,
  type SweepStand,
} from './sweepFiles';

/** Interval between saves of a running sweep's progress, ms. Trials are saved as they finish. */
const CHECKPOINT_MS = 5000;

interface LoggedCell extends PlannedCell {
  readonly runId: string;
  readonly log: CellLog;
  readonly folder: CellFolder;
}

/**
 * The state of a running sweep: tracks and stores its cells' trials, and notifies a listener of progress. The sweep's
 * folder is locked until `end` or `close`.
 */
export class SweepLog {
  /** The name of the sweep's folder. The files of a renamed or copied sweep keep the id with which it began. */
  readonly sweepId: string;
  readonly folder: string;
  readonly sweep: Sweep;
  /** Monotonic time at which the sweep was started or resumed, ms. Times in real trials' records are relative to it. */
  readonly originMs = monotonicMs();
  /** The machines that work or have worked on a distributed sweep, or null if the sweep is local. */
  machines: readonly SweepMachine[] | null = null;
  /** Stalls measured on this machine, shared by all cells. New stalls affect the results from the next checkpoint. */
  readonly stalls = new StallTally();
  readonly held = new HeldFiles();
  #savedStalls: MeasuredStalls | undefined;
  readonly #lock: string;
  readonly #file: SweepFile;
  readonly #cells: readonly LoggedCell[];
  readonly #predictions: CellPredictions;
  #pace = new Pace(this.originMs);
  #state: SweepProgress['state'] = 'running';
  #problem: string | null = null;
  #trials = 0;
  #trialsBefore = 0;
  #cellsDone = 0;
  #expected = 0;
  #endedMs: number | null = null;
  #checkpointMs = monotonicMs();
  #changed: (cell: number) => void = () => undefined;

  private constructor(
    folder: string,
    file: SweepFile,
    plan: readonly PlannedCell[],
    lock: string,
    version: string,
  ) {
    const { sweepId, sweep, format, startedAt, versions, host } = file;
    this.sweepId = basename(folder);
    this.folder = folder;
    this.sweep = sweep;
    this.#lock = lock;
    this.#file = file;
    this.#predictions = CellPredictions.of(sweep);
    const cellsFolder = join(folder, CELLS_FOLDER);
    this.#cells = plan.map((planned) => {
      const { experiment } = planned;
      const runId = cellRunId(planned.cell);
      const { name, seed } = experiment;
      const cellFile = { format, runId, name, startedAt, seed, experiment, sweepId, versions, host };
      return {
        ...planned,
        runId,
        log: new CellLog(sweep.stop),
        folder: new CellFolder(cellsFolder, cellFile, this.held, version),
      };
    });
    this.#recount();
  }

  /**
   * Creates a new sweep's folder and initial files. Removes that folder again on failure.
   * @param version Raft Lab's version
   * @param system name and version of the measured system; undefined for the built-in nodes
   * @throws LabError `bad-argument` naming a cell that cannot be run, or `io`
   */
  static async create(
    sweepsFolder: string,
    wanted: Sweep,
    version: string,
    system?: string,
  ): Promise<SweepLog> {
    const sweep = withStretchPerCell(withPossibleFailures(wanted));
    const plan = planNewSweep(sweep);
    const startedAt = new Date();
    return await beginRunFolder(sweepsFolder, startedAt, sweep.name, async ({ runId: sweepId, folder }) => {
      const lock = await lockResult(folder, 'sweep');
      const file = sweepFileOf(sweepId, startedAt, sweep, { version, system });
      await writeWhole(join(folder, SWEEP_FILES.sweep), formatJson(file));
      const log = new SweepLog(folder, file, plan, lock, version);
      await log.checkpoint();
      return log;
    });
  }

  /**
   * Reopens a stopped or crashed sweep, recovering all completely written trials.
   *
   * @param version Raft Lab's version, which the new trials record
   * @throws LabError `no-such-run`, `busy` if the sweep is running, or `bad-file` if its files cannot be read
   */
  static async resume(sweepsFolder: string, sweepId: string, version: string): Promise<SweepLog> {
    const file = await readSweepFile(sweepsFolder, sweepId);
    const path = sweepFolderOf(sweepsFolder, sweepId);
    const log = new SweepLog(path, file, planCells(file.sweep), await lockResult(path, 'sweep'), version);
    try {
      log.#savedStalls = (await readStand(path))?.stalls;
      if (log.#savedStalls !== undefined) log.stalls.add(log.#savedStalls);
      for (const { cell, experiment, log: counted, folder } of log.#cells) {
        counted.recover(await folder.recover());
        if (counted.trials > 0) await log.#predictions.obtain(cell, experiment);
      }
    } catch (error) {
      await log.close();
      throw error;
    }
    log.#recount();
    log.#trialsBefore = log.#trials;
    return log;
  }

  get size(): number {
    return this.#cells.length;
  }

  /** Sets the listener that is called with a cell's index whenever that cell changes. */
  onChange(listener: (cell: number) => void): void {
    this.#changed = listener;
  }

  /** The experiment of each cell, indexed by cell. */
  get experiments(): Experiment[] {
    return this.#cells.map(({ experiment }) => experiment);
  }

  experimentOf(cell: number): Experiment {
    return this.#require(cell).experiment;
  }

  runIdOf(cell: number): string {
    return this.#require(cell).runId;
  }

  /** Returns the path of a cell's folder, which exists once the cell has a trial. */
  cellFolder(cell: number): string {
    return this.#require(cell).folder.path;
  }

  readonly wants = (cell: number): boolean => this.#require(cell).log.wants;

  isOver(cell: number): boolean {
    return this.#require(cell).log.isOver;
  }

  /** Number of finished trials, across all cells, that are waiting for lower-numbered trials. */
  get early(): number {
    return this.#cells.reduce((sum, { log }) => sum + log.early, 0);
  }

  get isComplete(): boolean {
    return this.#cellsDone === this.size;
  }

  /** Predicts the cells that `record` would otherwise predict while trials run. Ends early if `signal` aborts. */
  async predictCells(signal: AbortSignal): Promise<void> {
    for (const { cell, experiment } of this.#cells)
      if (!signal.aborted) await this.#predictions.obtain(cell, experiment);
    this.#pace = new Pace(monotonicMs());
  }

  handOut(cell: number, atMost: number): Batch {
    return this.#require(cell).log.handOut(atMost);
  }

  /**
   * Records the results of a cell's batch that starts at trial `from`. Resolves once the trials now in order are
   * stored.
   *
   * @param problem reason why the cell cannot run further trials, or null if it can
   * @throws LabError `io`
   */
  async record(
    cell: number,
    from: number,
    finished: readonly FinishedTrial[],
    problem: string | null = null,
  ): Promise<void> {
    const { log, folder, experiment } = this.#require(cell);
    // A cell without its prediction could be shown as recommended, although its range is unstable.
    if (finished.length > 0 && !this.#predictions.has(cell)) await this.#predictions.obtain(cell, experiment);
    requireInPlace(this.folder, 'sweep');
    const { expected, done, isOver } = log;
    const counted = log.take(from, finished, problem);
    if (counted.length === 0 && log.isOver === isOver) return;
    this.#trials += counted.length;
    this.#expected += log.expected - expected;
    if (log.isOver && !isOver) this.#cellsDone += 1;
    this.#pace.mark(monotonicMs(), this.#trials - this.#trialsBefore);
    this.#changed(cell);
    if (counted.length > 0) await folder.append(counted);
    if (log.done && !done) await folder.writeSummary(log.summary(folder.path));
    await this.#checkpointNowAndThen();
  }

  /** @throws LabError `io` if a recorded trial could not be stored */
  requireSaved(): void {
    for (const { folder } of this.#cells) folder.requireSaved();
  }

  /** Marks a cell as failed because no trial can be run with its settings. */
  fail(cell: number, problem: string): void {
    const { log } = this.#require(cell);
    if (log.isOver) return;
    log.problem = problem;
    this.#recount();
    this.#changed(cell);
  }

  /** Saves the sweep's progress to progress.json and its results to cells.csv. */
  async checkpoint(isLast = this.isComplete): Promise<void> {
    this.#checkpointMs = monotonicMs();
    this.#applyStalls();
    const unsaved = this.#cells.reduce((sum, { folder }) => sum + folder.unsaved, 0);
    const stand: SweepStand = {
      format: 1,
      complete: this.isComplete && unsaved === 0,
      cells: this.size,
      cellsDone: this.#cellsDone,
      trialsDone: this.#trials - unsaved,
      problems: this.#cells.flatMap(({ cell, log: { problem } }) =>
        problem === null ? [] : [{ cell, problem }],
      ),
      ...(isLast && { trialsBytes: await bytesOfTrials(this.folder) }),
      stalls: this.#savedStalls,
    };
    const rows = this.#cells.map((cell) => ({ ...cell, ...this.cell(cell.cell) }));
    await this.writeDerived('cells', formatCells(this.#file, rows));
    await this.writeDerived('progress', formatJson(stand));
    // A held file takes seconds to refuse, which must not count towards the next checkpoint.
    this.#checkpointMs = monotonicMs();
  }

  /** Writes one of the files that follow from the sweep's trials. @throws LabError `io`, but not for a held file */
  writeDerived(file: 'cells' | 'progress' | 'machines', content: string): Promise<void> {
    const path = join(this.folder, SWEEP_FILES[file]);
    return this.held.update(path, () => writeWhole(path, content));
  }

  /**
   * Ends this session of the sweep: writes summaries for unfinished cells, saves the progress and unlocks the folder.
   *
   * @throws LabError `io` if saving fails; the sweep then still ends, in the state `failed`
   */
  async end(state: Exclude<SweepProgress['state'], 'running'>, problem: string | null): Promise<void> {
    try {
      for (const { log, folder } of this.#cells) {
        if (!log.done && log.trials > 0) await folder.writeSummary(log.summary(folder.path));
      }
      await this.checkpoint(true);
      await this.held.catchUp('Close it there, and then resume or export the sweep.');
      this.#state = state;
      this.#problem = problem;
    } catch (error) {
      this.#state = 'failed';
      this.#problem = problem ?? messageOf(error);
      throw error;
    } finally {
      this.#endedMs = monotonicMs();
      await this.close();
    }
  }

  /** Unlocks the folder of a sweep that will not be run. Does nothing after `end`. */
  close(): Promise<void> {
    return unlock(this.#lock);
  }

  cell(cell: number): SweepCell {
    const { values, log, folder, experiment } = this.#require(cell);
    const { state, problem } = log;
    const summary = log.summary(log.trials === 0 ? null : folder.path);
    return this.#predictions.addTo({ cell, values, state, problem, summary }, experiment, this.#savedStalls);
  }

  get data(): SweepData {
    const { sweepId, sweep } = this;
    const cells = this.#cells.map(({ cell }) => this.cell(cell));
    return {
      sweepId,
      startedAt: this.#file.startedAt,
      sweep,
      complete: this.isComplete,
      cells,
      cellsDone: this.#cellsDone,
      trialsDone: this.#trials,
      ...(this.machines !== null && { machines: this.machines }),
    };
  }

  get progress(): Omit<SweepProgress, 'changed'> {
    const { perSecond, isSteady } = this.#pace;
    const left = this.#expected - this.#trials;
    return {
      sweepId: this.sweepId,
      state: this.#state,
      sweep: this.sweep,
      cells: this.size,
      cellsDone: this.#cellsDone,
      trialsDone: this.#trials,
      trialsTotal: this.#expected,
      elapsedMs: (this.#endedMs ?? monotonicMs()) - this.originMs,
      trialsPerSecond: perSecond,
      remainingMs: this.#state === 'running' && isSteady ? this.#pace.msFor(left) : null,
      problem: this.#problem,
      ...(this.machines !== null && { machines: this.machines }),
    };
  }

  #require(cell: number): LoggedCell {
    const found = this.#cells[cell];
    if (found === undefined) throw new Error(`this sweep has no cell ${cell}`);
    return found;
  }

  #applyStalls(): void {
    const { total } = this.stalls;
    if (total?.observedMs === this.#savedStalls?.observedMs) return;
    this.#savedStalls = total;
    for (const { cell, log } of this.#cells) if (log.trials > 0) this.#changed(cell);
  }

  #recount(): void {
    const logs = this.#cells.map(({ log }) => log);
    this.#trials = logs.reduce((sum, { trials }) => sum + trials, 0);
    this.#expected = logs.reduce((sum, log) => sum + log.expected, 0);
    this.#cellsDone = logs.filter(({ isOver }) => isOver).length;
  }

  async #checkpointNowAndThen(): Promise<void> {
    if (monotonicMs() - this.#checkpointMs >= CHECKPOINT_MS) await this.checkpoint();
  }
}
