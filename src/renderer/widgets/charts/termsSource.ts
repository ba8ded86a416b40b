import type { LinesFigure } from '../../../shared/figures/linesFigure';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import type { Colours } from '../ui/colours';
import type { Period } from './period';
import type { TimeLine } from './timePlot';

/** What the terms chart shows. */
export interface TermsSource {
  /** Null: the last minute of the live cluster. */
  readonly period: Period | null;
  /** What its table has. */
  readonly about: string;
  /** The picture in a sentence. */
  readonly label: string;
  readonly explanation: string;
  /** Words in place of a picture; null if there is one. */
  readonly empty: string | null;
  /** The names of the colours, by node; empty where the screen has them elsewhere. */
  readonly names: readonly string[];
  lines(endMs: number, colours: Colours): TimeLine[];
  /** @param seconds before the end of the axis, ≤ 0 */
  reading(seconds: number): string | null;
  figure(): Pick<LinesFigure, 'heading' | 'description' | 'x' | 'lines' | 'marks'>;
  points(): ChartPoints;
  table(): TableData;
}
