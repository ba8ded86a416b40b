import * as z from 'zod/mini';
import { LabError } from '../basics/errors';
import { durationMs, plainNumber, rangeMs, shareIn } from '../basics/quantity';
import { bucketsOfSamples, histogramCount, histogramQuantile, type Bucket } from './histogram';

export const LONGEST_DELAY_MS = 60_000;
export const MOST_SAMPLES = 2000;
/** Significant digits kept of a spike probability, so that it survives a round trip through a percentage. */
const SHARE_DIGITS = 9;
/** Maximum number of samples listed in a label. Larger sets are summarized by their count and median. */
const READABLE_SAMPLES = 8;
const READABLE_BUCKETS = 3;

const ms = z.number().check(z.minimum(0), z.maximum(LONGEST_DELAY_MS));

const plainKinds = [
  z.strictObject({ kind: z.literal('fixed'), ms }),
  z
    .strictObject({ kind: z.literal('uniform'), minMs: ms, maxMs: ms })
    .check(
      z.refine((d) => d.minMs <= d.maxMs, { error: 'the lower bound must come first, e.g. uniform:30:40' }),
    ),
  z.strictObject({ kind: z.literal('normal'), meanMs: ms, sdMs: ms }),
  z.strictObject({
    kind: z.literal('lognormal'),
    medianMs: ms,
    sigma: z.number().check(z.minimum(0), z.maximum(10)),
  }),
  z.strictObject({ kind: z.literal('exponential'), meanMs: ms }),
  z.strictObject({
    kind: z.literal('empirical'),
    samplesMs: z.array(ms).check(
      z.minLength(1),
      z.maxLength(MOST_SAMPLES),
      z.overwrite((samples) => samples.toSorted((a, b) => a - b)),
    ),
  }),
  z.strictObject({
    kind: z.literal('histogram'),
    buckets: z
      .array(
        z.strictObject({
          fromMs: ms,
          toMs: ms,
          count: z.number().check(z.gt(0), z.maximum(Number.MAX_SAFE_INTEGER)),
        }),
      )
      .check(
        z.minLength(1),
        z.maxLength(MOST_SAMPLES),
        z.refine(
          (buckets) =>
            buckets.every(({ fromMs, toMs }, i) => fromMs <= toMs && fromMs >= (buckets[i - 1]?.toMs ?? 0)),
          { error: 'buckets must ascend and must not overlap' },
        ),
      ),
  }),
] as const;

const plainDelaySchema = z.discriminatedUnion('kind', plainKinds);

/** A delay distribution in ms, sampled independently for each datagram or write. Negative samples count as 0. */
export const distributionSchema = z.discriminatedUnion('kind', [
  ...plainKinds,
  z.strictObject({
    kind: z.literal('spikes'),
    usual: plainDelaySchema,
    share: z.number().check(
      z.gt(0),
      z.lt(1),
      z.overwrite((share) => Number(share.toPrecision(SHARE_DIGITS))),
    ),
    spike: plainDelaySchema,
  }),
]);

/**
 * A delay distribution in ms.
 * - `lognormal`: `sigma` is the standard deviation of the logarithm, so `lognormal:5:0.5` has p84 ≈ 8.2 ms.
 * - `empirical`: picks uniformly from the samples, which are sorted in ascending order.
 * - `histogram`: picks a bucket in proportion to its count, then a uniform value within it.
 * - `spikes`: samples `spike` with probability `share`, and `usual` otherwise.
 */
export type Distribution = z.infer<typeof distributionSchema>;

export const NO_DELAY: Distribution = { kind: 'fixed', ms: 0 };

export function isNone(d: Distribution): boolean {
  return d.kind === 'fixed' && d.ms === 0;
}

/** Returns the number of measurements in an empirical or histogram distribution, or null for any other kind. */
export function sampleCount(d: Distribution): number | null {
  if (d.kind === 'histogram') return histogramCount(d.buckets);
  return d.kind === 'empirical' ? d.samplesMs.length : null;
}

/** Builds an empirical distribution, or a histogram for more than 2000 values. Caps values at `LONGEST_DELAY_MS`. */
export function delayOfSamples(valuesMs: readonly number[]): Distribution {
  const samplesMs = valuesMs.map((value) => Math.min(LONGEST_DELAY_MS, value)).sort((a, b) => a - b);
  return samplesMs.length > MOST_SAMPLES
    ? { kind: 'histogram', buckets: bucketsOfSamples(samplesMs) }
    : { kind: 'empirical', samplesMs };
}

export const DISTRIBUTION_HELP =
  'a delay is a number of milliseconds (0 to 60000), or uniform:MIN:MAX, normal:MEAN:SD, lognormal:MEDIAN:SIGMA, ' +
  'exponential:MEAN, empirical:MS/MS/… or histogram:FROM-TO:COUNT/…; with spikes in 1% of cases: 15+1%:exponential:200';

/**
 * Parses the text form of a delay: `15`, `15ms`, `0.015s`, `uniform:30:40`, `normal:5:1`, `lognormal:5:0.5`,
 * `exponential:5`, `empirical:0.2/0.3/1.7`, `histogram:0-2:990/2-4:9/2500:1`, or with spikes `15+1%:uniform:100:200`.
 * @throws LabError `bad-argument` with the allowed syntax
 */
export function parseDistribution(text: string): Distribution {
  const spiked = /^(?<usual>.+)\+(?<percent>[^+%]+)%:(?<spike>.+)$/s.exec(text.trim())?.groups;
  const candidate =
    spiked === undefined
      ? plainCandidate(text.trim())
      : {
          kind: 'spikes',
          usual: plainCandidate(spiked['usual'] ?? ''),
          share: shareIn(`${spiked['percent'] ?? ''}%`),
          spike: plainCandidate(spiked['spike'] ?? ''),
        };
  const parsed = distributionSchema.safeParse(candidate);
  if (!parsed.success)
    throw new LabError('bad-argument', `"${shortened(text)}" is not a delay: ${DISTRIBUTION_HELP}.`);
  return parsed.data;
}

/** The parameters of each distribution, in the order they appear in text such as `uniform:30:40`. */
const SHORT_FIELDS = {
  uniform: ['minMs', 'maxMs'],
  normal: ['meanMs', 'sdMs'],
  lognormal: ['medianMs', 'sigma'],
  exponential: ['meanMs'],
} as const;

/** Parses the text form of a delay without spikes into an object that is not yet validated. */
function plainCandidate(text: string): unknown {
  const [word = '', ...rest] = text.split(':');
  if (rest.length === 0) return { kind: 'fixed', ms: durationMs(word) };
  if (word === 'empirical') {
    const samplesMs = rest
      .join(':')
      .split('/', MOST_SAMPLES + 1)
      .map((sample) => durationMs(sample));
    return { kind: word, samplesMs };
  }
  if (word === 'histogram')
    return {
      kind: word,
      buckets: rest
        .join(':')
        .split('/', MOST_SAMPLES + 1)
        .map(bucketCandidate),
    };
  const fields = Object.entries(SHORT_FIELDS).find(([kind]) => kind === word)?.[1];
  if (fields?.length !== rest.length) return undefined;
  const read = fields.map((field, i) => [
    field,
    (field === 'sigma' ? plainNumber : durationMs)(rest[i] ?? ''),
  ]);
  return { kind: word, ...Object.fromEntries(read) };
}

function bucketCandidate(text: string): unknown {
  const [range = '', ...count] = text.split(':');
  const [fromMs, toMs] = rangeMs(range) ?? [durationMs(range), durationMs(range)];
  return { fromMs, toMs, count: plainNumber(count.join(':')) };
}

function formatBucket({ fromMs, toMs, count }: Bucket): string {
  return fromMs === toMs ? `${toMs}:${count}` : `${fromMs}-${toMs}:${count}`;
}

function shortened(text: string): string {
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

/** Formats a delay in its text form, such that `parseDistribution(formatDistribution(d))` equals `d`. */
export function formatDistribution(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return String(d.ms);
    case 'uniform':
      return `uniform:${d.minMs}:${d.maxMs}`;
    case 'normal':
      return `normal:${d.meanMs}:${d.sdMs}`;
    case 'lognormal':
      return `lognormal:${d.medianMs}:${d.sigma}`;
    case 'exponential':
      return `exponential:${d.meanMs}`;
    case 'empirical':
      return `empirical:${d.samplesMs.join('/')}`;
    case 'histogram':
      return `histogram:${d.buckets.map(formatBucket).join('/')}`;
    case 'spikes':
      return `${formatDistribution(d.usual)}+${percentOf(d.share)}%:${formatDistribution(d.spike)}`;
  }
}

/** Formats a delay in its text form, but abbreviates long sample lists and histograms to their count and median. */
export function distributionLabel(d: Distribution): string {
  if (d.kind === 'spikes') {
    return `${distributionLabel(d.usual)}+${percentOf(d.share)}%:${distributionLabel(d.spike)}`;
  }
  if (d.kind === 'histogram' && d.buckets.length > READABLE_BUCKETS) {
    const medianMs = Number(histogramQuantile(0.5, d.buckets).toPrecision(3));
    return `histogram(n=${histogramCount(d.buckets)} median=${medianMs})`;
  }
  if (d.kind !== 'empirical' || d.samplesMs.length <= READABLE_SAMPLES) return formatDistribution(d);
  return `empirical(n=${d.samplesMs.length} median=${d.samplesMs[Math.ceil(d.samplesMs.length / 2) - 1]})`;
}

/** Applies `distributionLabel` to each delay in a setting's canonical text, such as a value of a sweep's axis. */
export function withDelayLabels(text: string): string {
  return text.replaceAll(/(?<![^=:])(?:empirical|histogram):[\d./:e-]+(?![^+@])/g, (list) => {
    const { data } = distributionSchema.safeParse(plainCandidate(list));
    return data === undefined ? list : distributionLabel(data);
  });
}

function percentOf(share: number): number {
  return Number((share * 100).toPrecision(SHARE_DIGITS));
}
