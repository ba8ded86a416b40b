import { plural } from '../basics/format';
import { MAX_METRIC_SERIES, tooMany } from '../basics/limits';
import { histogramCount } from './histogram';
import { durationHistogram, type DurationHistogram, type Metrics, type MetricSample } from './prometheus';
import { partsToUse, partsWanted, type Part, type UsedParts } from './slowestPart';

/** This file tells apart the members and peers in a histogram, by their labels or by the order of their pages. */

export interface Series extends Part, Pick<DurationHistogram, 'overflow'> {
  /** Returns the metrics of the process that the series belongs to, as far as they can be told from the others. */
  readonly ownMetrics: () => Metrics;
}

export interface UsedSeries extends UsedParts<Series> {
  /** The number of series in the histogram. */
  readonly total: number;
}

type Labels = MetricSample['labels'];

const MOST_LABEL_LENGTH = 80;

const keyOf = (labels: Labels): string => JSON.stringify(Object.entries(labels).sort());
const withoutBound = (labels: Labels): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([label]) => label !== 'le'));

/** Splits a metric's samples by page. A sample whose labels were seen before is on a later page. */
function byPage(samples: readonly MetricSample[]): MetricSample[][] {
  const seen = new Map<string, number>();
  const pages = Map.groupBy(samples, ({ labels }) => {
    const key = keyOf(labels);
    const page = seen.get(key) ?? 0;
    seen.set(key, page + 1);
    return page;
  });
  return [...pages.values()];
}

/**
 * Returns the series of a histogram that count, or null if it has no values.
 *
 * @param wanted the number of a series
 * @throws LabError `bad-file` if the histogram is malformed, or has no such series
 */
export function seriesToUse(
  metrics: Metrics,
  name: string,
  wanted?: string,
  selectorOf?: (number: string) => string,
): UsedSeries | null {
  // The sum over all series shows whether one of them lacks lines.
  if (durationHistogram(metrics, name) === null) return null;
  const pages = byPage(metrics.get(`${name}_bucket`) ?? []);
  const found = pages.flatMap((samples, page) =>
    Array.from(
      Map.groupBy(samples, ({ labels }) => keyOf(withoutBound(labels))),
      ([key, own]) => {
        const [first] = own;
        return { key, page, own, host: first?.host, labels: withoutBound(first?.labels ?? {}) };
      },
    ),
  );
  if (found.length > MAX_METRIC_SERIES) throw tooMany('The histogram', MAX_METRIC_SERIES, 'series');
  const telling = Object.keys(found[0]?.labels ?? {}).filter(
    (label) => new Set(found.map(({ labels }) => labels[label])).size > 1,
  );
  const hasHosts = new Set(found.map(({ host }) => host)).size > 1;
  const totals = ['sum', 'count'].map(
    (suffix) =>
      [
        `${name}_${suffix}`,
        Map.groupBy(metrics.get(`${name}_${suffix}`) ?? [], ({ labels }) => keyOf(labels)),
      ] as const,
  );
  const series = found.flatMap(({ key, page, own, host, labels }, at): Series[] => {
    const ofSeries = totals.map(
      ([metric, byKey]) => [metric, byKey.get(key)?.slice(page, page + 1) ?? []] as const,
    );
    const histogram = durationHistogram(new Map([[`${name}_bucket`, own], ...ofSeries]), name);
    if (histogram === null) return [];
    const names = [hasHosts ? host : undefined, ...telling.map((label) => labels[label])].filter(Boolean);
    const named = names.length > 0 ? ` (${names.join(', ').slice(0, MOST_LABEL_LENGTH)})` : '';
    return [
      {
        ...histogram,
        number: at + 1,
        label: `series ${at + 1}${named}`,
        count: histogramCount(histogram.buckets),
        ownMetrics: () => metricsOf(metrics, labels, page, pages.length),
      },
    ];
  });
  return { ...partsToUse(partsWanted(series, wanted), 'series', selectorOf), total: series.length };
}

/** Keeps the samples of one page whose labels do not contradict the given ones. Drops a metric that some pages lack. */
function metricsOf(metrics: Metrics, labels: Labels, page: number, pages: number): Metrics {
  const fits = (sample: MetricSample): boolean =>
    Object.entries(labels).every(([label, value]) => (sample.labels[label] ?? value) === value);
  return new Map(
    Array.from(metrics, ([name, samples]) => {
      const paged = byPage(samples.filter(fits));
      return [name, paged.length === pages ? (paged[page] ?? []) : []];
    }),
  );
}

/** Returns a note on the value assumed for samples in the +Inf bucket, or [] if that bucket is empty. */
export function overflowNotes({ used }: UsedSeries): string[] {
  const overflows = used.flatMap(({ overflow }) => overflow ?? []);
  const [first] = overflows;
  if (first === undefined) return [];
  const count = overflows.reduce((sum, overflow) => sum + overflow.count, 0);
  const assumedMs = Math.max(...overflows.map((overflow) => overflow.assumedMs));
  return [
    `${plural(count, 'value')} exceeded the last bound of ${first.boundMs} ms by an unknown amount (assumed: ${assumedMs} ms)`,
  ];
}
