import { z } from 'zod';
import { MAX_NODES } from '../basics/ids';
import { FILE_LIMITS, MAX_LOG_FILES } from '../basics/limits';

/** Size of the chunks in which the lab requests a window's files, one at a time, so that neither holds a whole file. */

export const CHUNK_BYTES = 1 << 20;

export const diagnosisRequestSchema = z.strictObject({
  files: z.array(z.string().min(1).max(4096)).min(1).max(MAX_LOG_FILES),
  /** The current configuration text and the number of voters, which override the logs. See `DiagnoseSettings`. */
  present: z.string().max(FILE_LIMITS.configuration.bytes).optional(),
  nodes: z.int().min(1).max(MAX_NODES).optional(),
});
export type DiagnosisRequest = z.infer<typeof diagnosisRequestSchema>;

/** The lab's request for `CHUNK_BYTES` bytes from `offset`. `file` is a zero-based index into the diagnosis's files. */
export interface ChunkRequest {
  readonly type: 'read';
  /** Request id, which the reply must repeat. */
  readonly id: string;
  readonly file: number;
  readonly offset: number;
}

export const chunkSchema = z.strictObject({
  id: z.string().max(100),
  /** The chunk's bytes. A chunk shorter than `CHUNK_BYTES` is the last of its file. */
  base64: z.string().max(4 * Math.ceil(CHUNK_BYTES / 3)),
});
export type Chunk = z.infer<typeof chunkSchema>;

export type ReadingStep<Result> = ChunkRequest | { readonly type: 'done'; readonly result: Result };
