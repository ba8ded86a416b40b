import { z } from 'zod';
import { checkSize, MAX_WINDOW_TRACE_FILES, tooMany } from '../basics/limits';
import type { ClientEvent } from './clientEvent';
import type { RaftEvent } from './raftEvent';
import type { PropertyResult, SafetyReport } from './safetyReport';

/** So many events of a trace are drawn. */
export const MAX_DRAWN_EVENTS = 20_000;

export type TraceEvent = RaftEvent | ClientEvent;

const traceFileSchema = z.strictObject({ fileName: z.string().max(300), text: z.string() });
export type TraceFile = z.infer<typeof traceFileSchema>;
export const traceFilesSchema = z.array(traceFileSchema).min(1).max(MAX_WINDOW_TRACE_FILES).readonly();

/** The window's limits apply to all files of a trace together. @throws LimitError */
export function checkTraceSize(files: readonly { readonly name: string; readonly size: number }[]): void {
  if (files.length > MAX_WINDOW_TRACE_FILES) throw tooMany('The trace', MAX_WINDOW_TRACE_FILES, 'files');
  const size = files.reduce((sum, file) => sum + file.size, 0);
  checkSize((files.length === 1 ? files[0]?.name : undefined) ?? 'The trace', size, 'windowTrace');
}

export interface CheckedTrace {
  /** The names that events have as their `file`. */
  readonly files: readonly string[];
  /** It is a Jepsen history, which has no events of nodes. */
  readonly isHistory: boolean;
  readonly events: number;
  /** Their names, in the order in which they appear. */
  readonly nodes: readonly string[];
  readonly clients: number;
  readonly report: SafetyReport;
  /** The verdicts to show. Unlike `resultsOf(report)`, they allow for `error` and for a history without answers. */
  readonly results: readonly PropertyResult[];
  /** Sentences that qualify the verdicts. */
  readonly warnings: readonly string[];
  /** A file ends in the middle of a record. */
  readonly isCut: boolean;
  /** The nodes whose later events may be lost to a cut or an error. */
  readonly truncatedNodes: readonly string[];
  /** The bad line of each file that has one, a line each. Only a trace with violations is reported despite it. */
  readonly error: string | null;
}

/** A checked trace, to look at. */
export interface TraceView extends CheckedTrace {
  /** The first events. */
  readonly drawn: readonly TraceEvent[];
}
