import {
  MAX_DRAWN_EVENTS,
  checkTraceSize,
  type TraceEvent,
  type TraceFile,
  type TraceView,
} from '../../shared/safety/traceView';
import { checkTrace } from './checkTrace';

const PIECE_BYTES = 1 << 16;

/**
 * Checks trace files opened in the app, and returns the result with the events to draw.
 *
 * @throws LabError `bad-file` if the trace is too large or cannot be checked
 */
export async function viewTrace(files: readonly TraceFile[]): Promise<TraceView> {
  checkTraceSize(files.map(({ fileName, text }) => ({ name: fileName, size: text.length })));
  const names = new Set<string>();
  const sources = files.map(({ fileName, text }) => {
    let name = fileName;
    for (let copy = 2; names.has(name); copy += 1) name = `${fileName} (${copy})`;
    names.add(name);
    return { name, bytes: piecesOf(text) };
  });
  const drawn: TraceEvent[] = [];
  const checked = await checkTrace(sources, {
    onEvent(event) {
      if (drawn.length < MAX_DRAWN_EVENTS) drawn.push(event);
    },
  });
  return { ...checked, drawn };
}

function* piecesOf(text: string): Generator<Uint8Array> {
  const bytes = Buffer.from(text);
  for (let from = 0; from < bytes.length; from += PIECE_BYTES) yield bytes.subarray(from, from + PIECE_BYTES);
}
