import { LabError } from '../../shared/basics/errors';
import type { TraceFile, TraceView } from '../../shared/safety/traceView';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { viewTrace } from './viewTrace';

export interface TraceCalls {
  viewTrace: typeof viewOrRefusal;
}

/** Runs `viewTrace`, but returns a LabError's message instead of throwing: errors lose their class across threads. */
export async function viewOrRefusal(files: readonly TraceFile[]): Promise<TraceView | string> {
  try {
    return await viewTrace(files);
  } catch (error) {
    if (error instanceof LabError) return error.message;
    throw error;
  }
}

/**
 * Runs `viewTrace` in a worker thread, because a check can take seconds and would stall a running cluster's clients.
 *
 * @throws LabError `bad-file` if the trace is too large or cannot be checked
 */
export async function viewTraceInThread(files: readonly TraceFile[]): Promise<TraceView> {
  const entry = builtWorkerEntry();
  if (entry === null) return viewTrace(files);
  const thread = new WorkerThread<TraceCalls>(entry);
  try {
    const view = await thread.ask((calls) => calls.viewTrace(files));
    if (typeof view === 'string') throw new LabError('bad-file', view);
    return view;
  } finally {
    await thread.close();
  }
}
