import { MS_PER_DAY } from '../basics/quantity';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const CLOCK = String.raw`(?<hour>\d\d):(?<minute>\d\d):(?<second>\d\d(?:[.,]\d+)?)`;
const FORMATS = [
  // Timestamps of ISO 8601 and Go's log package.
  String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d?)[T ]${CLOCK}(?: ?(?<zone>[+-]\d\d):?(?<zoneMinute>\d\d))?`,
  // Kibana timestamps.
  String.raw`\b(?<month>${MONTHS.join('|')})[a-z]* (?<day>\d\d?)(?:st|nd|rd|th)?,? (?<year>\d{4})(?:,| @) ${CLOCK}`,
  // syslog and journald timestamps.
  String.raw`\b(?<month>${MONTHS.join('|')}) +(?<day>\d\d?) ${CLOCK}`,
  // klog timestamps, and CockroachDB's variant with a two-digit year.
  String.raw`\b[IWEF](?<year>\d\d)?(?<month>\d\d)(?<day>\d\d) ${CLOCK}`,
  // Unix seconds, as written by zap's default JSON encoder.
  String.raw`"ts": ?(?<epoch>\d{10}(?:\.\d+)?)[,}]`,
].map((pattern) => new RegExp(pattern, 'i'));
const ANY_FORMAT = new RegExp(
  `(?:${FORMATS.map(({ source }) => source.replaceAll(/\?<\w+>/g, '?:')).join('|')})Z?`,
  'gi',
);
const YEAR_MS = 365 * MS_PER_DAY;
/** The year assumed for timestamps that have none. Not a leap year. */
const ANY_YEAR = 2001;

export function hasTimestamp(line: string): boolean {
  return FORMATS.some((format) => format.test(line));
}

export interface LogTime {
  /** Unix time in ms. A timestamp without a zone is read as UTC. */
  readonly ms: number;
  /** Whether the timestamp includes a full year. If false, `ms` lies in an arbitrary year. */
  readonly hasYear: boolean;
  readonly isWholeSecond: boolean;
}

/** Finds a timestamp in the text, trying `FORMATS` in order. Returns null if there is none. */
export function timeIn(text: string): LogTime | null {
  for (const format of FORMATS) {
    const fields = format.exec(text)?.groups;
    if (fields === undefined) continue;
    const { year, month, day, hour, epoch, second } = fields;
    if (Number(month) > 12 || Number(day) > 31 || Number(hour) > 24) continue;
    const hasYear = year?.length === 4 || epoch !== undefined;
    return { ms: timeOf(fields), hasYear, isWholeSecond: second?.length === 2 };
  }
  return null;
}

export function withoutTimestamps(text: string): string {
  return text.replace(ANY_FORMAT, ' ');
}

/**
 * Returns each log line's time in ms from an arbitrary origin. The time is null unless the line's timestamp has the
 * same format and position as in the line `model`, which excludes journald's header and dates inside messages.
 */
export function timesOfLines(lines: readonly string[], model: string): (number | null)[] {
  const [format] = FORMATS.filter((one) => one.test(model)).sort((a, b) => model.search(a) - model.search(b));
  if (format === undefined) return lines.map(() => null);
  const wordsBefore = (line: string): number => line.slice(0, line.search(format)).match(/\S+/g)?.length ?? 0;
  const place = wordsBefore(model);
  const times = lines.map((line) => {
    const fields = format.exec(line)?.groups;
    return fields === undefined || wordsBefore(line) !== place ? null : timeOf(fields);
  });
  const { year, epoch } = format.exec(model)?.groups ?? {};
  return year === undefined && epoch === undefined ? acrossNewYear(times) : times;
}

function timeOf(fields: Readonly<Partial<Record<string, string>>>): number {
  const {
    epoch,
    year = ANY_YEAR,
    month = '',
    day,
    hour,
    minute,
    second = '',
    zone = '0',
    zoneMinute = 0,
  } = fields;
  if (epoch !== undefined) return Number(epoch) * 1000;
  const monthIndex = /\d/.test(month) ? Number(month) - 1 : MONTHS.indexOf(month.toLowerCase());
  const offsetMinutes = Number(zone) * 60 + (zone.startsWith('-') ? -1 : 1) * Number(zoneMinute);
  const minuteMs = Date.UTC(
    Number(year),
    monthIndex,
    Number(day),
    Number(hour),
    Number(minute) - offsetMinutes,
  );
  return minuteMs + Math.round(Number(second.replace(',', '.')) * 1000);
}

/** Corrects yearless timestamps that span New Year: dates before a gap of over six months move to the next year. */
function acrossNewYear(times: (number | null)[]): (number | null)[] {
  const sorted = times.filter((ms) => ms !== null).sort((a, b) => a - b);
  const startMs = sorted.find((ms, at) => ms - (sorted[at - 1] ?? ms) > YEAR_MS / 2) ?? -Infinity;
  return times.map((ms) => (ms !== null && ms < startMs ? ms + YEAR_MS : ms));
}
