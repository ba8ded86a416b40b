import { multiplesOf, niceStep } from '../../../shared/basics/histogram';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { timeInWords } from '../../../shared/diagnosis/words';
import type { Mark } from './timeMarks';

/** A fixed time axis, in ms since 1970. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
  readonly marks: readonly Mark[];
}

export interface ClockTick {
  /** Seconds before the end of the period, ≤ 0. */
  readonly x: number;
  readonly label: string;
}

const STEPS_MS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200].map(
  (seconds) => seconds * 1000,
);

/** About `most` round times at most, without the parts that they all have in common. */
export function clockTicks({ fromMs, toMs }: Pick<Period, 'fromMs' | 'toMs'>, most: number): ClockTick[] {
  const wantedMs = (toMs - fromMs) / Math.max(1, most);
  const stepMs =
    STEPS_MS.find((step) => step >= wantedMs) ?? Math.ceil(niceStep(wantedMs / MS_PER_DAY)) * MS_PER_DAY;
  const start = stepMs >= MS_PER_DAY ? 0 : toMs - fromMs > MS_PER_DAY ? 'YYYY-'.length : 'YYYY-MM-DD '.length;
  const end = `YYYY-MM-DD${stepMs >= MS_PER_DAY ? '' : stepMs >= 60_000 ? ' hh:mm' : ' hh:mm:ss'}`.length;
  return multiplesOf(1, fromMs / stepMs, toMs / stepMs).map((n) => ({
    x: (n * stepMs - toMs) / 1000,
    label: timeInWords(n * stepMs).slice(start, end),
  }));
}
