import { z } from 'zod';
import { inSeries } from '../basics/format';

export const INPUT_NAMES = ['latency', 'loss', 'persist', 'writeRate', 'stalls', 'stallRate'] as const;
export type InputName = (typeof INPUT_NAMES)[number];

/** `measured`: read from samples or a histogram. `entered`: a number or formula from the user. */
export const SOURCES = ['measured', 'entered', 'assumed'] as const;
export type Source = (typeof SOURCES)[number];

export const MAX_ELECTIONS_PER_DAY = 1_000_000;

/** Unplanned elections that the user counted with the current settings. */
const observationSchema = z.strictObject({
  perDay: z.number().min(0).max(MAX_ELECTIONS_PER_DAY),
  /** Absent: long enough for the rate to be taken as it is. */
  forMs: z.number().positive().optional(),
});
export type Observation = z.infer<typeof observationSchema>;

/** Where the advisor's inputs come from. */
export const evidenceSchema = z.strictObject({
  /** An input that is not listed is assumed. */
  sources: z.partialRecord(z.enum(INPUT_NAMES), z.enum(SOURCES)),
  /** How many log syncs were measured. */
  syncs: z.number().positive().optional(),
  /** Most of the measured stalls were slow disk syncs. */
  stallsAreSyncs: z.literal(true).optional(),
  observed: observationSchema.optional(),
});
export type Evidence = z.infer<typeof evidenceSchema>;

export function sourceOf(evidence: Evidence | undefined, input: InputName): Source {
  return evidence?.sources[input] ?? 'assumed';
}

/** The inputs of downtime and split votes. */
export const FAILOVER_INPUTS: readonly InputName[] = ['latency', 'loss', 'persist'];
/** The inputs of spurious elections where a slow disk does not stall the leader. */
export const STABILITY_INPUTS: readonly InputName[] = ['latency', 'loss', 'stalls', 'stallRate'];

const LABELS: Readonly<Record<InputName, string>> = {
  latency: 'latency',
  loss: 'loss',
  persist: 'disk',
  writeRate: 'write rate',
  stalls: 'stall length',
  stallRate: 'stall rate',
};

/** "measured disk; assumed latency and loss" */
export function basisOf(evidence: Evidence | undefined, inputs: readonly InputName[]): string {
  return SOURCES.flatMap((source) => {
    const labels = inputs
      .filter((input) => sourceOf(evidence, input) === source)
      .map((input) => LABELS[input]);
    if (labels.length === inputs.length) return [`all inputs ${source}`];
    return labels.length === 0 ? [] : [`${source} ${inSeries(labels)}`];
  }).join('; ');
}
