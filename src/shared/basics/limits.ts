import { LabError } from './errors';

/** This file defines size limits for input. docs/inputs.md lists them. */

/** Size limits for files read whole. Streamed traces and run CSV files have limits on line length instead. */
export const FILE_LIMITS = {
  experiment: { bytes: 4_000_000, of: 'an experiment or sweep file' },
  scenario: { bytes: 500_000, of: 'a scenario' },
  configuration: { bytes: 1_000_000, of: 'a configuration: include only the part with the timeouts' },
  places: { bytes: 10_000_000, of: 'a round-trip matrix' },
  pem: { bytes: 4_000_000, of: 'a certificate or key file' },
  delays: { bytes: 200_000_000, of: 'a delay file' },
  /** A lower limit, because stripping colour codes needs a second copy of the text. */
  colouredDelays: { bytes: 100_000_000, of: 'a delay file with colour codes or no-break spaces' },
  stored: { bytes: 32_000_000, of: 'a stored JSON file' },
  besideLogs: { bytes: 32_000_000, of: 'the files that accompany logs' },
  zipInMemory: {
    bytes: 200_000_000,
    of: 'a zip archive in the window, a pipe or another archive: pass it to raft-lab diagnose by name',
  },
  windowTrace: { bytes: 16 << 20, of: 'a trace in the window: use raft-lab check FILE' },
  windowImport: { bytes: 16 << 20, of: 'an import in the window: use raft-lab import FILE' },
} as const;
export type FileKind = keyof typeof FILE_LIMITS;

export const MAX_DEPTH = 100;
/** Maximum number of tokens or values in YAML, in non-tabular JSON, or in one Jepsen operation. */
export const MAX_TOKENS = 500_000;
export const MAX_KEYS = 20_000;
export const MAX_ALIASES = 1000;
export const MAX_DOCUMENTS = 1000;
export const MAX_DELAY_LINES = 2_000_000;
export const MAX_TABLE_CELLS = 5_000_000;
export const MAX_TABLE_COLUMNS = 1000;
export const MAX_MATRIX_ROWS = 1000;
/** Maximum total number of lines and labels in a Prometheus metrics page. */
export const MAX_METRIC_VALUES = 1_000_000;
export const MAX_METRIC_SERIES = 1000;
export const MAX_FIO_REPORTS = 10_000;
/** Maximum number of variables that the timeouts in a configuration may refer to. */
export const MAX_VARIABLES = 100;
/** Maximum characters read for one configuration, whose text is read again for each server with values of its own. */
export const MAX_CONFIGURATION_READING = 30_000_000;
/** Maximum number of hosts in an Ansible inventory, counted once for each time that they are listed. */
export const MAX_INVENTORY_HOSTS = 20_000;
export const MAX_INVENTORY_GROUPS = 1000;
/** Maximum CSV line length, in characters. It is large because one trials CSV row holds the whole experiment. */
export const MAX_CSV_LINE = 8_000_000;
/** Maximum number of samples restored from a thinned experiment: enough for a full list on every link of 25 nodes. */
export const MAX_RESTORED_SAMPLES = 1_250_000;
/** Maximum length of a trace line, or of one operation in a Jepsen history. */
export const MAX_TRACE_LINE = 4_000_000;
export const MAX_TRACE_NAME = 100;
export const MAX_TRACE_KEY = 1000;
export const MAX_TRACE_VALUE = 100_000;
/** Maximum number of nodes in a trace. More indicates a mistake, such as a new id for each message. */
export const MAX_TRACE_NODES = 100;
export const MAX_WINDOW_TRACE_FILES = 200;
/** Maximum number of lines in a log before its first Jepsen operation. */
export const MAX_LINES_BEFORE_HISTORY = 100_000;
/** Maximum number of log events (leader changes, starts, stops and stalls) that a diagnosis keeps. */
export const MAX_LOG_EVENTS = 300_000;
/** Maximum number of files, hosts, pods and containers with relevant log lines in a diagnosis. */
export const MAX_LOG_STREAMS = 2000;
export const MAX_COMMAND_BYTES = 1_000_000;
export const MAX_LOG_FILES = 10_000;

/** Thrown when input exceeds a limit. Code that tries several formats must not treat it as a syntax error. */
export class LimitError extends LabError {
  constructor(message: string) {
    super('bad-file', message);
  }
}

/** Creates an error such as "NAME has more than 1,000 aliases, which is the limit." */
export function tooMany(name: string, limit: number, things: string): LimitError {
  return new LimitError(
    `${name} has more than ${limit.toLocaleString('en-US')} ${things}, which is the limit.`,
  );
}

export function tooDeep(name: string): LimitError {
  return tooMany(name, MAX_DEPTH, 'levels of nesting');
}

/** @throws LimitError if `bytes` exceeds the size limit for this kind of file */
export function checkSize(name: string, bytes: number, kind: FileKind): void {
  const limit = FILE_LIMITS[kind];
  if (bytes > limit.bytes)
    throw new LimitError(`${name} is larger than ${sizeInWords(limit.bytes)}, the limit for ${limit.of}.`);
}

/** Whether the marks occur more than `limit` times in total. Much faster than parsing the text. */
export function hasMoreThan(limit: number, marks: readonly string[], text: string): boolean {
  if (text.length <= limit) return false;
  let count = 0;
  for (const mark of marks) {
    for (let at = text.indexOf(mark); at !== -1; at = text.indexOf(mark, at + 1))
      if (++count > limit) return true;
  }
  return false;
}

export function sizeInWords(bytes: number): string {
  return bytes < 1e6 ? `${bytes / 1000} kB` : `${Math.floor(bytes / 1e6)} MB`;
}
