import { createReadStream } from 'node:fs';
import { appendFile, readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { SerialQueue } from '../../shared/basics/serialQueue';
import { makeSubfolder } from '../basics/subfolder';
import { wholeLines } from './csvLines';
import { parseLimitedJson } from '../../shared/basics/json';
import { storedSize } from '../basics/inputFile';
import { messageKindSchema } from '../../shared/cluster/control/toLab';
import { LabError } from '../../shared/basics/errors';
import { trialRecordSchema } from '../../shared/results/trialColumns';
import { factSchema } from '../../shared/cluster/facts';
import { nodeIdSchema } from '../../shared/basics/ids';
import type { TrialTrace } from '../../shared/results/trace';
import { isCellId, runFolderOf } from './folder';
import { cannotWrite, isSystemError } from './fileCalls';
import type { HeldFiles } from './heldFiles';
import { writeWhole } from './wholeFile';

/** File that holds the traces of a run on real nodes, one JSON line per trial. */
export const TRACES_FILE = 'traces.jsonl';
/** Size limit for one run's traces. A trial has a few hundred messages of about 200 bytes each. */
const MOST_BYTES = 64 * 2 ** 20;
const LINE_START = /^\{"trial":(\d+),/;

const ms = z.number();
const traceSchema = z.object({
  runId: z.string(),
  record: trialRecordSchema,
  nodes: z.int(),
  fromMs: ms,
  toMs: ms,
  startsWith: z.object({ leader: nodeIdSchema, term: z.int() }).nullable(),
  facts: z.array(z.object({ atMs: ms, node: nodeIdSchema, fact: factSchema })),
  messages: z.array(
    z.object({
      kind: messageKindSchema,
      from: nodeIdSchema,
      to: nodeIdSchema,
      term: z.int(),
      sentMs: ms,
      arrivedMs: ms.nullable(),
    }),
  ),
  traceEvery: z.int().min(1),
  disturbances: z.array(
    z.object({
      atMs: ms,
      node: z.nullable(nodeIdSchema),
      text: z.string(),
      effect: z.enum(['down', 'up', 'paused', 'resumed', 'cutOff', 'rejoined', 'other']),
    }),
  ),
}) satisfies z.ZodType<TrialTrace>;

/** Appends traces to a file in the run's folder, up to a size limit. The file is closed between writes. */
export class TraceRecorder {
  readonly #folder: string;
  readonly #held: HeldFiles;
  readonly #mostBytes: number;
  #bytes: number;
  readonly #writes = new SerialQueue({ stopsOnError: true });

  private constructor(folder: string, held: HeldFiles, bytes: number, mostBytes: number) {
    this.#held = held;
    this.#folder = folder;
    this.#bytes = bytes;
    this.#mostBytes = mostBytes;
  }

  /**
   * Creates a recorder that appends to any existing traces.
   *
   * @param folder the run's folder. A cell's folder is created on the first write.
   * @throws LabError `io` if the folder cannot be read
   */
  static async open(folder: string, held: HeldFiles, mostBytes = MOST_BYTES): Promise<TraceRecorder> {
    try {
      return new TraceRecorder(folder, held, await sizeOf(join(folder, TRACES_FILE)), mostBytes);
    } catch (error) {
      throw cannotWrite(folder, error);
    }
  }

  get hasRoom(): boolean {
    return this.#bytes < this.#mostBytes;
  }

  /** Appends a trace unless the size limit is reached. Resolves once it is written. @throws LabError `io` */
  append(trace: TrialTrace): Promise<void> {
    if (!this.hasRoom) return this.#writes.drained();
    const line = `${JSON.stringify({ trial: trace.record.trial, ...trace })}\n`;
    this.#bytes += line.length;
    return this.#writes.run(async () => {
      try {
        if (isCellId(basename(this.#folder))) await makeSubfolder(this.#folder, 1);
        const path = join(this.#folder, TRACES_FILE);
        await this.#held.store(path, () => appendFile(path, line));
      } catch (error) {
        throw cannotWrite(this.#folder, error);
      }
    });
  }

  /** Waits for all pending writes. @throws LabError `io` */
  async close(): Promise<void> {
    await this.#writes.drained();
  }
}

/** Returns a file's size in bytes, or 0 if it does not exist. */
async function sizeOf(path: string): Promise<number> {
  return stat(path).then(
    ({ size }) => size,
    (error: unknown) => {
      if (isSystemError(error, 'ENOENT')) return 0;
      throw error;
    },
  );
}

/**
 * Keeps only the traces of trials numbered below `trials`, because later trials will be rerun. Also drops a partly
 * written last line.
 *
 * @throws LabError `io`
 */
export async function cutTraces(folder: string, trials: number): Promise<void> {
  const path = join(folder, TRACES_FILE);
  const bytes = await storedSize(path)
    .then(() => readFile(path))
    .catch((error: unknown) => {
      if (isSystemError(error, 'ENOENT')) return null;
      throw cannotWrite(path, error);
    });
  if (bytes === null) return;
  const kept: Uint8Array[] = [];
  for (let from = 0, end = bytes.indexOf('\n'); end !== -1; from = end + 1, end = bytes.indexOf('\n', from)) {
    const trial = LINE_START.exec(bytes.toString('utf8', from, from + 30))?.[1];
    if (trial !== undefined && Number(trial) < trials) kept.push(bytes.subarray(from, end + 1));
  }
  // An unchanged file is left alone, because another program may hold it.
  if (kept.reduce((sum, { length }) => sum + length, 0) < bytes.length) await writeWhole(path, kept);
}

/** @throws LabError `no-such-run` if the trial has no saved trace, `bad-file` if the file is damaged */
export async function loadTrace(runsFolder: string, runId: string, trial: number): Promise<TrialTrace> {
  const path = join(runFolderOf(runsFolder, runId), TRACES_FILE);
  const start = `{"trial":${trial},`;
  for await (const line of linesOf(path)) if (line.startsWith(start)) return parseTrace(line, path);
  throw new LabError(
    'no-such-run',
    `No timeline was saved for trial ${trial}. The window saves timelines for its own measurements, up to 64 MB per run and 256 MB per sweep: measure again there to see one.`,
  );
}

export async function listTraces(runsFolder: string, runId: string): Promise<number[]> {
  const trials: number[] = [];
  for await (const line of linesOf(join(runFolderOf(runsFolder, runId), TRACES_FILE))) {
    const trial = LINE_START.exec(line)?.[1];
    if (trial !== undefined) trials.push(Number(trial));
  }
  return trials;
}

async function* linesOf(path: string): AsyncGenerator<string> {
  try {
    await storedSize(path);
    const pieces = createReadStream(path, 'utf8') as AsyncIterable<string>;
    for await (const { lines } of wholeLines(pieces, MOST_BYTES)) yield* lines.split('\n');
  } catch (error) {
    if (!isSystemError(error, 'ENOENT')) throw error;
  }
}

function parseTrace(line: string, path: string): TrialTrace {
  try {
    return traceSchema.parse(parseLimitedJson(line, path, Infinity));
  } catch (error) {
    throw new LabError('bad-file', `${path} is damaged or from another version of Raft Lab.`, {
      cause: error,
    });
  }
}
