import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { issuesInWords } from '../../shared/basics/issues';
import { trialRecordSchema } from '../../shared/results/trialColumns';
import { MAX_TRIALS } from '../../shared/experiment/fields';
import { sweepSchema } from '../../shared/sweep/sweep';
import { unpackForeignTrials, type PackedTrials } from '../../lab/trial/packedTrials';
import type { FinishedTrial } from '../../lab/trial/finishedTrial';

/** This file defines the schemas and encoding of the messages sent through the queue. */

/** A worker machine's name, which also appears in trials.csv. */
export const machineNameSchema = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, 'up to 63 letters, digits, dots, dashes and underscores');

export function machineNameFrom(hostname: string): string {
  const name = hostname.replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '');
  return name === '' ? 'machine' : name.slice(0, 63);
}

const editionShape = { version: z.string().max(60), fingerprint: z.string().max(60) };

/** The announcement of a distributed sweep in Redis. It exists for as long as the sweep needs trials. */
export const sharedSweepSchema = z.object({
  ...editionShape,
  /** Name of the coordinating machine, which stores the sweep's folder. */
  host: machineNameSchema,
  sweep: sweepSchema,
});
export type SharedSweep = z.infer<typeof sharedSweepSchema>;

/** The fields of a sweep announcement needed to detect an incompatible build, even if the rest cannot be parsed. */
export const sharedSweepHeadSchema = z.object({ ...editionShape, host: machineNameSchema });

const trialNumber = z.int().min(0).max(MAX_TRIALS);
/** A range of trials in one cell: `from` inclusive, `to` exclusive. */
const partSchema = z.object({ cell: z.int().min(0), from: trialNumber, to: trialNumber });
export type Part = z.infer<typeof partSchema>;

/** The id of one execution of a sweep. Resuming the sweep creates a new id. */
export const runSchema = z.string().regex(/^[A-Za-z0-9._-]{1,120}$/);

/** The payload of a queued job: the sweep execution's id and the trial ranges to run. */
export const jobSchema = z.object({ run: runSchema, parts: z.array(partSchema).min(1).max(10_000) });

/** The status that a worker publishes periodically. It expires unless it is renewed. */
export const workerSchema = z.object({
  ...editionShape,
  name: machineNameSchema,
  /** Number of simulation jobs that the worker accepts concurrently. */
  simulations: z.int().min(1).max(4096),
  /** The cells that the worker is running now, truncated to 64. */
  work: z.array(z.object({ run: runSchema, cell: z.int().min(0) })).max(64),
});
export type WorkerState = z.infer<typeof workerSchema>;

const answerShape = { job: z.string().max(200), machine: machineNameSchema, cell: z.int().min(0) };

const headSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('trials'),
    ...answerShape,
    /** Number of the first trial in this response. */
    from: trialNumber,
    /** Time taken to simulate all trials in this response, ms. Null for trials on real nodes. */
    tookMs: z.number().min(0).nullable(),
    /** The reason the cell can run no further trials, or null if it can continue. */
    problem: z.string().max(2000).nullable(),
    /** Number of floats in the binary payload that hold trial columns. The remaining floats hold term records. */
    columns: z.int().min(0),
    /** The first trial's full record, or null if the response has no trials. */
    first: trialRecordSchema.nullable(),
    texts: z.array(z.array(z.string().max(100_000).nullable())),
  }),
  z.object({ kind: z.literal('problem'), ...answerShape, problem: z.string().max(2000) }),
]);
type Head = z.infer<typeof headSchema>;
type Problem = Extract<Head, { readonly kind: 'problem' }>;

export interface TrialsAnswer extends Omit<
  Extract<Head, { readonly kind: 'trials' }>,
  'columns' | 'first' | 'texts'
> {
  readonly finished: readonly FinishedTrial[];
}

export type Answer = TrialsAnswer | Problem;

const LENGTH_BYTES = 4;
const NUMBER_BYTES = Float64Array.BYTES_PER_ELEMENT;
/** Maximum size of a worker response, bytes. Enough for about 100,000 trials. */
const MOST_BYTES = 64 * 2 ** 20;

/** Encodes trials as a worker response: header length, JSON header, then the columns and terms as float64s. */
export function writeTrials(
  answer: Omit<TrialsAnswer, 'kind' | 'finished'>,
  { first, texts, columns, terms }: PackedTrials,
): Buffer {
  const head = { kind: 'trials', ...answer, columns: columns.length, first, texts };
  return framed(head, [columns, terms]);
}

export function writeProblem(problem: Omit<Problem, 'kind'>): Buffer {
  return framed({ kind: 'problem', ...problem }, []);
}

function framed(head: object, numbers: readonly Float64Array[]): Buffer {
  const json = Buffer.from(JSON.stringify(head));
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32LE(json.length);
  const parts = numbers.map(({ buffer, byteOffset, byteLength }) =>
    Buffer.from(buffer, byteOffset, byteLength),
  );
  return Buffer.concat([length, json, ...parts]);
}

/** Decodes a worker response. @throws LabError `bad-file` if the bytes are not a valid response */
export function readAnswer(bytes: Buffer): Answer {
  if (bytes.length > MOST_BYTES) throw notOne('it is too long');
  const headEnd = bytes.length < LENGTH_BYTES ? Infinity : LENGTH_BYTES + bytes.readUInt32LE();
  if (headEnd > bytes.length) throw notOne('it is truncated');
  const parsed = headSchema.safeParse(jsonIn(bytes.toString('utf8', LENGTH_BYTES, headEnd)));
  if (!parsed.success) throw notOne(issuesInWords(parsed.error));
  const head = parsed.data;
  if (head.kind === 'problem') return head;
  const { first, texts, columns, ...answer } = head;
  const numbers = numbersIn(bytes.subarray(headEnd));
  const packed = { first, texts, columns: numbers.subarray(0, columns), terms: numbers.subarray(columns) };
  return { ...answer, finished: unpackForeignTrials(packed) };
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw notOne('it is not JSON');
  }
}

function numbersIn(bytes: Buffer): Float64Array {
  if (bytes.length % NUMBER_BYTES !== 0) throw notOne('it is truncated');
  // Copy the bytes, because a Float64Array must start at an 8-byte-aligned offset.
  return new Float64Array(Uint8Array.from(bytes).buffer);
}

function notOne(reason: string): LabError {
  return new LabError('bad-file', `The queue contains an invalid worker response: ${reason}.`);
}
