import { open, writeFile, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { SerialQueue } from '../../shared/basics/serialQueue';
import type { Experiment } from '../../shared/experiment/experiment';
import type { TermRecord, TrialRecord } from '../../shared/results/trialRecord';
import { unlock } from '../basics/folderLock';
import type { RunDigest } from '../trial/summary';
import { encodeTerms, TERMS_HEADER } from './termsCsv';
import { TRIALS_HEADER } from './trialsCsv';
import { keepDigest } from './digestFile';
import { beginRunFolder, removeRunFolder, RUN_FILES } from './folder';
import { cannotWrite } from './fileCalls';
import { HeldFiles } from './heldFiles';
import { formatJson } from './jsonFile';
import { lockResult } from './resultLock';
import { experimentFileOf, type ExperimentFile } from './runFiles';
import { writeSummary } from './summaryFile';
import { requireInPlace, vanishedError } from './vanished';
import { writeWhole } from './wholeFile';
import { rowSettings } from './settingColumns';
import { TrialWriter } from './trialWriter';

export interface RecordedBy {
  readonly version: string;
  /** Name and version of the external system measured, such as "etcd 3.4.23". Undefined for built-in nodes. */
  readonly system?: string | undefined;
}

/**
 * Writes a run to disk while it is in progress. Each trial is written as it finishes, so a crash of Raft Lab loses only
 * running or buffered trials. Trials that finish during a write are batched. The run is locked until `finish`, `close`
 * or `discard`.
 */
export class RunRecorder {
  readonly runId: string;
  readonly folder: string;
  readonly held = new HeldFiles();
  readonly #lock: string;
  readonly #trials: FileHandle;
  readonly #terms: FileHandle;
  readonly #writer: TrialWriter;
  #waitingTrials: TrialRecord[] = [];
  #waitingTerms: TermRecord[] = [];
  /** The queued write that will flush the buffered trials, or null if none are buffered. */
  #nextWrite: Promise<void> | null = null;
  readonly #writes = new SerialQueue({ stopsOnError: true });
  #closed = false;

  private constructor(
    file: ExperimentFile,
    folder: string,
    lock: string,
    trials: FileHandle,
    terms: FileHandle,
  ) {
    this.runId = file.runId;
    this.#writer = new TrialWriter(rowSettings(file));
    this.folder = folder;
    this.#lock = lock;
    this.#trials = trials;
    this.#terms = terms;
  }

  /**
   * Creates the run's folder with experiment.json and the CSV headers. Removes that folder on failure.
   * @throws LabError `io` if the folder is not writable
   */
  static async create(runsFolder: string, experiment: Experiment, by: RecordedBy): Promise<RunRecorder> {
    const startedAt = new Date();
    return await beginRunFolder(runsFolder, startedAt, experiment.name, async ({ runId, folder }) => {
      const lock = await lockResult(folder, 'run');
      const file = experimentFileOf(runId, startedAt, experiment, by.version, by.system);
      await writeWhole(join(folder, RUN_FILES.experiment), formatJson(file));
      const trials = await createCsv(join(folder, RUN_FILES.trials), TRIALS_HEADER);
      try {
        const terms = await createCsv(join(folder, RUN_FILES.terms), TERMS_HEADER);
        return new RunRecorder(file, folder, lock, trials, terms);
      } catch (error) {
        await trials.close();
        throw error;
      }
    });
  }

  /**
   * Appends a finished trial and its terms. Resolves once they are written, without fsync.
   *
   * @throws LabError `io`, for instance if the disk is full
   */
  append(trial: TrialRecord, terms: readonly TermRecord[]): Promise<void> {
    this.#waitingTrials.push(trial);
    for (const term of terms) this.#waitingTerms.push(term);
    this.#nextWrite ??= this.#writes.run(() => this.#write());
    return this.#nextWrite;
  }

  /** Writes summary.json and closes the run. Safe to call when nothing was appended. */
  async finish(digest: RunDigest): Promise<void> {
    try {
      await this.#closeFiles();
      requireInPlace(this.folder, 'run');
      await this.held.store(join(this.folder, RUN_FILES.digest), () => keepDigest(this.folder, digest));
      await this.held.store(join(this.folder, RUN_FILES.summary), () =>
        writeSummary(this.folder, digest.summary),
      );
    } finally {
      await unlock(this.#lock);
    }
  }

  /** Flushes buffered trials, closes the files and unlocks the run. Writes no summary, but the run stays readable. */
  async close(): Promise<void> {
    await this.#closeFiles().finally(() => unlock(this.#lock));
  }

  async #closeFiles(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    try {
      await this.#writes.drained();
    } finally {
      await Promise.all([this.#trials.close(), this.#terms.close()]);
    }
  }

  vanishedError(): Error | null {
    return vanishedError(this.folder, 'run');
  }

  async discard(): Promise<void> {
    await this.#closeFiles().catch(() => undefined);
    await removeRunFolder(this.folder);
    await unlock(this.#lock);
  }

  async #write(): Promise<void> {
    this.#nextWrite = null;
    const trials = this.#waitingTrials;
    const terms = this.#waitingTerms;
    this.#waitingTrials = [];
    this.#waitingTerms = [];
    try {
      // Write terms first, so that every trial on disk also has its terms on disk.
      if (terms.length > 0) await this.#terms.appendFile(encodeTerms(terms));
      await this.#trials.appendFile(this.#writer.encode(trials));
    } catch (error) {
      throw cannotWrite(this.folder, error);
    }
    requireInPlace(this.folder, 'run');
  }
}

async function createCsv(path: string, header: string): Promise<FileHandle> {
  await writeFile(path, header, { flag: 'wx' });
  return await open(path, 'a');
}
