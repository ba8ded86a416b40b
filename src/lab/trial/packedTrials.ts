import { LabError } from '../../shared/basics/errors';
import {
  TRIAL_COLUMNS,
  trialRecordSchema,
  type TrialColumn,
  type TrialValue,
} from '../../shared/results/trialColumns';
import { failedTermClassSchema, type TermRecord, type TrialRecord } from '../../shared/results/trialRecord';
import type { FinishedTrial } from './finishedTrial';
import { RowReader, RowWriter } from './numberRow';

/**
 * Trials in a compact form for transfer between threads, since cloning them as objects takes half as long as simulating
 * them. Per-trial values are stored in arrays, and values common to all trials are stored once.
 */
export interface PackedTrials {
  /** The first trial, which supplies the columns common to all trials of a run. Null if there are no trials. */
  readonly first: TrialRecord | null;
  /** The per-trial non-text columns, encoded as numbers in column-major order. NaN represents null. */
  readonly columns: Float64Array;
  /** The per-trial text columns, one array per column. An array is empty if no trial has a value in that column. */
  readonly texts: readonly (readonly TrialValue[])[];
  /** For each trial, its term count followed by each term's fields. NaN represents null. */
  readonly terms: Float64Array;
}

const TERM_OUTCOMES: readonly TermRecord['outcome'][] = ['won', ...failedTermClassSchema.options];

const OWN_COLUMNS = TRIAL_COLUMNS.filter(({ sameInARun }) => !sameInARun);
const NUMBERS = OWN_COLUMNS.filter(({ holds }) => holds !== 'text');
const NUMBER_FIELDS: readonly string[] = NUMBERS.map(({ field }) => field);
const TEXTS = OWN_COLUMNS.filter(({ holds }) => holds === 'text');

/** Packs trials for transfer between threads. @param finished trials of a single run, containing no NaN */
export function packTrials(finished: readonly FinishedTrial[]): PackedTrials {
  const packer = new TrialPacker(finished.length);
  for (const one of finished) packer.add(one);
  return packer.finish();
}

/** Cached property order of the last packed trial: each field with its index in `NUMBERS`, or -1. */
const layout: { readonly field: string; readonly index: number }[] = [];

/** Packs trials as they finish, so that their record objects are short-lived and cheap to garbage-collect. */
export class TrialPacker {
  readonly #capacity: number;
  readonly #columns: Float64Array;
  /** Values per text column. A column's array stays empty until some trial has a value for it. */
  readonly #texts = TEXTS.map(({ field }) => ({ field, values: new Array<TrialValue>() }));
  readonly #terms = new RowWriter();
  #first: TrialRecord | null = null;
  #size = 0;

  /** @param capacity maximum number of trials that will be added */
  constructor(capacity: number) {
    this.#capacity = capacity;
    this.#columns = new Float64Array(NUMBERS.length * capacity);
  }

  add({ trial, terms }: FinishedTrial): void {
    this.#first ??= trial;
    this.#addNumbers(trial);
    for (const { field, values } of this.#texts) {
      const text = trial[field];
      if (text !== null) values[this.#size] = text;
    }
    this.#terms.add(terms.length);
    for (const term of terms) packTerm(this.#terms, term);
    this.#size += 1;
  }

  finish(): PackedTrials {
    const isFull = this.#size === this.#capacity;
    return {
      first: this.#first,
      columns: isFull ? this.#columns : this.#columns.filter((_, at) => at % this.#capacity < this.#size),
      texts: this.#texts.map(({ values }) =>
        values.length === 0 ? [] : Array.from({ length: this.#size }, (_, at) => values[at] ?? null),
      ),
      terms: this.#terms.numbers(),
    };
  }

  /** Packs a trial's non-text fields. Uses for-in, where V8 reads fields by position, much faster than by name. */
  #addNumbers(trial: Readonly<Record<string, TrialValue>>): void {
    let nth = 0;
    for (const field in trial) {
      let slot = layout[nth];
      if (slot?.field !== field) slot = layout[nth] = { field, index: NUMBER_FIELDS.indexOf(field) };
      nth += 1;
      const column = slot.index < 0 ? undefined : NUMBERS[slot.index];
      if (column === undefined) continue;
      this.#columns[slot.index * this.#capacity + this.#size] = asNumber(column, trial[field] ?? null);
    }
  }
}

/** Restores packed trials. Every number is reproduced exactly. */
export function unpackTrials({ first, columns, texts, terms }: PackedTrials): FinishedTrial[] {
  if (first === null) return [];
  const trials = Array.from({ length: columns.length / NUMBERS.length }, () => ({ ...first }));
  for (const [nth, column] of NUMBERS.entries()) {
    unpackColumn(column, columns.subarray(nth * trials.length), trials);
  }
  for (const [column, { field }] of TEXTS.entries()) {
    if (first[field] === null && texts[column]?.length === 0) continue;
    for (const [i, trial] of trials.entries()) {
      const fields: Record<string, TrialValue> = trial;
      fields[field] = texts[column]?.[i] ?? null;
    }
  }
  const row = new RowReader(terms);
  return trials.map((trial) => ({ terms: row.times(row.next(), () => unpackTerm(row, trial)), trial }));
}

/** @param trials copies of the first trial, so only values that differ from that trial's need to be set */
function unpackColumn(
  column: TrialColumn,
  numbers: Float64Array,
  trials: readonly Record<string, TrialValue>[],
): void {
  const copied = asNumber(column, trials[0]?.[column.field] ?? null);
  let at = 0;
  for (const trial of trials) {
    const number = numbers[at++] ?? NaN;
    if (!Object.is(number, copied)) trial[column.field] = fromNumber(column, number);
  }
}

/**
 * Validates and unpacks trials received from another machine.
 *
 * @param packed trials whose `first` and `texts` have already been validated
 * @throws LabError `bad-file` if the data is incomplete or contains an invalid value
 */
export function unpackForeignTrials(packed: PackedTrials): FinishedTrial[] {
  const { columns } = packed;
  const trials = columns.length / NUMBERS.length;
  const isWhole =
    Number.isInteger(trials) &&
    (packed.first === null) === (trials === 0) &&
    packed.texts.length === TEXTS.length &&
    packed.texts.every(({ length }) => length === 0 || length === trials);
  if (!isWhole) throw new LabError('bad-file', 'These trials are incomplete.');
  for (const [nth, column] of NUMBERS.entries()) {
    if (takes(column, columns.subarray(nth * trials, (nth + 1) * trials))) continue;
    throw new LabError('bad-file', `These trials have an invalid ${column.name}.`);
  }
  let finished: FinishedTrial[];
  try {
    finished = unpackTrials(packed);
  } catch (error) {
    throw new LabError('bad-file', 'These trials have invalid terms.', { cause: error });
  }
  if (finished.every(({ terms }) => terms.every(isTerm))) return finished;
  throw new LabError('bad-file', 'These trials have invalid terms.');
}

/** Returns true if all values are valid for the column. Checks only the extremes and one non-integer. */
function takes({ field, holds, words }: TrialColumn, values: Float64Array): boolean {
  let least = Infinity;
  let greatest = -Infinity;
  let fraction: number | null = null;
  let isEmpty = false;
  for (const value of values) {
    if (Number.isNaN(value)) isEmpty = true;
    else {
      if (value < least) least = value;
      if (value > greatest) greatest = value;
      if (fraction === null && value % 1 !== 0) fraction = value;
    }
  }
  const schema = trialRecordSchema.shape[field];
  if (isEmpty && !schema.safeParse(null).success) return false;
  if (least > greatest) return true;
  if (holds === 'number') {
    return [least, greatest, fraction ?? least].every((value) => schema.safeParse(value).success);
  }
  return fraction === null && least >= 0 && greatest < (holds === 'boolean' ? 2 : words.length);
}

function isTerm({ term, leader, candidates, votes, startedMs, endedMs }: TermRecord): boolean {
  return (
    Number.isSafeInteger(term) &&
    (leader === null || Number.isSafeInteger(leader)) &&
    candidates.every(Number.isSafeInteger) &&
    votes.every((vote) => Number.isSafeInteger(vote.voter) && Number.isSafeInteger(vote.candidate)) &&
    Number.isFinite(startedMs) &&
    (endedMs === null || Number.isFinite(endedMs))
  );
}

function asNumber({ words }: TrialColumn, value: TrialValue): number {
  if (typeof value === 'number') return value;
  if (value === null) return NaN;
  return typeof value === 'boolean' ? Number(value) : words.indexOf(value);
}

function fromNumber({ holds, words }: TrialColumn, number: number): TrialValue {
  if (Number.isNaN(number)) return null;
  if (holds === 'boolean') return number === 1;
  return holds === 'word' ? wordAt(words, number) : number;
}

function wordAt<T>(words: readonly T[], at: number): T {
  const word = words[at];
  if (word === undefined) throw new Error(`packed trials have no value ${at}`);
  return word;
}

function packTerm(row: RowWriter, term: TermRecord): void {
  const { candidates, votes } = term;
  row.add(term.term);
  row.add(term.leader ?? NaN);
  row.add(TERM_OUTCOMES.indexOf(term.outcome));
  row.add(term.startedMs);
  row.add(term.endedMs ?? NaN);
  row.add(candidates.length);
  row.add(votes.length);
  for (const candidate of candidates) row.add(candidate);
  for (const { voter, candidate } of votes) {
    row.add(voter);
    row.add(candidate);
  }
}

function unpackTerm(row: RowReader, { runId, trial }: TrialRecord): TermRecord {
  const term = row.next();
  const leader = numberOrNull(row.next());
  const outcome = wordAt(TERM_OUTCOMES, row.next());
  const startedMs = row.next();
  const endedMs = numberOrNull(row.next());
  const candidateCount = row.next();
  const voteCount = row.next();
  const candidates = row.times(candidateCount, () => row.next());
  const votes = row.times(voteCount, () => ({ voter: row.next(), candidate: row.next() }));
  return { runId, trial, term, candidates, votes, leader, outcome, startedMs, endedMs };
}

function numberOrNull(number: number): number | null {
  return Number.isNaN(number) ? null : number;
}
