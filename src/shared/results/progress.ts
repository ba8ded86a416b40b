import { count, plural, timeLeft } from '../basics/format';
import type { MeasurementProgress } from '../contract/measurement';

type Progress = Pick<MeasurementProgress, 'done' | 'total' | 'remainingMs' | 'endsBy' | 'share'>;

/**
 * Returns the filled share of a run's progress bar, 0 to 1, and a label for the limit that will end the run: "412
 * trials · 22 s left" for its time, "88 of 100 · 5 s left" for its trials.
 */
export function progressOf(progress: Progress): { readonly share: number; readonly words: string } {
  const { done, total, remainingMs, endsBy = 'trials' } = progress;
  const share = progress.share ?? (total === 0 ? 0 : done / total);
  const soFar = endsBy === 'trials' ? `${count(done)} of ${count(total)}` : plural(done, 'trial');
  if (endsBy === 'grace') return { share, words: `${soFar} · finishing` };
  return { share, words: remainingMs === null ? soFar : `${soFar} · ${timeLeft(remainingMs)} left` };
}
