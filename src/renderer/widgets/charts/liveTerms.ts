import { computed, type ComputedRef } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { UNKNOWN } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import { colourOf, dashOf, type Colours } from '../ui/colours';
import { minMaxBuckets } from './bucket';
import { MOST_APART, termGroups } from './termGroups';
import type { TermsSource } from './termsSource';
import { marksOf } from './timeMarks';
import type { TimeLine } from './timePlot';
import { secondsAgo, TABLE_SECONDS, timePoints, valuesAt } from './timeReadings';

const BUCKETS = 120;
/** The total distance between lines that coincide, px. */
const SPREAD_PX = 9;

/**
 * Each node's term over the last minute, lines set a hair apart where they coincide; of many nodes one line for all
 * that have the same term.
 */
export function useLiveTerms(): ComputedRef<TermsSource> {
  const lab = useLabStore();
  const nowOnAxis = (): number => lab.buffers.clock.at(performance.now()) ?? 0;

  function groupedLines(nowMs: number, c: Colours): TimeLine[] {
    return termGroups(lab.buffers.nodes, nowMs - SHOWN_MS, nowMs).map(({ node, points }) => ({
      points,
      colour: node === null ? c.soft : colourOf(c, node),
      dash: node === null ? [] : dashOf(node),
      fill: null,
      asidePx: 0,
    }));
  }

  function linesApart(nowMs: number, c: Colours): TimeLine[] {
    return linesAt(nowMs).map(({ node, dash, points }, i, { length }) => {
      const last = points.at(-1);
      return {
        points: last === undefined ? points : [...points, { x: 0, y: last.y }],
        colour: colourOf(c, node),
        dash,
        fill: null,
        asidePx: length < 2 ? 0 : (i / (length - 1) - 0.5) * SPREAD_PX,
      };
    });
  }

  function linesAt(nowMs: number) {
    return [...lab.buffers.nodes].map(([id, series]) => ({
      node: id,
      name: nodeLetter(id),
      dash: dashOf(id),
      points: minMaxBuckets(series.term, nowMs - SHOWN_MS, nowMs, BUCKETS),
    }));
  }

  const data: Pick<TermsSource, 'lines' | 'reading' | 'figure' | 'points' | 'table'> = {
    lines: (nowMs, c) =>
      lab.buffers.nodes.size > MOST_APART ? groupedLines(nowMs, c) : linesApart(nowMs, c),
    reading(seconds) {
      const nowMs = lab.buffers.clock.at(performance.now());
      if (nowMs === null) return null;
      return `${secondsAgo(seconds)}  ${valuesAt(lab.buffers.nodes, 'term', nowMs + seconds * 1000)}`;
    },
    figure() {
      const nowMs = nowOnAxis();
      return {
        heading: { title: 'Terms', about: 'the last minute' },
        description: 'The term of each node over the last minute.',
        x: { label: 'seconds before now', min: -SHOWN_MS / 1000, max: 0, tick: String },
        lines: linesAt(nowMs),
        marks: marksOf(lab.events, nowMs, SHOWN_MS),
      };
    },
    points: () => timePoints('term', linesAt(nowOnAxis())),
    table() {
      const nowMs = nowOnAxis();
      const nodes = [...lab.buffers.nodes];
      return {
        head: ['time', ...nodes.map(([id]) => nodeLetter(id))],
        rows: TABLE_SECONDS.map((s) => [
          secondsAgo(s),
          ...nodes.map(([, series]) => String(series.term.at(nowMs + s * 1000) ?? UNKNOWN)),
        ]),
      };
    },
  };

  // Each of these changes far less often than the cluster's snapshot, which would render the screen on every frame.
  const term = computed(() => lab.cluster?.term ?? 0);
  const nodeCount = computed(() => lab.cluster?.nodes.length ?? null);
  return computed(() => ({
    ...data,
    period: null,
    about: 'The term of each node over the last minute, every five seconds.',
    label: `Term of each node over the last minute; the highest is ${term.value}.`,
    explanation: (nodeCount.value ?? 0) > MOST_APART ? 'one line if equal' : 'per node',
    empty: nodeCount.value === null ? 'Terms appear once a cluster is running.' : null,
    names: [],
  }));
}
