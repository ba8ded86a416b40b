import type { TraceEvent } from '../../shared/safety/traceView';
import type { TraceReader } from './traceReader';

/**
 * Merges the readers' events by time, preserving each file's order. An event without a time inherits that of the
 * previous event in its file. `fill` must already have been called on each reader.
 *
 * @param onEnd called right after a file's last event, before any later event of another file
 */
export async function mergeByTime(
  readers: readonly TraceReader[],
  onEvent: (event: TraceEvent, reader: TraceReader) => void,
  onEnd: (reader: TraceReader) => void,
): Promise<void> {
  for (const reader of readers) if (reader.next === undefined) onEnd(reader);
  const files = readers.map((reader) => ({ reader, atMs: reader.next?.atMs ?? -Infinity }));
  for (;;) {
    let first: (typeof files)[number] | undefined;
    for (const file of files)
      if (file.reader.next !== undefined && (first === undefined || file.atMs < first.atMs)) first = file;
    const event = first?.reader.next;
    if (first === undefined || event === undefined) return;
    const { reader } = first;
    reader.advance();
    onEvent(event, reader);
    if (reader.next === undefined) await reader.fill();
    if (reader.next === undefined) onEnd(reader);
    else first.atMs = reader.next.atMs ?? first.atMs;
  }
}
