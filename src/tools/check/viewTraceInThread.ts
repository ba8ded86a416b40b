import { LabError } from '../../shared/basics/errors';
import type { TraceFile, TraceView } from '../../shared/safety/traceView';
import { builtWorkerEntry, WorkerThread } from '../../lab/threads/workerThread';
import { viewTrace } from './viewTrace';

/** The calls of worker.ts for traces. */
export interface TraceCalls {
  viewTrace: typeof viewOrRefusal;
}

/** An error loses its class between threads, so that of a bad file is returned as its message. */
export async function viewOrRefusal(files: readonly TraceFile[]): Promise<TraceView | string> {
  try {
    return await viewTrace(files);
  } catch (error) {
    if (error instanceof LabError) return error.message;
    throw error;
  }
}

/** A search can take seconds, which would stall a running cluster's clients. @throws LabError `bad-file` */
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
