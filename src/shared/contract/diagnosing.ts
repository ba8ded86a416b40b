import { z } from 'zod';
import { MAX_NODES } from '../basics/ids';
import { FILE_LIMITS, MAX_LOG_FILES } from '../basics/limits';

/** How a window hands its files to the lab: the lab asks for one chunk at a time, so neither holds a whole file. */

export const CHUNK_BYTES = 1 << 20;

export const diagnosisRequestSchema = z.strictObject({
  /** Their names. */
  files: z.array(z.string().min(1).max(4096)).min(1).max(MAX_LOG_FILES),
  /** As in `DiagnoseSettings`. */
  present: z.string().max(FILE_LIMITS.configuration.bytes).optional(),
  nodes: z.int().min(1).max(MAX_NODES).optional(),
});
export type DiagnosisRequest = z.infer<typeof diagnosisRequestSchema>;

/** The lab waits for the `CHUNK_BYTES` from `offset` on. `file` is a place in the request's files, from 0. */
export interface ChunkRequest {
  readonly type: 'read';
  /** The answer repeats it. */
  readonly id: string;
  readonly file: number;
  readonly offset: number;
}

export const chunkSchema = z.strictObject({
  id: z.string().max(100),
  /** A chunk that is shorter than `CHUNK_BYTES` is the last of its file. */
  base64: z.string().max(4 * Math.ceil(CHUNK_BYTES / 3)),
});
export type Chunk = z.infer<typeof chunkSchema>;

export type ReadingStep<Result> = ChunkRequest | { readonly type: 'done'; readonly result: Result };
