import { setImmediate } from 'node:timers/promises';
import { checkSize } from '../../shared/basics/limits';
import { MAX_DRAWN_EVENTS, type TraceFile, type TraceView } from '../../shared/safety/traceView';
import { checkTrace } from './checkTrace';
import type { TraceEvent } from './readTrace';

/** Between two pieces, others have their turn. */
const PIECE_BYTES = 1 << 16;

/** Checks a trace that a window handed over. @throws LabError `bad-file` */
export async function viewTrace({ fileName, text }: TraceFile): Promise<TraceView> {
  checkSize(fileName, text.length, 'windowTrace');
  const events: TraceEvent[] = [];
  const source = { name: fileName, bytes: piecesOf(text) };
  const { report, events: eventCount } = await checkTrace([source], (event) => {
    if (events.length < MAX_DRAWN_EVENTS) events.push(event);
  });
  return { fileName, report, events, eventCount };
}

async function* piecesOf(text: string): AsyncGenerator<Uint8Array> {
  const bytes = Buffer.from(text);
  for (let from = 0; from < bytes.length; from += PIECE_BYTES) {
    yield bytes.subarray(from, from + PIECE_BYTES);
    await setImmediate();
  }
}
