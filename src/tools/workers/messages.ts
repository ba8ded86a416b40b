import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { issuesInWords } from '../../shared/basics/issues';
import { trialRecordSchema } from '../../shared/results/trialColumns';
import { MAX_TRIALS } from '../../shared/experiment/experiment';
import { sweepSchema } from '../../shared/sweep/sweep';
import { unpackForeignTrials, type PackedTrials } from '../../lab/trial/packedTrials';
import type { FinishedTrial } from '../../lab/trial/finishedTrial';

/** What goes through the queue. Whatever comes out of it is parsed here. */

/** What a machine is called, also in trials.csv. */
export const machineNameSchema = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, 'up to 63 letters, digits, dots, dashes and underscores');

/** A host's name as a machine's: what does not suit it is a dash. */
export function machineNameFrom(hostname: string): string {
  const name = hostname.replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '');
  return name === '' ? 'machine' : name.slice(0, 63);
}

const editionShape = { version: z.string().max(60), fingerprint: z.string().max(60) };

/** A sweep that is shared out. It is there as long as its trials are wanted. */
export const sharedSweepSchema = z.object({
  ...editionShape,
  /** Of the machine that has its folder. */
  host: machineNameSchema,
  sweep: sweepSchema,
});
export type SharedSweep = z.infer<typeof sharedSweepSchema>;

/** The same of whatever edition, for who only needs to know that it is another. */
export const sharedSweepHeadSchema = z.object({ ...editionShape, host: machineNameSchema });

const trialNumber = z.int().min(0).max(MAX_TRIALS);
/** Trials of one cell: from the first up to, not including, the last. */
const partSchema = z.object({ cell: z.int().min(0), from: trialNumber, to: trialNumber });
export type Part = z.infer<typeof partSchema>;

/** The id of one start of a sweep. */
export const runSchema = z.string().regex(/^[A-Za-z0-9._-]{1,120}$/);

/** A job of the queue. */
export const jobSchema = z.object({ run: runSchema, parts: z.array(partSchema).min(1).max(10_000) });

/** What a worker tells of itself again and again. It is gone when it is not renewed. */
export const workerSchema = z.object({
  ...editionShape,
  name: machineNameSchema,
  /** So many simulations it takes at once. */
  simulations: z.int().min(1).max(4096),
  /** What it works on now; of many cells some. */
  work: z.array(z.object({ run: runSchema, cell: z.int().min(0) })).max(64),
});
export type WorkerState = z.infer<typeof workerSchema>;

const answerShape = { job: z.string().max(200), machine: machineNameSchema, cell: z.int().min(0) };

const headSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('trials'),
    ...answerShape,
    /** The first of these trials. */
    from: trialNumber,
    /** How long simulating all of them took; null for real ones. */
    tookMs: z.number().min(0).nullable(),
    /** Why there can be no trial after these; null: there can. */
    problem: z.string().max(2000).nullable(),
    /** How many numbers are in the columns; the others are the terms'. */
    columns: z.int().min(0),
    /** Null where there are none. */
    first: trialRecordSchema.nullable(),
    texts: z.array(z.array(z.string().max(100_000).nullable())),
  }),
  /** There can be no trials of this cell. */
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
/** Some 100,000 trials. */
const MOST_BYTES = 64 * 2 ** 20;

/** Bytes: the length of the head, the head as JSON, then the numbers of the columns and of the terms. */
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

/** @throws LabError `bad-file` when this is no answer of a worker */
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
  // A copy: numbers must begin at a multiple of their size.
  return new Float64Array(Uint8Array.from(bytes).buffer);
}

function notOne(reason: string): LabError {
  return new LabError('bad-file', `The queue contains an invalid worker response: ${reason}.`);
}
