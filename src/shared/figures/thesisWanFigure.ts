import { count } from '../basics/format';
import { THESIS_WAN_SETTINGS, THESIS_WAN_TOLERANCE, type ThesisWanComparison } from '../reference/reference';
import { rowsFigure, type RowsFigure } from './rowsFigure';

/** How many servers have failed, in words. */
export const FAILED = ['none failed', 'one failed', 'two failed'] as const;

const HEADING = {
  title: 'Mean time to elect a leader',
  about: 'Five servers over a wide area: one way 30–40 ms, timeouts 300–600 ms (Ongaro’s thesis, chapter 9)',
};

/** The wide-area means as published, with what they may differ by, and ours on them; null where not simulated yet. */
export function thesisWanFigure(
  ours: readonly (ThesisWanComparison | null)[],
  given: Pick<RowsFigure, 'heading' | 'width'> = { heading: HEADING },
): string {
  return rowsFigure({
    ...given,
    description: 'Published means of the wide-area experiment compared with ours.',
    x: { label: 'mean time to elect, ms', min: 400, max: 680, tick: count, ticks: 7 },
    rows: THESIS_WAN_SETTINGS.map(({ publishedMeanMs }, i) => {
      const { mean = null, low = null, high = null } = ours[i]?.simulated ?? {};
      return {
        name: FAILED[i] ?? '',
        colour: 'accent',
        value: mean,
        low,
        high,
        reference: {
          value: publishedMeanMs,
          low: (1 - THESIS_WAN_TOLERANCE) * publishedMeanMs,
          high: (1 + THESIS_WAN_TOLERANCE) * publishedMeanMs,
        },
      };
    }),
    key: [
      { name: 'ours, with 95% CI', colour: 'accent', mark: 'dot' },
      { name: 'published', colour: 'ink', mark: 'diamond', hollow: true },
      { name: `published ± ${THESIS_WAN_TOLERANCE * 100}%`, colour: 'grey', mark: 'area' },
    ],
  });
}
