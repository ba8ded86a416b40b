import { z } from 'zod';
import { presentationSchema } from './presentation';
import { sweepIdSchema } from './sweepData';

/**
 * Export formats of a sweep: `cells` (CSV, one row per cell), `compact` (its main columns), `trials` (CSV of all
 * trials), `sweep` (the definition file, to repeat it) and `report` (an HTML page).
 */
export const sweepExportKindSchema = z.enum(['cells', 'compact', 'trials', 'sweep', 'report']);
export type SweepExportKind = z.infer<typeof sweepExportKindSchema>;

export const sweepExportRequestSchema = z.strictObject({
  sweepId: sweepIdSchema,
  kind: sweepExportKindSchema,
  /** A report's metric, thresholds and chart layout. Defaults to that of `present`. */
  arrangement: presentationSchema.optional(),
});
export type SweepExportRequest = z.infer<typeof sweepExportRequestSchema>;
