import { timeIn, type LogTime } from '../../../shared/delays/logTime';
import type { LogLine } from './lineFormats';

/** The system's own time if it has one: that of a wrapper may be in another zone, or lack the year. */
export function timeOfLine({ text, start, messageStart }: LogLine): LogTime | null {
  const field = text.startsWith('{"@', start) ? text.indexOf('"@timestamp"', messageStart) : -1;
  const own = timeIn(field < 0 ? text.slice(start, messageStart) : text.slice(field, field + 60));
  return own ?? timeIn(text.slice(0, start));
}
