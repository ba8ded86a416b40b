import { timeInWords } from '../../../shared/diagnosis/words';
import { seriesLook } from '../../../shared/figures/look';
import type { Chart } from '../../../shared/figures/plot';
import type { Point } from '../../../shared/figures/svg';
import { count, plural, shortNames } from '../../basics/format';
import type { ElectionHistory } from '../../state/diagnosis/electionHistory';
import { clockAxis } from './period';
import { timeFigure, type TimeLine, type ValueAxis } from './timeFigure';

export interface TermsSource {
  readonly chart: Chart;
  /** One-sentence description of the chart, for screen readers. */
  readonly label: string;
  readonly explanation: string;
  /** Placeholder text shown instead of the chart, or '' if there is data. */
  readonly empty: string;
  readonly hasKey: boolean;
  /** Returns the hover text for a time given in seconds relative to the end of the axis (≤ 0). */
  reading(seconds: number): string;
}

export const TERM_AXIS: ValueAxis = { label: 'term', tick: count, whole: true, leastSpan: 1 };

const SHORTEST_MS = 2000;
/** Total length of member names above which the legend is hidden to save room. Hovering still names the winner. */
const MAX_LEGEND_CHARACTERS = 150;

/** Builds the terms chart of an election history: each won term, in its leader's colour, until the next is won. */
export function wonTerms(history: ElectionHistory): TermsSource {
  const { members, won, withoutTerms, toMs } = history;
  const fromMs = Math.min(history.fromMs, toMs - SHORTEST_MS);
  const xOf = (atMs: number): number => (atMs - toMs) / 1000;
  const marks = history.marks.map(({ atMs, label }) => ({ x: xOf(atMs), label, colour: 'warm' as const }));

  const pointsOf = new Map(members.map((member): [string, Point[]] => [member, []]));
  for (const [i, { leader, term, atMs }] of won.entries()) {
    const from = Math.max(atMs, fromMs);
    // With skewed clocks a later term can have an earlier time.
    const until = xOf(Math.max(from, won[i + 1]?.atMs ?? toMs));
    const rise = [won[i - 1]?.term ?? term, term].map((y) => ({ x: xOf(from), y }));
    pointsOf.get(leader)?.push(...rise, { x: until, y: term }, { x: until, y: NaN });
  }
  const names = shortNames(members);
  const lines = members.map((member, i): TimeLine => ({
    ...seriesLook(i),
    kind: 'line',
    name: names[i] ?? member,
    points: pointsOf.get(member) ?? [],
  }));

  const last = won.at(-1);
  const label =
    last === undefined
      ? withoutTerms
      : `${plural(won.length, 'term')} with a leader; the last is term ${last.term}, won by ${last.leader}.`;
  return {
    chart: {
      ...timeFigure(clockAxis(fromMs, toMs), TERM_AXIS, lines, marks),
      title: 'Terms',
      about: `from ${timeInWords(fromMs)}`,
      sources: () => [],
      description: label,
      data: () => ({
        columns: { time: String, term: String, leader: String },
        rows: won.map(({ atMs, term, leader }) => [new Date(atMs).toISOString(), term, leader]),
      }),
    },
    label,
    explanation: 'by winner',
    empty: last === undefined ? withoutTerms : '',
    hasKey: names.join('').length <= MAX_LEGEND_CHARACTERS,
    reading(seconds) {
      const atMs = toMs + seconds * 1000;
      const held = won.findLast((one) => one.atMs <= atMs);
      const time = timeInWords(atMs).slice(0, -'.000'.length);
      return held === undefined ? time : `${time}  term ${held.term}, won by ${held.leader}`;
    },
  };
}
