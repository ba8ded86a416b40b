import { count, duration, plural } from '../basics/format';

/** The limit expected to end a run, or `grace` while its last trials finish after a stop or its time limit. */
export type EndsBy = 'trials' | 'time' | 'grace';

/** The fields of a `MeasurementProgress` that its bar shows. */
interface Progress {
  readonly done: number;
  readonly total: number;
  readonly remainingMs: number | null;
  /** Undefined until the run has begun. */
  readonly endsBy?: EndsBy;
  readonly share?: number;
}

/**
 * Returns the filled share of a run's progress bar, 0 to 1, and a label for the limit that will end the run: "412
 * trials · 22 s left" for its time, "88 of 100 · 5 s left" for its trials.
 */
export function progressOf(progress: Progress): { readonly share: number; readonly words: string } {
  // Before a run begins, its total may be only a cap that the time limit or a stopping rule will undercut.
  if (progress.endsBy === undefined && progress.done === 0) return { share: 0, words: 'starting' };
  const { done, total, remainingMs, endsBy = 'trials' } = progress;
  const share = progress.share ?? (total === 0 ? 0 : done / total);
  const soFar = endsBy === 'trials' ? `${count(done)} of ${count(total)}` : plural(done, 'trial');
  if (endsBy === 'grace') return { share, words: `${soFar} · finishing` };
  return {
    share,
    words: remainingMs === null ? soFar : `${soFar} · ${duration(remainingMs, 'coarse')} left`,
  };
}
