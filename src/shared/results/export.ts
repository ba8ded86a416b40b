import { z } from 'zod';
import { runIdSchema } from './runs/run';

/** The two forms of a trials CSV: `trials` has all columns, `compact` only those that a plot needs. */
export const trialsCsvSchema = z.enum(['trials', 'compact']);
export type TrialsCsv = z.infer<typeof trialsCsvSchema>;

export const poolExportKindSchema = z.enum([...trialsCsvSchema.options, 'summary']);
export type PoolExportKind = z.infer<typeof poolExportKindSchema>;

/** Export kinds for a single run. `json` has everything in one file, and `report` is an HTML page. */
export const exportKindSchema = z.enum([
  ...poolExportKindSchema.options,
  'terms',
  'experiment',
  'json',
  'report',
]);
export type ExportKind = z.infer<typeof exportKindSchema>;

export const exportRequestSchema = z.strictObject({
  runId: runIdSchema,
  kind: exportKindSchema,
});
export type ExportRequest = z.infer<typeof exportRequestSchema>;

/** URL path prefix of pending downloads. The next path segment identifies the file. */
export const OFFER_PATH = '/files/';

/**
 * A pending download, served on the window's own origin. The file is fetched separately from the RPC response because a
 * long run's trials can be hundreds of megabytes, too much to hold as one string.
 */
export interface FileOffer {
  readonly fileName: string;
  readonly mimeType: string;
  /** The download's URL path, starting with OFFER_PATH. Valid for one fetch, unless newer offers evict it first. */
  readonly path: string;
  /** Number of data rows, excluding the header. Null if the file is not a table. */
  readonly rows: number | null;
}

/** The result of saving a file from the desktop app's window. */
export const savedFileSchema = z.discriminatedUnion('state', [
  z.object({ fileName: z.string(), state: z.literal('completed'), path: z.string() }),
  z.object({ fileName: z.string(), state: z.literal('cancelled') }),
  z.object({ fileName: z.string(), state: z.literal('failed'), problem: z.string() }),
]);
export type SavedFile = z.infer<typeof savedFileSchema>;
