import { isRecord } from '../../shared/basics/isRecord';
import { issuesInWords } from '../../shared/basics/issues';
import { MAX_RESTORED_SAMPLES, tooMany } from '../../shared/basics/limits';
import { distributionSchema } from '../../shared/delays/distribution';
import type { Experiment } from '../../shared/experiment/experiment';
import { storedExperimentSchema } from '../../shared/migrations/experiment';
import { restoreSamples, thinBuckets, thinnedSamplesSchema, thinSamples } from './thinnedDelays';

/** This file writes and reads the `experiment` field of a trials CSV, which is one JSON value. */

/** The most characters that a cell holds in Excel. */
const CELL_LIMIT = 32_767;
/** The fewest evenly spaced samples, or buckets, that a thinned delay keeps. With fewer, it would lose its shape. */
const LEAST_SIZE = 16;
/** Typical characters per evenly spaced sample, including its share of the ranked ones. */
const SAMPLE_CHARACTERS = 14;
/** A further attempt aims at this share of the cell, so that few attempts are needed. */
const FILL = 0.95;

export interface ExperimentCopy {
  readonly experiment: Experiment;
  /** Set if the experiment's measured delays only approximate those with which its trials ran. */
  readonly thinned?: true | undefined;
}

/**
 * Serialises an experiment, with its measured delays thinned if it would not fit a cell. A field that thinning cannot
 * shorten enough stays longer than a cell. Omits a simulation's thread count, which must not change the output.
 *
 * @param name the name that the user gave the run, if any
 */
export function experimentField({ experiment, thinned }: ExperimentCopy, name?: string): string {
  const concurrency = experiment.engine === 'simulation' ? undefined : experiment.concurrency;
  const copy = { ...experiment, name, concurrency };
  const whole = asAsciiJson({ ...copy, thinned });
  if (whole.length <= CELL_LIMIT) return whole;
  const delays = whole.match(/"(?:samplesMs|buckets)":/g)?.length ?? 1;
  const field = thinnedToFit({ ...copy, thinned: true }, CELL_LIMIT / delays / SAMPLE_CHARACTERS);
  return field.length < whole.length ? field : whole;
}

function thinnedToFit(json: unknown, estimatedSize: number): string {
  const size = Math.max(LEAST_SIZE, Math.floor(estimatedSize));
  const field = asAsciiJson(withThinnedDelays(json, size));
  if (field.length <= CELL_LIMIT || size === LEAST_SIZE) return field;
  return thinnedToFit(json, (size * FILL * CELL_LIMIT) / field.length);
}

/**
 * Validates the parsed JSON of an `experiment` field, and restores its thinned delays.
 *
 * @throws LimitError if it would have too many samples
 */
export function experimentInField(json: unknown): ExperimentCopy | { readonly problem: string } {
  if (!isRecord(json) || json['thinned'] !== true) return validated(json);
  const unmarked = Object.fromEntries(Object.entries(json).filter(([key]) => key !== 'thinned'));
  return { ...validated(withRestoredDelays(unmarked)), thinned: true };
}

function validated(json: unknown): ExperimentCopy | { readonly problem: string } {
  const parsed = storedExperimentSchema.safeParse(json);
  return parsed.success ? { experiment: parsed.data } : { problem: issuesInWords(parsed.error) };
}

function withThinnedDelays(json: unknown, size: number): unknown {
  // A bucket takes about three times the room of a sample and its share of the ranked ones.
  const buckets = Math.max(LEAST_SIZE, Math.floor(size / 3));
  return mapMeasuredDelays(json, (written) => {
    const delay = distributionSchema.parse(written);
    if (delay.kind === 'empirical' && delay.samplesMs.length > 2 * size)
      return thinSamples(delay.samplesMs, size);
    if (delay.kind === 'histogram' && delay.buckets.length > buckets)
      return { ...delay, buckets: thinBuckets(delay.buckets, buckets) };
    return delay;
  });
}

/** Leaves an invalid delay as it is, for the experiment's schema to reject. */
function withRestoredDelays(json: unknown): unknown {
  let samples = 0;
  return mapMeasuredDelays(json, (written) => {
    const { data } = thinnedSamplesSchema.safeParse(written);
    if (data === undefined) return written;
    samples += data.thinnedFrom;
    if (samples > MAX_RESTORED_SAMPLES) throw tooMany('The experiment', MAX_RESTORED_SAMPLES, 'samples');
    return { kind: data.kind, samplesMs: restoreSamples(data) };
  });
}

function mapMeasuredDelays(json: unknown, change: (delay: unknown) => unknown): unknown {
  if (Array.isArray(json)) return json.map((item) => mapMeasuredDelays(item, change));
  if (!isRecord(json)) return json;
  if (json['kind'] === 'empirical' || json['kind'] === 'histogram') return change(json);
  return Object.fromEntries(
    Object.entries(json).map(([key, value]) => [key, mapMeasuredDelays(value, change)]),
  );
}

/** Returns JSON in ASCII, which survives any encoding that a spreadsheet saves in. */
export function asAsciiJson(value: unknown): string {
  return JSON.stringify(value).replaceAll(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
