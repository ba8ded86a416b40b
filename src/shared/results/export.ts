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
 * An export that waits for its destination. The content does not pass through the window, because a long run's trials
 * can be hundreds of megabytes.
 */
export interface FileOffer {
  readonly fileName: string;
  /** Identifies the export, and is the URL path from which a browser can download the file once. */
  readonly path: string;
}

export const offerPathSchema = z.string().startsWith(OFFER_PATH).max(100);

export const fileNameSchema = z
  .string()
  .max(200)
  .regex(/^[^/\\\p{Cc}]+\.\w+$/u, 'must be a file name with an extension, and without a folder');

/** The content of a file that the window makes itself, such as a chart or a table. */
export const windowContentSchema = z.strictObject({
  text: z.string(),
  encoding: z.enum(['utf8', 'base64']),
  /** Number of data rows, excluding the header. Null if the file is not a table. */
  rows: z.int().min(0).nullable(),
});
export type WindowContent = Readonly<z.infer<typeof windowContentSchema>>;

export type ExportOutcome =
  /** `savedAs` is the file's path, or null if a browser has received the file. */
  | {
      readonly state: 'completed';
      readonly savedAs: string | null;
      readonly rows: number | null;
      readonly warnings?: readonly string[];
    }
  | { readonly state: 'cancelled' }
  | { readonly state: 'failed'; readonly problem: string };

export type ExportStatus =
  /** The save dialog is open. */
  | { readonly state: 'choosing' }
  /** `share` is the fraction of the rows that are written, or null if that is unknown. */
  | { readonly state: 'saving'; readonly share: number | null }
  | ExportOutcome;
