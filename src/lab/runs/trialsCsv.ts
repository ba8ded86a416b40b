import type { z } from 'zod';
import { columnOf, csvRows, textOfCsv, type CsvValue } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import {
  SPLIT_VOTE_COLUMN,
  TRIAL_COLUMNS,
  trialRecordSchema,
  type TrialColumn,
  type TrialField,
  type TrialValue,
} from '../../shared/results/trialColumns';
import type { TrialRecord } from '../../shared/results/trialRecord';
import {
  checked,
  columnNames,
  fieldsOf,
  isEmpty,
  isFieldEnd,
  quotedRows,
  rowsIn,
  toMicroseconds,
  type Line,
} from './csvLines';
import { SETTING_COLUMN_NAMES } from './settingColumns';

/**
 * trials.csv: RFC 4180 with one header line, units in the names, an empty field for what does not
 * apply, and times to the microsecond. It opens in a spreadsheet and in pandas without help.
 * Its columns are in shared/results/trialColumns.ts and settingColumns.ts.
 */

type TimeField = Extract<TrialField, `${string}Ms`>;

function isTimeField(field: TrialField): field is TimeField {
  return field.endsWith('Ms');
}

const TIME_FIELDS = TRIAL_COLUMNS.map(({ field }) => field).filter(isTimeField);

/** The trial as readers of trials.csv will have it: its times to the microsecond. */
export function asWritten(trial: TrialRecord): TrialRecord {
  const written = { ...trial };
  for (const field of TIME_FIELDS) {
    const ms = written[field];
    if (ms !== null) written[field] = toMicroseconds(ms);
  }
  return written;
}

const RECORD_COLUMN_NAMES = TRIAL_COLUMNS.map(({ name }) => name);

/** Columns that were added after the settings had been released follow them, so that no column changes its place. */
export const SETTINGS_FROM_COLUMN = RECORD_COLUMN_NAMES.indexOf(columnOf('addedDelayMs'));
export const TRIALS_COLUMN_NAMES = [
  ...RECORD_COLUMN_NAMES.toSpliced(SETTINGS_FROM_COLUMN, 0, ...SETTING_COLUMN_NAMES),
  SPLIT_VOTE_COLUMN,
];

export const TRIALS_HEADER = csvRows([TRIALS_COLUMN_NAMES]);
/** The header of rows that are written `WITHOUT_SETTINGS`. */
export const RECORDS_HEADER = csvRows([[...RECORD_COLUMN_NAMES, SPLIT_VOTE_COLUMN]]);

/** The fields of the setting columns that are not empty, by column, each with the first line that has it. */
export type SettingFields = ReadonlyMap<string, { readonly text: string; readonly line: number }>;

/**
 * Reads trials.csv. Columns are found by their names; further ones are ignored. A last line without a line break is
 * half a row that a crash left, and is dropped.
 *
 * @throws LabError `bad-file` with the line and the column that cannot be read
 */
export function parseTrials(text: string): TrialRecord[] {
  const reader = new TrialReader();
  return reader.read(text.slice(0, text.lastIndexOf('\n') + 1));
}

/** The columns without which a file is no trials CSV, as far as its header line lacks them. */
export function missingColumns(headerLine: string): string[] {
  const header = columnNames(quotedRows(headerLine)[0] ?? []);
  const lacks = trialRecordSchema.safeParse({}).error?.issues ?? [];
  return lacks.map(({ path }) => columnOf(String(path[0]))).filter((column) => !header.includes(column));
}

/** Reads the lines of one trials.csv as they come, the header first. */
export class TrialReader {
  /** What each column is; undefined where it is none of ours. Null before the header. */
  #places: readonly (TrialColumn | undefined)[] | null = null;
  #header: readonly string[] = [];
  readonly #settings = new Map<string, { text: string; line: number }>();
  #conflict: LabError | null = null;
  readonly #check: (trial: TrialRecord, line: number) => void;
  /** Of the line that is read next, from 1. */
  #line = 1;
  /** The row before, field by field, and its trial: most of a row is the same again, and is not read again. */
  readonly #texts: string[] = [];
  #last: TrialRecord | null = null;
  /** Of the row that is being read, the fields that are not as before. */
  readonly #changed = new Map<TrialField, unknown>();

  /** @param check called with each trial and its line, from 1 */
  constructor(check: (trial: TrialRecord, line: number) => void = () => undefined) {
    this.#check = check;
  }

  /**
   * Of the rows read so far.
   * @throws LabError `bad-file` when they have different settings
   */
  settingFields(): SettingFields {
    if (this.#conflict !== null) throw this.#conflict;
    return this.#settings;
  }

  /**
   * @param text whole lines
   * @throws LabError `bad-file` as `parseTrials`
   */
  read(text: string): TrialRecord[] {
    const trials: TrialRecord[] = [];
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
        trials.push(this.#trial());
      }
      this.#line += 1;
    }
    return trials;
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
    if (column !== undefined) this.#changed.set(column.field, valueIn(column, text));
    else this.#takeSetting(this.#header[at] ?? '', textOfCsv(text.trim()));
  }

  #takeSetting(name: string, text: string): void {
    if (text === '' || !SETTING_COLUMN_NAMES.includes(name)) return;
    const above = this.#settings.get(name);
    if (above === undefined) this.#settings.set(name, { text, line: this.#line });
    else if (plainValue(above.text) !== plainValue(text)) {
      this.#conflict ??= new LabError(
        'bad-file',
        `Line ${this.#line}, column ${name}: it differs from line ${above.line}. A file must contain a single run.`,
      );
    }
  }

  #trial(): TrialRecord {
    const changed = this.#changed;
    const trial =
      this.#last === null
        ? checked(trialRecordSchema.safeParse(Object.fromEntries(changed)), this.#line, changed)
        : withChanges(this.#last, changed, this.#line);
    changed.clear();
    this.#last = trial;
    this.#check(trial, this.#line);
    return trial;
  }

  #notAsManyAs(places: readonly unknown[], fields: number): LabError {
    return new LabError(
      'bad-file',
      `Line ${this.#line} has ${fields} fields, but the header has ${places.length}.`,
    );
  }
}

/** The trial with other values in some of its fields, each checked as the schema has it. */
function withChanges(
  last: TrialRecord,
  changed: ReadonlyMap<TrialField, unknown>,
  line: number,
): TrialRecord {
  const trial = { ...last };
  const others: Partial<Record<TrialField, TrialValue>> = {};
  for (const [field, value] of changed) {
    // Most of what changes is a time, and any number is one.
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

/** What a field says; null where it is empty. What cannot be read stays text, and the column's schema refuses it. */
function valueIn({ holds, mayBeEmpty }: TrialColumn, text: string): unknown {
  if (holds === 'text' || holds === 'word') {
    const written = holds === 'word' ? text.trim() : text;
    return written === '' && mayBeEmpty ? null : textOfCsv(written);
  }
  return plainValue(text);
}

/** A field as a number or a boolean where it is one; null where it is blank. */
export function plainValue(text: string): CsvValue {
  // `Number` makes 0 of blanks: a downtime that is not known would be none.
  if (text.trim() === '') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  const number = Number(text);
  return Number.isNaN(number) ? text : number;
}
