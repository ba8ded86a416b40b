import type { BrowserWindow } from 'electron';
import type { JobKind } from '../../service/jobs/jobQueue';
import type { JobStatus } from '../../service/jobs/jobStatus';
import { ask } from './dialogs';

/** A measurement up to this long is stopped without a question, ms. */
const SHORT_MS = 60_000;
const TASKBAR_MS = 1000;
/** The values of `setProgressBar` outside 0 to 1. */
const BAR = { none: -1, indeterminate: 2 } as const;

const WORDS: Readonly<Record<JobKind, { readonly job: string; readonly kept: string }>> = {
  measurement: {
    job: 'the measurement',
    kept: 'Finished trials are kept, and the run is listed under Runs.',
  },
  sweep: {
    job: 'the sweep',
    kept: 'Finished trials are kept. You can resume the sweep, and any queued ones, under Experiments.',
  },
  figure16: { job: 'measuring Figure 16', kept: 'Finished trials are kept, and are listed under Runs.' },
};

/** Asks before a sweep or a long measurement is stopped. @param purpose completes "Stop and …" */
export async function mayStop(job: JobStatus | null, purpose: 'quit' | 'switch folders'): Promise<boolean> {
  if (job === null || (job.expectedMs ?? Infinity) <= SHORT_MS) return true;
  const answer = await ask({
    type: 'question',
    message: `Stop ${WORDS[job.kind].job} and ${purpose}?`,
    detail: WORDS[job.kind].kept,
    buttons: ['Keep running', `Stop and ${purpose}`],
    safe: 'Keep running',
  });
  return answer !== 'Keep running';
}

/** Shows the running job's progress in the taskbar or Dock. */
export function showProgress(window: BrowserWindow, lab: { readonly job: JobStatus | null }): void {
  let shown: number = BAR.none;
  const timer = setInterval(() => {
    const { job } = lab;
    const value = job === null ? BAR.none : (job.share ?? BAR.indeterminate);
    if (value !== shown) window.setProgressBar(value);
    shown = value;
  }, TASKBAR_MS);
  window.once('closed', () => {
    clearInterval(timer);
  });
}
