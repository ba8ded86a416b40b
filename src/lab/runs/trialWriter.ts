import { csvText, VERSION_COLUMN } from '../../shared/basics/csv';
import { splitVoteOf } from '../../shared/results/trialColumns';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { CsvBuffer } from './csvBuffer';
import { END_COLUMN_NAMES, followingFields, withFailureFields, type RowSettings } from './settingColumns';
import type { TrialRow } from './trialReader';

const TYPICAL_ROW_BYTES = 320;
const VERSION_AT = END_COLUMN_NAMES.indexOf(VERSION_COLUMN);

/** Pre-encoded CSV fields that are the same in all trials of a run. */
interface SharedFields {
  readonly runId: Buffer;
  readonly cluster: Buffer;
  readonly engineAndKind: Buffer;
}

/**
 * Encodes the rows of one run's trials.csv, in the order of `TRIALS_HEADER`. Fields are read by name, which is several
 * times faster than a loop over `TRIAL_COLUMNS`; a test compares the two.
 */
export class TrialWriter {
  readonly #laterSettings: Buffer;
  readonly #end: RowSettings['end'];
  /** The encoded ends of rows without a failure, by the version that a row names itself. */
  readonly #rowEnds = new Map<string | undefined, Buffer>();
  #nextSettings: Buffer;
  #shared: SharedFields | null = null;

  constructor({ first, later, end }: RowSettings) {
    this.#end = end;
    this.#nextSettings = Buffer.from(followingFields(first));
    this.#laterSettings = Buffer.from(followingFields(later));
  }

  /** Encodes trials as the next rows of trials.csv. */
  encode(trials: readonly StoredTrial[]): Buffer {
    const csv = new CsvBuffer(trials.length * TYPICAL_ROW_BYTES);
    for (const trial of trials) this.#write(csv, trial, this.#rowEnd(trial));
    return csv.content;
  }

  /** Encodes rows read from a CSV. Each keeps its version, since another version may have resumed a sweep. */
  encodeRows(rows: readonly TrialRow[]): Buffer {
    const csv = new CsvBuffer(rows.length * TYPICAL_ROW_BYTES);
    for (const { trial, settings } of rows)
      this.#write(csv, trial, this.#rowEnd(trial, settings.get(VERSION_COLUMN)));
    return csv.content;
  }

  #rowEnd({ availability, shareWithoutCommits }: StoredTrial, version?: string): Buffer {
    const isShared = availability === null && shareWithoutCommits === null;
    const known = isShared ? this.#rowEnds.get(version) : undefined;
    if (known !== undefined) return known;
    const values = version === undefined ? this.#end : this.#end.with(VERSION_AT, version);
    const rowEnd = Buffer.from(
      `${followingFields(withFailureFields(values, [availability, shareWithoutCommits]))}\r\n`,
    );
    if (isShared) this.#rowEnds.set(version, rowEnd);
    return rowEnd;
  }

  #write(csv: CsvBuffer, trial: StoredTrial, rowEnd: Buffer): void {
    const shared = (this.#shared ??= sharedFieldsOf(trial));
    csv.raw(shared.runId);
    csv.numberField(trial.trial);
    csv.numberField(trial.seed);
    csv.numberField(trial.nodes);
    csv.numberField(trial.alive);
    csv.raw(shared.cluster);
    writeElection(csv, trial);
    csv.raw(shared.engineAndKind);
    writeOptionalFields(csv, trial);
    csv.raw(this.#nextSettings);
    this.#nextSettings = this.#laterSettings;
    csv.timeField(trial.addedDelayMs);
    csv.numberField(splitVoteOf(trial));
    csv.raw(rowEnd);
  }
}

function sharedFieldsOf(trial: StoredTrial): SharedFields {
  const csv = new CsvBuffer(TYPICAL_ROW_BYTES);
  csv.timeField(trial.electionTimeoutMinMs);
  csv.timeField(trial.electionTimeoutMaxMs);
  csv.timeField(trial.heartbeatMs);
  csv.textField(trial.latency);
  csv.numberField(trial.loss);
  csv.booleanField(trial.preVote);
  csv.booleanField(trial.checkQuorum);
  csv.wordField(trial.crashMode);
  return {
    runId: Buffer.from(csvText(trial.runId)),
    cluster: csv.content,
    engineAndKind: Buffer.from(`,${trial.engine},${trial.kind}`),
  };
}

function writeElection(csv: CsvBuffer, trial: StoredTrial): void {
  csv.timeField(trial.scheduledCrashMs);
  csv.timeField(trial.crashMs);
  csv.timeField(trial.detectedMs);
  csv.timeField(trial.electedMs);
  csv.timeField(trial.recoveredMs);
  csv.timeField(trial.downtimeMs);
  csv.numberField(trial.oldLeader);
  csv.numberField(trial.newLeader);
  csv.numberField(trial.oldTerm);
  csv.numberField(trial.newTerm);
  csv.numberField(trial.termsUsed);
  csv.numberField(trial.splitTerms);
  csv.numberField(trial.preemptedTerms);
  csv.numberField(trial.refusedTerms);
  csv.numberField(trial.noQuorumTerms);
  csv.numberField(trial.lostTerms);
  csv.timeField(trial.maxTimerLateMs);
  csv.booleanField(trial.clean);
  csv.wordField(trial.outcome);
  csv.booleanField(trial.firstTermSplit);
}

function writeOptionalFields(csv: CsvBuffer, trial: StoredTrial): void {
  csv.timeField(trial.observedMs);
  csv.numberField(trial.spuriousElections);
  csv.numberField(trial.spuriousLateHeartbeat);
  csv.numberField(trial.spuriousLostDatagrams);
  csv.numberField(trial.spuriousStall);
  csv.numberField(trial.spuriousPaused);
  csv.numberField(trial.spuriousAsymmetricLink);
  csv.numberField(trial.termInflation);
  csv.booleanField(trial.leaderDeposed);
  csv.timeField(trial.clientDowntimeMs);
  csv.numberField(trial.acknowledgedCommands);
  csv.timeField(trial.commitP50Ms);
  csv.timeField(trial.commitP99Ms);
  csv.textField(trial.commitMsCounts);
  csv.numberField(trial.startedOver);
  csv.textField(trial.host);
  csv.textField(trial.skippedFaults);
}
