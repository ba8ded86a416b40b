import { computed, type ComputedRef } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { seriesLook } from '../../../shared/figures/look';
import type { Chart } from '../../../shared/figures/plot';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import { minMaxBuckets } from './bucket';
import { MOST_APART, termGroups } from './termGroups';
import {
  LAST_MINUTE,
  marksOf,
  secondsAgo,
  timeData,
  timeFigure,
  valuesAt,
  type TimeLine,
} from './timeFigure';
import { TERM_AXIS, type TermsSource } from './wonTerms';

const BUCKETS = 120;
/** Total vertical offset over which overlapping lines are spread to keep them visible, px. */
const SPREAD_PX = 9;
const STEPS = { kind: 'line', stepped: true } as const;

/** Each node's term over the last minute. In a large cluster, nodes with the same term share a line. */
export function useLiveTerms(): ComputedRef<TermsSource> {
  const lab = useLabStore();
  const nowOnAxis = (): number => lab.buffers.clock.at(performance.now()) ?? 0;
  const lookOf = (node: number) => ({ name: nodeLetter(node), ...seriesLook(node - 1) });

  const ownLines = (nowMs: number): TimeLine[] =>
    [...lab.buffers.nodes].map(([node, { term }], i, { length }) => {
      const points = minMaxBuckets(term, nowMs - SHOWN_MS, nowMs, BUCKETS);
      const untilNow = points.slice(-1).map(({ y }) => ({ x: 0, y }));
      const asidePx = length < 2 ? 0 : (i / (length - 1) - 0.5) * SPREAD_PX;
      return { ...STEPS, ...lookOf(node), points: [...points, ...untilNow], asidePx };
    });
  const sharedLines = (nowMs: number): TimeLine[] =>
    termGroups(lab.buffers.nodes, nowMs - SHOWN_MS, nowMs).map(({ node, points }) => ({
      ...STEPS,
      ...(node === null ? { name: 'several nodes', colour: 'soft' } : lookOf(node)),
      points,
    }));

  function chart(): Chart {
    const nowMs = nowOnAxis();
    const lines = lab.buffers.nodes.size > MOST_APART ? sharedLines(nowMs) : ownLines(nowMs);
    return {
      ...timeFigure(LAST_MINUTE, TERM_AXIS, lines, marksOf(lab.following ? [] : lab.events, nowMs)),
      title: 'Terms',
      about: 'the last minute',
      description: 'The term of each node over the last minute.',
      isSampled: true,
      data: () => timeData('term', ownLines(nowMs)),
    };
  }

  const reading = (seconds: number): string =>
    `${secondsAgo(seconds)}  ${valuesAt(lab.buffers.nodes, 'term', nowOnAxis() + seconds * 1000)}`;

  // Separate computeds for the term and node count avoid re-rendering on every cluster snapshot.
  const term = computed(() => lab.cluster?.term ?? 0);
  const nodeCount = computed(() => lab.cluster?.nodes.length ?? null);
  const explanation = computed(() =>
    (nodeCount.value ?? 0) > MOST_APART ? 'one line if equal' : 'per node',
  );
  return computed(() => ({
    chart,
    reading,
    label: `Term of each node over the last minute; the highest is ${term.value}.`,
    explanation: lab.following ? 'measured cluster' : explanation.value,
    empty: nodeCount.value === null ? 'Terms appear once a cluster is running.' : '',
    hasKey: false,
  }));
}
