/** A field value for RFC 4180 CSV, which spreadsheets and pandas read directly. Null is an empty field. */
export type CsvValue = string | number | boolean | null;

export interface CsvTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly CsvValue[])[];
}

/** Leading characters, including full-width forms, that start a spreadsheet formula (OWASP, CSV injection). */
const FORMULA_START = '=+-@\t\r＝＋－＠';
const NEEDS_QUOTES = /[",\r\n]/;
/** Matches a field that is a number with exactly three decimals, up to its last decimal. */
const THREE_DECIMALS = /\.\d{3}(?=(?:e[+-]?\d+|%)?(?:,|$))(?<=(?:^|,)-?\d+\.\d{3})/gm;
const PADDED_NUMBER = /^\d+\.\d{3}0$/;

/** The number of decimals that no CSV field may have; see `withSafeDecimals`. */
export const AMBIGUOUS_DECIMALS = 3;

/** Name of the column that holds Raft Lab's version. */
export const VERSION_COLUMN = 'raft_lab_version';

/**
 * Appends a zero to each number with exactly three decimals. Where the point groups thousands, as in German, a
 * spreadsheet reads `215.828` as 215828, but leaves `215.8280` alone.
 *
 * @param csv a field or whole rows, without quotes
 */
export function withSafeDecimals(csv: string): string {
  return csv.includes('.') ? csv.replace(THREE_DECIMALS, '$&0') : csv;
}

/** Formats rows as CSV, each ending in CRLF. */
export function csvRows(rows: readonly (readonly CsvValue[])[]): string {
  return rows.map((row) => `${row.map(csvField).join(',')}\r\n`).join('');
}

/**
 * Formats a header and its rows as CSV, with the version of Raft Lab that writes them. `VERSION_COLUMN` comes last,
 * unless the header has it: a table that gains columns must keep it in its released place.
 */
export function versionedCsv([header = [], ...rows]: CsvTable['rows'], version: string): string {
  const at = header.includes(VERSION_COLUMN) ? header.indexOf(VERSION_COLUMN) : header.length;
  return csvRows([
    header.toSpliced(at, 1, VERSION_COLUMN),
    ...rows.map((row) => row.toSpliced(at, 1, version)),
  ]);
}

function csvField(value: CsvValue): string {
  if (value === null) return '';
  return typeof value === 'string' ? csvText(value) : withSafeDecimals(String(value));
}

/** Escapes text as a CSV field: prefixes an apostrophe if it could be read as a formula, and quotes it if needed. */
export function csvText(text: string): string {
  return encodedField(isFormula(text, 0) ? `'${text}` : text);
}

/** Encodes a field that is already safe from formula injection, such as one read from a stored CSV. */
export function encodedField(field: string): string {
  return NEEDS_QUOTES.test(field) ? `"${field.replaceAll('"', '""')}"` : withSafeDecimals(field);
}

/** Removes the apostrophe or the zero that `csvText` adds. The field must already be unquoted. */
export function textOfCsv(field: string): string {
  if (PADDED_NUMBER.test(field)) return field.slice(0, -1);
  return field.startsWith("'") && isFormula(field, 1) ? field.slice(1) : field;
}

function isFormula(text: string, at: number): boolean {
  const first = text[at];
  return first !== undefined && FORMULA_START.includes(first);
}

/** Converts a field name to its CSV column name: `electionTimeoutMinMs` → `election_timeout_min_ms`. */
export function columnOf(field: string): string {
  return field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
