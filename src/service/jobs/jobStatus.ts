import type { MeasurementProgress } from '../../shared/contract/measurement';
import { progressOf } from '../../shared/results/progress';
import type { JobKind } from './jobQueue';
import type { SweepView } from './sweepJobs';

export interface JobStatus {
  readonly kind: JobKind;
  /** Progress from 0 to 1, if known. */
  readonly share?: number;
  /** A measurement's estimated time from start to end, if known. */
  readonly expectedMs?: number | undefined;
}

/** `run` and `sweep` are the latest of their kinds, and still those of an earlier job while a new one is prepared. */
export function jobStatus(
  kind: JobKind,
  run: Omit<MeasurementProgress, 'newTrials'> | null,
  sweep: SweepView['progress'] | undefined,
): JobStatus {
  if (kind === 'measurement' && run?.state === 'running') {
    const expectedMs = run.remainingMs === null ? undefined : run.elapsedMs + run.remainingMs;
    return { kind, share: progressOf(run).share, expectedMs };
  }
  if (kind === 'sweep' && sweep?.state === 'running')
    return { kind, share: sweep.trialsDone / Math.max(1, sweep.trialsDone, sweep.trialsTotal) };
  return { kind };
}
