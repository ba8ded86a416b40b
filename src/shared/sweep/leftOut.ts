import { inSeries, rangeInWords } from '../basics/format';
import { whyUnfit } from '../predict/stability';
import { linesAlong, linesInWords } from './lines';
import { judgedLines, rangeAxis, type JudgedCell } from './preferredCells';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';

/** This file explains which cells cannot be a sweep's recommended range, however good their figures are. */

interface LeftOut extends JudgedCell {
  /** The reason, as a predicate of the range. */
  readonly why: string;
  /** Whether a reader could take the cell for the best: it has a lower minimum or p99 than the recommended one. */
  readonly isTempting: boolean;
}

/** With more ranges than this, a sentence names only the first and the last. */
const MOST_NAMED = 3;

export function leftOutCells(sweep: Sweep, cells: readonly (SweepCell | null)[]): LeftOut[] {
  const short = `starts below the current minimum of ${sweep.base.cluster.electionTimeoutMinMs} ms, and so survives only shorter pauses`;
  return judgedLines(sweep, cells).flatMap(({ verdict: { winner: best, losers }, tooShort }) => {
    const unfit = losers.flatMap(({ range, loss }) => {
      if (loss !== 'unstable' && loss !== 'unproven' && loss !== 'fragile') return [];
      return { ...range, why: whyUnfit(loss, range), isTempting: range.p99.value < (best?.p99.value ?? 0) };
    });
    return [...tooShort.map((range) => ({ ...range, why: short, isTempting: true })), ...unfit];
  });
}

/** Returns a sentence for each reason why tempting cells are left out. */
export function leftOutInWords(sweep: Sweep, cells: readonly (SweepCell | null)[]): string[] {
  const along = rangeAxis(sweep);
  if (along === null) return [];
  const tempting = leftOutCells(sweep, cells).filter(({ isTempting }) => isTempting);
  return [...new Set(tempting.map(({ why }) => why))].map((why) => {
    const ranges = tempting
      .filter((range) => range.why === why)
      .toSorted(({ timeouts: a }, { timeouts: b }) => a.minMs - b.minMs || a.maxMs - b.maxMs);
    const names = [...new Set(ranges.map(({ timeouts }) => rangeInWords(timeouts)))];
    const named = names.length > MOST_NAMED ? [names[0], names.at(-1)].join(' up to ') : inSeries(names);
    const lines = linesAlong(sweep.axes, along).filter((line) =>
      ranges.some(({ cell }) => line.includes(cell)),
    );
    const where = linesInWords(sweep.axes, along, lines);
    return names.length === 1
      ? `${named} is left out${where}, because it ${why}.`
      : `${named} are left out${where}, because each ${why}.`;
  });
}
