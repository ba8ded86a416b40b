import { timeIn, type LogTime } from '../../../shared/delays/logTime';
import type { LogLine } from './lineFormats';

/** Returns a line's timestamp, preferring the system's own: a collector's may be in another zone or lack the year. */
export function timeOfLine({ text, start, messageStart }: LogLine): LogTime | null {
  const field = text.startsWith('{"@', start) ? text.indexOf('"@timestamp"', messageStart) : -1;
  const own = timeIn(field < 0 ? text.slice(start, messageStart) : text.slice(field, field + 60));
  return own ?? timeIn(text.slice(0, start));
}
