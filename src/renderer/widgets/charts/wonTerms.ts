import { timeInWords } from '../../../shared/diagnosis/words';
import { count, plural } from '../../basics/format';
import type { ElectionHistory } from '../../state/diagnosis/electionHistory';
import { colourOf, dashOf } from '../ui/colours';
import type { Point } from './bucket';
import { clockTicks } from './period';
import type { TermsSource } from './termsSource';

const FIGURE_TICKS = 6;
const TABLE_ROWS = 1000;
const SHORTEST_MS = 2000;

/** Each term that was won, in its winner's colour, until the next one was won. */
export function wonTerms(history: ElectionHistory): TermsSource {
  const { members, won, withoutTerms } = history;
  const toMs = history.toMs;
  const fromMs = Math.min(history.fromMs, toMs - SHORTEST_MS);
  const xOf = (atMs: number): number => (atMs - toMs) / 1000;
  const marks = history.marks.map(({ atMs, label }) => ({ x: xOf(atMs), label, kind: 'fault' as const }));

  const lines = members.map((name, i) => ({ name, node: i + 1, dash: dashOf(i + 1), points: [] as Point[] }));
  const byName = new Map(lines.map((line) => [line.name, line.points]));
  for (const [i, { leader, term, atMs }] of won.entries()) {
    const from = Math.max(atMs, fromMs);
    // With skewed clocks a later term can have an earlier time.
    const until = xOf(Math.max(from, won[i + 1]?.atMs ?? toMs));
    byName
      .get(leader)
      ?.push(
        { x: xOf(from), y: won[i - 1]?.term ?? term },
        { x: xOf(from), y: term },
        { x: until, y: term },
        { x: until, y: NaN },
      );
  }

  const last = won.at(-1);
  return {
    period: { fromMs, toMs, marks },
    about: `Terms that elected a leader (up to the last ${count(TABLE_ROWS)}).`,
    label:
      last === undefined
        ? withoutTerms
        : `${plural(won.length, 'term')} with a leader; the last is term ${last.term}, won by ${last.leader}.`,
    explanation: 'by winner',
    empty: last === undefined ? withoutTerms : null,
    names: last === undefined ? [] : members,
    lines: (_, c) =>
      lines.map(({ node, dash, points }) => ({
        points,
        dash,
        colour: colourOf(c, node),
        fill: null,
        asidePx: 0,
      })),
    reading(seconds) {
      const atMs = toMs + seconds * 1000;
      const held = won.findLast((one) => one.atMs <= atMs);
      const time = timeInWords(atMs).slice(0, -'.000'.length);
      return held === undefined ? time : `${time}  term ${held.term}, won by ${held.leader}`;
    },
    figure() {
      const ticks = new Map(clockTicks({ fromMs, toMs }, FIGURE_TICKS).map(({ x, label }) => [x, label]));
      return {
        heading: { title: 'Terms', about: `from ${timeInWords(fromMs)}` },
        description: 'Each term that elected a leader, coloured by the winner.',
        x: {
          label: 'time',
          min: xOf(fromMs),
          max: 0,
          at: [...ticks.keys()],
          tick: (x) => ticks.get(x) ?? '',
        },
        lines,
        marks,
      };
    },
    points: () => ({
      columns: ['time', 'term', 'leader'],
      rows: won.map(({ atMs, term, leader }) => [new Date(atMs).toISOString(), term, leader]),
    }),
    table: () => ({
      head: ['time', 'term', 'winner'],
      rows: won.slice(-TABLE_ROWS).map(({ atMs, term, leader }) => [timeInWords(atMs), String(term), leader]),
    }),
  };
}
