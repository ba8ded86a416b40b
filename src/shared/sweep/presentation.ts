import { z } from 'zod';
import { METRICS, metricOf, type Metric, type MetricId } from '../results/metrics';
import { arrange, arrangementSchema } from './arrangement';
import { headlinesOf, metricsOf } from './readings';
import type { Sweep } from './sweep';
import { DEFAULT_THRESHOLDS, thresholdsSchema } from './thresholds';

/** All that a user can choose about a sweep's chart. The sweep's answer and its report follow these choices. */
export const presentationSchema = arrangementSchema.extend({
  metric: z.enum(METRICS.map(({ id }) => id)),
  thresholds: thresholdsSchema,
});
export type Presentation = Readonly<z.infer<typeof presentationSchema>>;

/** Returns the presentation with which a sweep opens. */
export function present(sweep: Sweep, metric?: MetricId): Presentation {
  return { ...arrange(sweep.axes), metric: shownMetric(sweep, metric).id, thresholds: DEFAULT_THRESHOLDS };
}

/** Returns the wanted metric if the sweep has it, and otherwise the sweep's first headline metric. */
export function shownMetric(sweep: Sweep, wanted?: MetricId): Metric {
  const metrics = metricsOf(sweep);
  return metrics.find(({ id }) => id === wanted) ?? metricOf(headlinesOf(sweep)[0]?.id ?? 'mean', metrics);
}
