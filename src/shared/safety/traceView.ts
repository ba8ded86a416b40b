import { z } from 'zod';
import { checkSize, MAX_WINDOW_TRACE_FILES, tooMany } from '../basics/limits';
import type { ClientEvent } from './clientEvent';
import type { RaftEvent } from './raftEvent';
import type { PropertyResult, SafetyReport } from './safetyReport';

export const MAX_DRAWN_EVENTS = 20_000;

export type TraceEvent = RaftEvent | ClientEvent;

const traceFileSchema = z.strictObject({ fileName: z.string().max(300), text: z.string() });
export type TraceFile = z.infer<typeof traceFileSchema>;
export const traceFilesSchema = z.array(traceFileSchema).min(1).max(MAX_WINDOW_TRACE_FILES).readonly();

/** Checks the number and total size of a trace's files against the UI's limits. @throws LimitError */
export function checkTraceSize(files: readonly { readonly name: string; readonly size: number }[]): void {
  if (files.length > MAX_WINDOW_TRACE_FILES) throw tooMany('The trace', MAX_WINDOW_TRACE_FILES, 'files');
  const size = files.reduce((sum, file) => sum + file.size, 0);
  checkSize((files.length === 1 ? files[0]?.name : undefined) ?? 'The trace', size, 'windowTrace');
}

export interface CheckedTrace {
  /** The names of the trace's files, as they appear in each event's `file`. */
  readonly files: readonly string[];
  /** Whether the input is a Jepsen history, which has only client events. */
  readonly isHistory: boolean;
  readonly events: number;
  /** The node names in order of first appearance. */
  readonly nodes: readonly string[];
  readonly clients: number;
  readonly report: SafetyReport;
  /** The verdicts to display. Unlike `resultsOf(report)`, they account for `error` and for missing responses. */
  readonly results: readonly PropertyResult[];
  /** Sentences that qualify the verdicts. */
  readonly warnings: readonly string[];
  /** Whether any file of the trace ends in the middle of a record. */
  readonly isCut: boolean;
  /** The nodes whose later events may be missing because of a truncated file or a parse error. */
  readonly truncatedNodes: readonly string[];
  /** Parse errors, one line per affected file, or null. A trace with errors is reported only if it has violations. */
  readonly error: string | null;
}

export interface TraceView extends CheckedTrace {
  /** The trace's first events, at most `MAX_DRAWN_EVENTS`. */
  readonly drawn: readonly TraceEvent[];
}
