import { count, plural } from '../basics/format';
import { inSentence } from '../settings/setting';
import { axisLook, cellSettings } from './readings';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';

const MOST_NAMED = 3;
const CAPPED = 'reached the time cap without a stable leader';

/** Returns a clause on a cell's capped trials, or null if it has none. */
export function cappedInCell({ summary: { capped, trials } }: SweepCell): string | null {
  return capped === 0 ? null : `${count(capped)} of ${plural(trials, 'trial')} ${CAPPED}`;
}

/** Returns a sentence on a sweep's capped trials that names the cells with the most, or null if it has none. */
export function cappedInSweep(sweep: Sweep, cells: readonly (SweepCell | null)[]): string | null {
  const shareOf = ({ summary }: SweepCell): number => summary.capped / summary.trials;
  const affected = cells
    .flatMap((cell) => (cell !== null && cell.summary.capped > 0 ? cell : []))
    .sort((a, b) => shareOf(b) - shareOf(a));
  if (affected.length === 0) return null;
  const axes = sweep.axes.map(axisLook);
  const named = affected.slice(0, MOST_NAMED).map(({ cell, summary }) => {
    const where = cellSettings(axes, cell).map(([label, value]) => `${inSentence(label)} ${value}`);
    return `${count(summary.capped)} of ${count(summary.trials)} at ${where.join(', ')}`;
  });
  const rest = affected.slice(MOST_NAMED);
  const others = rest.reduce((sum, { summary }) => sum + summary.capped, 0);
  if (others > 0) named.push(`${count(others)} in ${plural(rest.length, 'other cell')}`);
  return `Trials that ${CAPPED} have no downtime value: ${named.join('; ')}.`;
}
