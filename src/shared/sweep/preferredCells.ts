import { same } from '../basics/same';
import type { Experiment } from '../experiment/experiment';
import { timeoutsOf } from '../predict/timeouts';
import { doubtOn } from '../predict/doubtfulTrials';
import { measuredFigures, type JudgedRange } from '../predict/measuredRanges';
import { whyAllUnstable } from '../predict/stability';
import { traitsNamedBy, withoutTraitsInWords } from '../predict/unstatedTraits';
import { isNarrow, SAME_P99, WORSE_P99 } from '../results/rangeRule';
import { inSentence } from '../settings/setting';
import type { SettingId } from '../settings/settings';
import { isWorthIt, reachVerdict, trustedWinner, widestQuick, type Verdict } from '../verdict/verdict';
import { NONE_RECOMMENDED, verdictInWords } from '../verdict/verdictWords';
import { cellExperiments } from './grid';
import { linesAlong, linesInWords } from './lines';
import { metricsOf } from './readings';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';
import { linesWithEffect, unusedAxisInWords } from './unusedAxes';

const RANGE_AXES: readonly SettingId[] = ['electionTimeout', 'timeoutWidth', 'electionTimeoutMax'];

/** The recommended cell among sweep cells that differ only in their election timeout range. */
export interface PreferredCell {
  readonly cell: number;
  readonly minMs: number;
  readonly maxMs: number;
  /** Whether every other cell loses, or the confidence intervals of p99 downtime rule out a clearly better one. */
  readonly isCertain: boolean;
  /** Whether no wider timeout range with the same minimum was tried. */
  readonly isWidest: boolean;
}

/** A cell as a contestant in the choice of a range. */
export interface JudgedCell extends JudgedRange {
  readonly cell: number;
}

/** Returns the index of the axis that varies the timeout range. Null if none does or p99 downtime is not measured. */
export function rangeAxis(sweep: Sweep): number | null {
  const along = sweep.axes.findIndex(
    ({ parameter, values }) => RANGE_AXES.includes(parameter) && values.length > 1,
  );
  return along >= 0 && metricsOf(sweep).some(({ id }) => id === 'p99') ? along : null;
}

/** Returns the best range's cell for each combination of the other axes' values that has one. */
export function preferredCells(sweep: Sweep, cells: readonly (SweepCell | null)[]): PreferredCell[] {
  return judgedLines(sweep, cells).flatMap((line) => preferredIn(line) ?? []);
}

/**
 * Returns the cells that differ only in their range, for each combination of the other axes' values. Lower minimum
 * timeouts tend to win on failover time, so those below the base's minimum are left out if that minimum was tried.
 */
export function competingCells(sweep: Sweep, cells: readonly (SweepCell | null)[]): JudgedCell[][] {
  return judgedLines(sweep, cells).map(({ competing }) => competing);
}

interface JudgedLine {
  readonly competing: JudgedCell[];
  readonly tooShort: JudgedCell[];
  /** The verdict on the competing cells, in which the base's range stands for the current one. */
  readonly verdict: Verdict<JudgedCell>;
}

export function judgedLines(sweep: Sweep, cells: readonly (SweepCell | null)[]): JudgedLine[] {
  const { base } = sweep;
  const along = rangeAxis(sweep);
  if (along === null) return [];
  const baseMinMs = base.cluster.electionTimeoutMinMs;
  return linesWithEffect(sweep, along).map((numbers) => {
    const line = numbers.flatMap((number) => {
      const cell = cells[number];
      const experiment = cell ? cellExperiments(sweep)[cell.cell] : null;
      return cell && experiment ? judged(cell, experiment) : [];
    });
    const hasBase = line.some(({ timeouts, isFragile }) => timeouts.minMs === baseMinMs && !isFragile);
    const tooShort = line.filter(({ timeouts }) => hasBase && timeouts.minMs < baseMinMs);
    const competing = line.filter((cell) => !tooShort.includes(cell));
    const recommended = competing.find(({ cell }) => cells[cell]?.advised !== undefined);
    const verdict = reachVerdict(competing, {
      currentId: competing.find(({ timeouts }) => same(timeouts, timeoutsOf(base.cluster)))?.id,
      recommendedId: recommended?.id,
      recommendedP50Ms: recommended && cells[recommended.cell]?.advised?.p50Ms,
    });
    return { competing, tooShort, verdict };
  });
}

function preferredIn({ competing: line, verdict }: JudgedLine): PreferredCell | null {
  const [chosen, widest] = [trustedWinner(verdict), widestQuick(verdict.best)];
  if (chosen === undefined || widest === undefined) return null;
  const { minMs, maxMs } = chosen.timeouts;
  const rivals = line.filter(
    (other) => other.timeouts.minMs === minMs && !other.isFragile && other !== chosen,
  );
  const wider = rivals.filter(({ timeouts }) => timeouts.maxMs > maxMs);
  const lowestMs = Math.min(...[chosen, ...rivals].map(({ p99 }) => p99.value));
  const isCertain =
    chosen !== widest
      ? !isWorthIt(chosen, widest, 'low')
      : (verdict.best.length === 1 && rivals.length > 0 && rivals.every(({ p99 }) => p99.value < Infinity)) ||
        (chosen.p99.high <= WORSE_P99 * lowestMs && wider.every(({ p99 }) => p99.low > SAME_P99 * lowestMs));
  return { cell: chosen.cell, minMs, maxMs, isCertain, isWidest: wider.length === 0 };
}

function judged({ cell, summary, stability }: SweepCell, experiment: Experiment): JudgedCell {
  return {
    id: String(cell),
    cell,
    timeouts: timeoutsOf(experiment.cluster),
    doubt: doubtOn({ experiment, summary, of: { cell } }),
    ...(stability ?? { risk: null, isFragile: false }),
    ...measuredFigures(summary),
  };
}

/** Returns the sentence on the longest range that would be preferred without the unstated traits, if they matter. */
function unstatedInWords(sweep: Sweep, cells: readonly (SweepCell | null)[]): string[] {
  const passedOver = judgedLines(sweep, cells).flatMap(
    ({ verdict }) => verdict.conditions.withoutTraits ?? [],
  );
  const longest = passedOver.toSorted((a, b) => a.minMs - b.minMs || a.maxMs - b.maxMs).at(-1);
  return longest ? [withoutTraitsInWords({ ...longest, traits: traitsNamedBy(passedOver) }, null)] : [];
}

/** Returns the lines whose verdict is in doubt, with the words of the first; '' if there is none. */
function linesInDoubt(sweep: Sweep, cells: readonly (SweepCell | null)[]) {
  const lines = judgedLines(sweep, cells).filter(({ verdict }) => verdict.doubts.length > 0);
  const words = lines[0] && verdictInWords(lines[0].verdict);
  return {
    doubted: lines.flatMap(({ competing }) => competing),
    why: words === undefined ? '' : `${words.headline}. ${words.why}`,
  };
}

/**
 * Returns sentences on what the preferred cells of a sweep leave open: the values of the other axes that have none, and
 * the ranges that only unstated traits rule out.
 */
export function gapsInWords(sweep: Sweep, cells: readonly (SweepCell | null)[]): string[] {
  const along = rangeAxis(sweep);
  if (along === null) return [];
  const preferred = preferredCells(sweep, cells);
  const gaps = linesAlong(sweep.axes, along).filter((line) =>
    preferred.every(({ cell }) => !line.includes(cell)),
  );
  const unstable = competingCells(sweep, cells)
    .filter((line) => whyAllUnstable(line) !== null)
    .flat();
  const { doubted, why } = linesInDoubt(sweep, cells);
  const gapsWith = (some: readonly JudgedCell[]) =>
    gaps.filter((line) => some.some(({ cell }) => line.includes(cell)));
  const explained = gapsWith([...unstable, ...doubted]);
  const sentence = (lines: typeof gaps, end: string): string[] =>
    lines.length === 0 ? [] : [`${NONE_RECOMMENDED}${linesInWords(sweep.axes, along, lines)}${end}`];
  return [
    ...sentence(gapsWith(unstable), `: ${whyAllUnstable(unstable) ?? ''}`),
    ...sentence(gapsWith(doubted), `: ${why}`),
    ...sentence(
      gaps.filter((line) => !explained.includes(line)),
      '.',
    ),
    ...unstatedInWords(sweep, cells),
  ];
}

/** Explains why a sweep over timeout ranges has no preferred cell. */
export function whyNonePreferred(sweep: Sweep, cells: readonly (SweepCell | null)[]): string {
  const along = rangeAxis(sweep);
  const unused = along === null ? null : unusedAxisInWords(sweep, along);
  if (unused !== null) return inSentence(unused);
  const { why } = linesInDoubt(sweep, cells);
  if (why !== '') return why;
  const tried = competingCells(sweep, cells)
    .flat()
    .filter(({ cell }) => cells[cell]?.stability !== undefined);
  const unstable = whyAllUnstable(tried);
  if (unstable !== null) return [unstable, ...unstatedInWords(sweep, cells)].join(' ');
  const ranges = cellExperiments(sweep).map((experiment) => experiment?.cluster ?? []);
  const areNarrow = ranges
    .flat()
    .every(({ electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs }) => isNarrow(minMs, maxMs - minMs));
  return areNarrow
    ? 'every range ends below twice its minimum, and is fragile on a bad day or has too few trials. Add wider ranges.'
    : 'only fragile or unstable ranges have a p99 downtime near the lowest, or the trials are too few. Try one that ends at twice its minimum, with at least 100 trials.';
}

/** Reasons to doubt a preferred cell, one clause each. */
export function caveatsOf({ isCertain, isWidest }: PreferredCell): string[] {
  return [
    ...(isCertain ? [] : ['more trials could change this']),
    ...(isWidest ? ['no wider range was tried at this minimum'] : []),
  ];
}
