import type { z } from 'zod';
import { columnOf, textOfCsv, type CsvValue } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { latencyAsLabel } from '../../shared/migrations/trials';
import {
  compactRecordSchema,
  NOT_IN_COMPACT,
  SPLIT_VOTE_COLUMN,
  TRIAL_COLUMNS,
  trialRecordSchema,
  type TrialColumn,
  type TrialField,
  type TrialValue,
} from '../../shared/results/trialColumns';
import type { StoredTrial, TrialRecord } from '../../shared/results/trialRecord';
import { checked, columnNames, fieldsOf, isEmpty, isFieldEnd, rowsIn, type Line } from './csvLines';
import { END_COLUMN_NAMES, OTHER_SETTINGS_COLUMN, SETTING_COLUMN_NAMES } from './settingColumns';
import { isTimeField } from './trialsCsv';

const SETTING_NAMES = new Set([...SETTING_COLUMN_NAMES, ...END_COLUMN_NAMES, OTHER_SETTINGS_COLUMN]);

export interface TrialRow {
  readonly trial: StoredTrial;
  /** The row's 1-based line number. */
  readonly line: number;
  /** The row's non-empty setting fields by column name. Successive rows with equal fields share one map. */
  readonly settings: ReadonlyMap<string, string>;
}

/**
 * Parses the text of a trials.csv. Columns are matched by name, and unknown columns are ignored. A last line without a
 * line break is a partial row left by a crash, and is dropped. So are rows from a compact CSV.
 *
 * @throws LabError `bad-file` with the line and column that cannot be parsed
 */
export function parseTrials(text: string): TrialRecord[] {
  const reader = new TrialReader();
  return reader.read(text.slice(0, text.lastIndexOf('\n') + 1)).filter((trial) => trial.splitTerms !== null);
}

/** Returns the required trials.csv columns that are missing from a header. */
export function missingColumns(header: readonly string[]): string[] {
  const lacks = trialRecordSchema.safeParse({}).error?.issues ?? [];
  return lacks.map(({ path }) => columnOf(String(path[0]))).filter((column) => !header.includes(column));
}

/** Incremental parser for the lines of one trials.csv, starting with the header. */
export class TrialReader {
  /** Trial column at each CSV position, or undefined for other columns. Null until the header is read. */
  #places: readonly (TrialColumn | undefined)[] | null = null;
  #header: readonly string[] = [];
  #settings: TrialRow['settings'] = new Map();
  /** Number of the next line to read, starting at 1. */
  #line = 1;
  /** Field texts of the previous row. Most fields repeat from row to row and are not parsed again. */
  readonly #texts: string[] = [];
  /** The last whole trial. */
  #last: TrialRecord | null = null;
  /** Parsed values of the fields that have changed since `#last`. */
  readonly #changed = new Map<TrialField, unknown>();
  #splitVote = '';

  /**
   * Parses the next lines of the CSV file into trials.
   *
   * @param text complete lines only
   * @throws LabError `bad-file` with the line and column that cannot be parsed
   */
  read(text: string): StoredTrial[] {
    return this.readRows(text).map(({ trial }) => trial);
  }

  /** Parses the next lines like `read`, and returns each trial with its line and settings. */
  readRows(text: string): TrialRow[] {
    const rows: TrialRow[] = [];
    for (const row of rowsIn(text)) {
      const isArray = Array.isArray(row);
      if (isArray ? row.every((field) => field.trim() === '') : isEmpty(row)) {
        this.#line += 1;
        continue;
      }
      if (this.#places === null) {
        this.#header = columnNames(isArray ? row : fieldsOf(row));
        this.#places = placesIn(this.#header);
      } else {
        if (isArray) this.#takeFields(row, this.#places);
        else this.#takeLine(row, this.#places);
        rows.push({ trial: this.#trial(), line: this.#line, settings: this.#settings });
      }
      this.#line += 1;
    }
    return rows;
  }

  #takeFields(fields: readonly string[], places: readonly (TrialColumn | undefined)[]): void {
    if (fields.length !== places.length) throw this.#notAsManyAs(places, fields.length);
    for (const [at, text] of fields.entries()) {
      if (text !== this.#texts[at]) this.#take(at, text, places[at]);
    }
  }

  #takeLine(line: Line, places: readonly (TrialColumn | undefined)[]): void {
    const { text, end } = line;
    let from = line.from;
    for (let at = 0; at < places.length; at += 1) {
      if (from > end) throw this.#notAsManyAs(places, fieldsOf(line).length);
      const before = this.#texts[at];
      if (before !== undefined && text.startsWith(before, from) && isFieldEnd(line, from + before.length)) {
        from += before.length + 1;
      } else {
        const comma = text.indexOf(',', from);
        const fieldEnd = comma === -1 || comma > end ? end : comma;
        this.#take(at, text.slice(from, fieldEnd), places[at]);
        from = fieldEnd + 1;
      }
    }
    if (from <= end) throw this.#notAsManyAs(places, fieldsOf(line).length);
  }

  #take(at: number, text: string, column: TrialColumn | undefined): void {
    this.#texts[at] = text;
    const name = this.#header[at] ?? '';
    if (column?.field === 'latency') {
      const { label, samples } = latencyAsLabel(textOfCsv(text));
      this.#changed.set('latency', label);
      this.#takeSetting(name, samples);
    } else if (column !== undefined) this.#changed.set(column.field, valueIn(column, text));
    else if (name === SPLIT_VOTE_COLUMN) this.#splitVote = text;
    else if (SETTING_NAMES.has(name)) this.#takeSetting(name, textOfCsv(text.trim()));
  }

  #takeSetting(column: string, text: string): void {
    const settings = new Map(this.#settings);
    if (text === '') settings.delete(column);
    else settings.set(column, text);
    this.#settings = settings;
  }

  #isEmpty(field: TrialField): boolean {
    return (this.#changed.has(field) ? this.#changed.get(field) : (this.#last?.[field] ?? null)) === null;
  }

  #compactTrial(): StoredTrial {
    const cells = new Map<string, unknown>(this.#changed).set('splitVote', plainValue(this.#splitVote));
    return checked(
      compactRecordSchema.safeParse({ ...this.#last, ...Object.fromEntries(cells) }),
      this.#line,
      cells,
    );
  }

  #trial(): StoredTrial {
    if (NOT_IN_COMPACT.every((field) => this.#isEmpty(field))) return this.#compactTrial();
    const changed = this.#changed;
    const trial =
      this.#last === null
        ? checked(trialRecordSchema.safeParse(Object.fromEntries(changed)), this.#line, changed)
        : withChanges(this.#last, changed, this.#line);
    changed.clear();
    this.#last = trial;
    return trial;
  }

  #notAsManyAs(places: readonly unknown[], fields: number): LabError {
    return new LabError(
      'bad-file',
      `Line ${this.#line} has ${fields} fields, but the header has ${places.length}.`,
    );
  }
}

/** Returns a copy of `last` with the changed fields applied, each validated against the trial schema. */
function withChanges(
  last: TrialRecord,
  changed: ReadonlyMap<TrialField, unknown>,
  line: number,
): TrialRecord {
  const trial = { ...last };
  const others: Partial<Record<TrialField, TrialValue>> = {};
  for (const [field, value] of changed) {
    // Fast path: most changed fields are times, and any finite number is a valid time.
    if (isTimeField(field) && typeof value === 'number' && Number.isFinite(value)) trial[field] = value;
    else {
      const schema: z.ZodType<TrialValue> = trialRecordSchema.shape[field];
      others[field] = checked(schema.safeParse(value), line, changed, field);
    }
  }
  return Object.assign(trial, others);
}

function placesIn(header: readonly string[]): (TrialColumn | undefined)[] {
  const first = (name: string, at: number): boolean => header.indexOf(name) === at;
  return header.map((name, at) =>
    first(name, at) ? TRIAL_COLUMNS.find((column) => column.name === name) : undefined,
  );
}

/** Parses a CSV field by its column's type. Invalid input is returned as text, for the schema to reject. */
function valueIn({ holds, mayBeEmpty }: TrialColumn, text: string): unknown {
  if (holds === 'text' || holds === 'word') {
    const written = holds === 'word' ? text.trim() : text;
    return written === '' && mayBeEmpty ? null : textOfCsv(written);
  }
  return plainValue(text);
}

/** Parses a CSV field as a number or boolean if possible, and otherwise returns the text. Null if blank. */
export function plainValue(text: string): CsvValue {
  // `Number` converts blank text to 0, which would turn an unknown downtime into zero downtime.
  if (text.trim() === '') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  const number = Number(text);
  return Number.isNaN(number) ? text : number;
}
