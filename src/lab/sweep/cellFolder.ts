import { appendFile, readFile, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { storedSize } from '../basics/inputFile';
import { removePath } from '../../node/storage/busyFiles';
import { withSafeDecimals } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { encodeTerms, TERMS_HEADER } from '../runs/termsCsv';
import { TRIALS_HEADER } from '../runs/trialsCsv';
import { parseTrials } from '../runs/trialReader';
import { RUN_FILES } from '../runs/folder';
import { cannotWrite, isSystemError } from '../runs/fileCalls';
import type { HeldFiles } from '../runs/heldFiles';
import { formatJson } from '../runs/jsonFile';
import type { ExperimentFile } from '../runs/runFiles';
import { cutTraces } from '../runs/traces';
import { writeSummary } from '../runs/summaryFile';
import { writeWhole } from '../runs/wholeFile';
import type { FinishedTrial } from '../trial/finishedTrial';
import { rowSettings } from '../runs/settingColumns';
import { TrialWriter } from '../runs/trialWriter';
import { upgradeTrialsFile } from '../runs/upgradeTrials';
import { makeSubfolder } from '../basics/subfolder';

/**
 * A sweep cell's run folder, created when its first trials are appended. No file stays open, because a sweep has
 * hundreds of cells. summary.json exists only while it covers all stored trials.
 */
export class CellFolder {
  readonly path: string;
  readonly #file: ExperimentFile;
  readonly #version: string;
  #writer: TrialWriter | null = null;
  #ready = false;
  /** The error of an append that failed. Later trials would leave a gap, and a summary would count too many. */
  #failure: LabError | null = null;
  #unsaved = 0;
  readonly #held: HeldFiles;
  readonly #writes = new SerialQueue();

  /**
   * @param cellsFolder the folder of the sweep's cells, each in a subfolder named after its run id
   * @param version the version of Raft Lab that measures the new trials, if another one began the sweep
   */
  constructor(cellsFolder: string, file: ExperimentFile, held: HeldFiles, version = file.versions.raftLab) {
    this.#held = held;
    this.#version = version;
    this.path = join(cellsFolder, file.runId);
    this.#file = file;
  }

  /**
   * Appends trials to the cell's files, in call order. Resolves once the operating system has the data, and so waits
   * while another program holds one of the files.
   *
   * @throws LabError `io`, for instance when the disk is full
   */
  append(finished: readonly FinishedTrial[]): Promise<void> {
    return this.#writes.run(async () => {
      try {
        this.requireSaved();
        await this.#append(finished);
      } catch (error) {
        this.#unsaved += finished.length;
        this.#failure = this.#ioError(error);
        throw this.#failure;
      }
    });
  }

  /** Number of trials that could not be appended. */
  get unsaved(): number {
    return this.#unsaved;
  }

  /** @throws the error of a failed append */
  requireSaved(): void {
    if (this.#failure !== null) throw this.#failure;
  }

  async #append(finished: readonly FinishedTrial[]): Promise<void> {
    if (!this.#ready) await this.#prepare();
    const terms = finished.flatMap((each) => each.terms);
    // Write terms first, so that every stored trial has its terms stored too.
    if (terms.length > 0) await this.#store('terms', (path) => appendFile(path, encodeTerms(terms)));
    this.#writer ??= new TrialWriter(rowSettings(this.#file, this.#version));
    const rows = this.#writer.encode(finished.map(({ trial }) => trial));
    await this.#store('trials', (path) => appendFile(path, rows));
  }

  /** Writes the summary of all appended trials, unless an append has failed. @throws LabError `io` */
  writeSummary(summary: RunSummary): Promise<void> {
    return this.#writes.run(async () => {
      if (this.#failure !== null) return;
      await this.#held
        .update(this.#of('summary'), () => writeSummary(this.path, summary))
        .catch((error: unknown) => {
          throw this.#ioError(error);
        });
      this.#ready = false;
    });
  }

  /**
   * Reads the stored trials after a stop or crash, and prepares the files for appending: truncates partial writes and
   * adds missing columns.
   *
   * @throws LabError `bad-file` unless the trials are numbered from 0, without gaps or duplicates
   */
  async recover(): Promise<TrialRecord[]> {
    const text = await this.#text('trials');
    const trials = text === null ? [] : parseTrials(text);
    if (trials.some(({ trial }, i) => trial !== i)) {
      throw new LabError(
        'bad-file',
        `${this.#of('trials')} has a gap or a duplicate: trials must be numbered from 0, one per line. Move its folder out of the sweep to run this cell again.`,
      );
    }
    await cutTraces(this.path, trials.length);
    if (text === null) return [];
    await this.#cut('trials', text.slice(0, text.lastIndexOf('\n') + 1), TRIALS_HEADER);
    if (!text.startsWith(TRIALS_HEADER)) await upgradeTrialsFile(this.#of('trials'), this.#file);
    if (trials.length > 0) {
      const settings = rowSettings(this.#file, this.#version);
      this.#writer = new TrialWriter({ ...settings, first: settings.later });
    }
    const terms = termsBefore(trials.length, (await this.#text('terms')) ?? '');
    const safe = withSafeDecimals(terms);
    if (safe === terms) await this.#cut('terms', terms, TERMS_HEADER);
    else await writeWhole(this.#of('terms'), safe);
    return trials;
  }

  #of(file: keyof typeof RUN_FILES): string {
    return join(this.path, RUN_FILES[file]);
  }

  /** Reads one of the cell's files, or returns null if it does not exist. */
  async #text(file: 'trials' | 'terms'): Promise<string | null> {
    return storedSize(this.#of(file))
      .then(() => readFile(this.#of(file), 'utf8'))
      .catch((error: unknown) => {
        if (isSystemError(error, 'ENOENT')) return null;
        throw error;
      });
  }

  /** Truncates a file to its prefix `kept`, or resets it to `header` if `kept` is empty. */
  async #cut(file: 'trials' | 'terms', kept: string, header: string): Promise<void> {
    const [path, bytes] = [this.#of(file), Buffer.byteLength(kept)];
    try {
      if (kept === '') await writeFile(path, header);
      // A whole file is left alone, because another program may hold it.
      else if ((await stat(path)).size !== bytes) await truncate(path, bytes);
    } catch (error) {
      throw cannotWrite(path, error);
    }
  }

  async #prepare(): Promise<void> {
    await makeSubfolder(this.path, 1);
    await this.#store('summary', removePath);
    await this.#createFresh('terms', TERMS_HEADER);
    await this.#createFresh('trials', TRIALS_HEADER);
    await this.#store('experiment', (path) => writeWhole(path, formatJson(this.#file)));
    this.#ready = true;
  }

  #store(file: keyof typeof RUN_FILES, write: (path: string) => Promise<void>): Promise<void> {
    return this.#held.store(this.#of(file), () => write(this.#of(file)));
  }

  async #createFresh(file: 'trials' | 'terms', header: string): Promise<void> {
    await writeFile(this.#of(file), header, { flag: 'wx' }).catch((error: unknown) => {
      if (!isSystemError(error, 'EEXIST')) throw error;
    });
  }

  #ioError(error: unknown): LabError {
    return error instanceof LabError ? error : cannotWrite(this.path, error);
  }
}

/**
 * Returns the header and rows of terms.csv for trials below `trial`. Column 2 is the trial; no field has a line break.
 */
function termsBefore(trial: number, text: string): string {
  let end = text.indexOf('\n') + 1;
  while (end > 0 && end < text.length) {
    const next = text.indexOf('\n', end) + 1;
    if (next === 0 || Number(text.slice(end, next).split(',')[1]) >= trial) break;
    end = next;
  }
  return text.slice(0, end);
}
