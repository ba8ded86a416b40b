import { count, duration } from '../basics/format';
import { THESIS_WAN_SETTINGS, THESIS_WAN_TOLERANCE, type ThesisWanComparison } from '../reference/reference';
import { thesisWanSource } from '../reference/experiments';
import type { Chart } from './plot';
import { rowsFigure } from './rowsFigure';
import { testedRows } from './testedRows';

export const FAILED = ['none failed', 'one failed', 'two failed'] as const;

/** Charts the thesis's mean WAN election times beside simulated ones. Entries of `ours` are null until simulated. */
export function thesisWanFigure(ours: readonly (ThesisWanComparison | null)[]): Chart {
  const rows = THESIS_WAN_SETTINGS.map(({ failed, publishedMeanMs }, i) => {
    const { mean = null, low = null, high = null } = ours[i]?.simulated ?? {};
    return { failed, publishedMeanMs, label: FAILED[i] ?? '', value: mean, low, high };
  });
  const published = rows.map(({ publishedMeanMs: x }, i) => ({
    x,
    y: -i,
    low: (1 - THESIS_WAN_TOLERANCE) * x,
    high: (1 + THESIS_WAN_TOLERANCE) * x,
  }));
  const drawn = rowsFigure(
    rows.map((row) => ({ ...row, look: { name: 'ours, with 95% CI', colour: 'accent' } })),
  );
  const name = `published ± ${THESIS_WAN_TOLERANCE * 100}%`;
  return {
    ...drawn,
    title: 'Mean time to elect a leader',
    about:
      'Five servers over a wide area: one way 30–40 ms, timeouts 300–600 ms (Ongaro’s thesis, chapter 9)',
    sources: () => ours.flatMap((own) => (own ? thesisWanSource(own) : [])),
    description: `Mean time to elect. ${rows.map((row) => `${row.label}: published ${duration(row.publishedMeanMs)}, ours ${duration(row.value)}`).join('; ')}.`,
    x: { label: 'mean time to elect, ms', min: 400, max: 680, tick: count, ticks: 7 },
    layers: [
      { kind: 'spans', name, points: published, colour: 'grey', width: 20, opacity: 0.2 },
      { kind: 'dots', name, points: published, shape: 'diamond', colour: 'ink', hollow: true, size: 6 },
      ...drawn.layers,
    ],
    data: () => ({
      columns: {
        failed_servers: count,
        source: String,
        mean_election_ms: duration,
        low_95_ms: duration,
        high_95_ms: duration,
      },
      ...testedRows(
        rows.flatMap(({ failed, publishedMeanMs, value, low, high }, i) => {
          const own = ours[i];
          return [
            { fields: [failed, 'published', publishedMeanMs, null, null], tested: undefined },
            ...(own ? [{ fields: [failed, 'ours', value, low, high], tested: thesisWanSource(own) }] : []),
          ];
        }),
      ),
    }),
  };
}
