import { multiplesOf, niceStep } from '../../../shared/basics/histogram';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { timeInWords } from '../../../shared/diagnosis/words';
import type { Axis } from '../../../shared/figures/axis';

const MOST_TICKS = 7;
const STEPS_MS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200].map(
  (seconds) => seconds * 1000,
);

/** Builds a time axis in seconds relative to `toMs`, with ticks at round clock times and common parts omitted. */
export function clockAxis(fromMs: number, toMs: number): Axis {
  const wantedMs = (toMs - fromMs) / MOST_TICKS;
  const stepMs =
    STEPS_MS.find((step) => step >= wantedMs) ?? Math.ceil(niceStep(wantedMs / MS_PER_DAY)) * MS_PER_DAY;
  const start = stepMs >= MS_PER_DAY ? 0 : toMs - fromMs > MS_PER_DAY ? 'YYYY-'.length : 'YYYY-MM-DD '.length;
  const end = `YYYY-MM-DD${stepMs >= MS_PER_DAY ? '' : stepMs >= 60_000 ? ' hh:mm' : ' hh:mm:ss'}`.length;
  return {
    label: 'time',
    min: (fromMs - toMs) / 1000,
    max: 0,
    at: multiplesOf(1, fromMs / stepMs, toMs / stepMs).map((n) => (n * stepMs - toMs) / 1000),
    tick: (x) => timeInWords(Math.round(toMs + x * 1000)).slice(start, end),
  };
}
