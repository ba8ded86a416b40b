import { z } from 'zod';
import { runIdSchema } from './runs/run';

/** The two forms of a trials CSV: all columns, or those that a plot needs. */
export const trialsCsvSchema = z.enum(['trials', 'compact']);
export type TrialsCsv = z.infer<typeof trialsCsvSchema>;

/** The exports that several runs can share. */
export const poolExportKindSchema = z.enum([...trialsCsvSchema.options, 'summary']);
export type PoolExportKind = z.infer<typeof poolExportKindSchema>;

/** The exports of a run. `json` has everything in one file, and `report` is an HTML page. */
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

/** Where the host keeps files that wait to be fetched; one more part names the file. */
export const OFFER_PATH = '/files/';

/**
 * A file that waits at the host, on the window's own origin. It is fetched there, and does not travel in the answer
 * itself: the trials of a long run are hundreds of megabytes, which no window should hold as one text.
 */
export interface FileOffer {
  readonly fileName: string;
  readonly mimeType: string;
  /** Begins with OFFER_PATH. Good for one of the next few downloads, then gone. */
  readonly path: string;
  /** Rows of data, header apart; null where it is no table. */
  readonly rows: number | null;
}

/** What became of a file that the window saved: `interrupted` by a full disk, for instance. */
export const savedFileSchema = z.object({
  fileName: z.string(),
  /** Where to; empty when nowhere was chosen. */
  path: z.string(),
  state: z.enum(['completed', 'cancelled', 'interrupted']),
});
export type SavedFile = z.infer<typeof savedFileSchema>;
