import { LabError } from '../basics/errors';
import { plainLine } from '../basics/plainLine';
import { hasTimestamp } from './logTime';
import { timeHeaderOf } from './timeColumn';

const LINES_EXAMINED = 500;
/** Number of message-like lines that is enough to mark a file as a log. Fewer could be a table's title. */
const MIN_LOG_LINES = 3;
const MESSAGE_FIELD = /"(?:msg|@?message|log)\\?": ?\\?"|\bmsg=/i;
const LEVEL = /\b(?:TRACE|DEBUG|DBG|INFO?|NOTICE|WARN(?:ING)?|WRN|ERR(?:OR)?|FATAL)\b|\blevel=|\w\[\d+\]:/;
const WORD = /(?<=^|[ |])[a-z]{2,}:?(?= |$)/gi;
/** Minimum word count for a line to look like a log message. A log level and a timestamp count as two words each. */
const MIN_WORDS = 4;

/**
 * Rejects logs, whose line numbers, pids and ports could otherwise be misread as a table of delays. A table whose
 * header names a delay column is accepted, whatever text its other columns hold.
 *
 * @throws LabError `bad-file` if the text looks like a log
 */
export function refuseLog(text: string, wanted?: string): void {
  const lines = text.split(/\r\n|\n|\r/, LINES_EXAMINED);
  const written = lines.filter((line) => line.trim() !== '' && !line.startsWith('#'));
  const messages = written.filter(isMessage);
  const [first] = messages;
  if (first === undefined || messages.length < Math.min(MIN_LOG_LINES, written.length / 2)) return;
  const last = messages.at(-1) ?? first;
  const headers = written.slice(0, written.lastIndexOf(last)).filter((line) => !isMessage(line));
  if (headers.some((header) => namesDelays(header, last, wanted))) return;
  throw new LabError(
    'bad-file',
    `Line ${lines.indexOf(first) + 1} looks like a log message: "${plainLine(first).slice(0, 60)}". This log has no readable delays. Supported: etcd's slow syncs and late heartbeats, ovsdb-server's long poll intervals, NATS's slow read loops, CockroachDB's slow disk operations, Redpanda's reactor stalls and JVM GC pauses. For anything else, put the durations in a column with a header such as duration_ms.`,
  );
}

function isMessage(line: string): boolean {
  if (MESSAGE_FIELD.test(line)) return true;
  if (!/\d/.test(line) || /^\s*(?:(?:\[\{?\s*|\{\s*)?"[^"]*"\s*:|\[\s*\[)/.test(line)) return false;
  const words = line.match(WORD)?.length ?? 0;
  const signs = Number(LEVEL.test(line)) + Number(hasTimestamp(line));
  return words + 2 * signs >= MIN_WORDS;
}

function namesDelays(header: string, row: string, wanted?: string): boolean {
  const unquoted = row.replaceAll(/"[^"]*"/g, '"').trim();
  return [',', ';', '\t', '|', / +/].some((delimiter) => {
    const names = header
      .trim()
      .split(delimiter)
      .map((name) => name.replaceAll('"', '').trim());
    return (
      names.length > 1 &&
      names.length === unquoted.split(delimiter).length &&
      !/\d\d:\d\d|":/.test(header) &&
      names.some((name) => {
        const { rank, mayBeMoment, unitMs } = timeHeaderOf(name);
        return (
          name.toLowerCase() === wanted?.toLowerCase() || (rank > 0 && (!mayBeMoment || unitMs !== null))
        );
      })
    );
  });
}
