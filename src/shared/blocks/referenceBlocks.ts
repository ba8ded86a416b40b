import { count, rangeInWords } from '../basics/format';
import type { Engine } from '../experiment/fields';
import { FAILED } from '../figures/thesisWanFigure';
import { FIGURE_16_LINES, type DowntimeStatistics, type Figure16Line } from '../reference/figure16';
import {
  figure16Tolerance,
  THESIS_WAN_SETTINGS,
  THESIS_WAN_TOLERANCE,
  type Figure16Comparison,
  type Figure16Differences,
  type ThesisWanComparison,
} from '../reference/reference';
import type { ReferenceVerdict } from '../reference/verdict';
import { numbers, type Cell, type Table, type Value } from './blocks';
import { decimal, estimateCell, NOT_KNOWN, signed } from './cells';

export const REFERENCE_VERDICTS: Readonly<Record<ReferenceVerdict, Value>> = {
  reproduced: { text: 'reproduced', tone: 'good' },
  differs: { text: 'not reproduced', tone: 'bad' },
  'too-few': { text: 'undecided: too few trials', tone: 'soft' },
  'not-comparable': { text: 'not comparable on this machine', tone: 'warn' },
};

/** States where the delays of a reproduction of Figure 16 come from. */
export function fittedDelaysInWords(engine: Engine): string {
  const fitted =
    'The delays (0.4 ms one way, writes of 0–7.4 ms) were fitted to the published data, so a match is not independent evidence.';
  return engine === 'simulation' ? fitted : `${fitted} This machine adds its own delays to them.`;
}

function differenceInWords(ratio: number): string {
  return `${signed(100 * ratio)}%`;
}

function milliseconds(ms: number): string {
  return ms >= 1000 ? count(ms) : decimal(ms);
}

export function figure16Verdict({ line, medianDifference, distance, verdict }: Figure16Comparison): Value {
  const tolerance = figure16Tolerance(line);
  if (tolerance === null || verdict === null) return { text: 'not judged: depends on chance', tone: 'soft' };
  if (verdict !== 'differs') return REFERENCE_VERDICTS[verdict];
  const reasons = [
    Math.abs(medianDifference) > tolerance.median &&
      `median ${differenceInWords(medianDifference)}, ±${tolerance.median * 100}% allowed`,
    distance > tolerance.distance && `gap ${distance.toFixed(2)}, ${tolerance.distance} allowed`,
  ];
  return { text: reasons.filter(Boolean).join('; '), tone: 'warn' };
}

/** Builds a table of only the Raft paper's downtimes, shown until a line of Figure 16 has been reproduced. */
export function publishedFigure16Table(statistics: readonly (keyof DowntimeStatistics)[]): Table {
  const rows = FIGURE_16_LINES.map((line) => [
    rangeInWords(line),
    ...statistics.map((name) => milliseconds(line.published[name])),
  ]);
  return numbers(['timeouts', ...statistics], rows, 'Published downtime, ms. Reproduce adds ours.');
}

/** Builds a table of reproduced and published downtimes. A line's `ours` is null until it has been reproduced. */
export function figure16Table(
  lines: readonly { readonly line: Figure16Line; readonly ours: Figure16Comparison | null }[],
  statistics: readonly (keyof DowntimeStatistics)[],
): Table {
  const rows = lines.map(({ line, ours }): Cell[] => {
    const clean = ours?.clean ?? null;
    const compared = (words: (differences: Figure16Differences) => string): Cell =>
      ours === null
        ? NOT_KNOWN
        : { text: words(ours), detail: clean?.differences ? `clean ${words(clean.differences)}` : '' };
    return [
      rangeInWords(line),
      ours === null
        ? NOT_KNOWN
        : { text: count(ours.trials), detail: clean === null ? '' : `${count(clean.trials)} clean` },
      ...statistics.map((name): Value => ({
        ...(ours === null ? NOT_KNOWN : { text: milliseconds(ours.ours[name]), tone: 'strong' }),
        detail: `(${milliseconds(line.published[name])})`,
      })),
      compared(({ medianDifference }) => differenceInWords(medianDifference)),
      compared(({ distance }) => decimal(distance, 3)),
      ours === null ? '' : figure16Verdict(ours),
    ];
  });
  const head = ['timeouts', 'trials', ...statistics, 'median', 'largest gap', 'verdict'];
  return numbers(head, rows, 'Our downtime, ms, with the published value in brackets');
}

export function thesisWanVerdict({ meanDifference, verdict }: ThesisWanComparison): Value {
  if (verdict !== 'differs') return REFERENCE_VERDICTS[verdict];
  return {
    text: `mean ${differenceInWords(meanDifference)}, ±${THESIS_WAN_TOLERANCE * 100}% allowed`,
    tone: 'warn',
  };
}

const THESIS_WAN_HEAD = ['of five servers', 'published mean, ms'];

/** Builds a table of only the thesis's mean election times, shown until a setting has been simulated. */
export function publishedThesisWanTable(): Table {
  const rows = THESIS_WAN_SETTINGS.map(({ publishedMeanMs }, i) => [FAILED[i] ?? '', count(publishedMeanMs)]);
  return numbers(THESIS_WAN_HEAD, rows, 'Published time to elect a leader. Reproduce adds ours.');
}

/** Tabulates published and simulated WAN means. `all` parallels `THESIS_WAN_SETTINGS`, with null until simulated. */
export function thesisWanTable(all: readonly (ThesisWanComparison | null)[]): Table {
  const rows = THESIS_WAN_SETTINGS.map(({ publishedMeanMs }, i) => {
    const ours = all[i] ?? null;
    const results =
      ours === null
        ? [NOT_KNOWN, NOT_KNOWN, NOT_KNOWN, '']
        : [
            estimateCell({ ...ours.simulated, value: ours.simulated.mean }),
            count(ours.elections),
            differenceInWords(ours.meanDifference),
            thesisWanVerdict(ours),
          ];
    return [FAILED[i] ?? '', count(publishedMeanMs), ...results];
  });
  return numbers([...THESIS_WAN_HEAD, 'our mean, ms', 'elections', 'difference', 'verdict'], rows);
}
