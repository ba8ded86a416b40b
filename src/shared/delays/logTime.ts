import { MS_PER_DAY } from '../basics/quantity';

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const CLOCK = String.raw`(?<hour>\d\d):(?<minute>\d\d):(?<second>\d\d(?:[.,]\d+)?)`;
const FORMATS = [
  // ISO 8601 and Go.
  String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d?)[T ]${CLOCK}(?: ?(?<zone>[+-]\d\d):?(?<zoneMinute>\d\d))?`,
  // Kibana.
  String.raw`\b(?<month>${MONTHS.join('|')})[a-z]* (?<day>\d\d?)(?:st|nd|rd|th)?,? (?<year>\d{4})(?:,| @) ${CLOCK}`,
  // syslog and journald.
  String.raw`\b(?<month>${MONTHS.join('|')}) +(?<day>\d\d?) ${CLOCK}`,
  // klog, and CockroachDB with a year.
  String.raw`\b[IWEF](?<year>\d\d)?(?<month>\d\d)(?<day>\d\d) ${CLOCK}`,
  // zap's default encoder.
  String.raw`"ts": ?(?<epoch>\d{10}(?:\.\d+)?)[,}]`,
].map((pattern) => new RegExp(pattern, 'i'));
const ANY_FORMAT = new RegExp(
  `(?:${FORMATS.map(({ source }) => source.replaceAll(/\?<\w+>/g, '?:')).join('|')})Z?`,
  'gi',
);
const YEAR_MS = 365 * MS_PER_DAY;
/** For timestamps without a year. Not a leap year. */
const ANY_YEAR = 2001;

export function hasTimestamp(line: string): boolean {
  return FORMATS.some((format) => format.test(line));
}

export interface LogTime {
  /** Since 1970. A time without a zone is taken for UTC. */
  readonly ms: number;
  /** If not, `ms` is in an arbitrary year. */
  readonly hasYear: boolean;
  readonly isWholeSecond: boolean;
}

/** The timestamp in a text, one with a year if there is one. */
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

/** The text with a space for each timestamp. */
export function withoutTimestamps(text: string): string {
  return text.replace(ANY_FORMAT, ' ');
}

/**
 * The time of each line in ms, from an arbitrary origin. Null unless a line has its timestamp in the same format and
 * place as `model`: journald's header and dates within messages are not times of the log.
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

/** A gap of more than half a year means that the dates before it are of the following year. */
function acrossNewYear(times: (number | null)[]): (number | null)[] {
  const sorted = times.filter((ms) => ms !== null).sort((a, b) => a - b);
  const startMs = sorted.find((ms, at) => ms - (sorted[at - 1] ?? ms) > YEAR_MS / 2) ?? -Infinity;
  return times.map((ms) => (ms !== null && ms < startMs ? ms + YEAR_MS : ms));
}
