import * as z from 'zod/mini';

/** Maximum mean length of a loss burst or gap (one hour). */
const LONGEST_MS = 3_600_000;

/** Bursty packet loss with exponential gaps and lengths (Gilbert–Elliott), independent on each directed link. */
export const lossBurstsSchema = z.strictObject({
  meanGapMs: z.number().check(z.minimum(1), z.maximum(LONGEST_MS)),
  meanLengthMs: z.number().check(z.minimum(0.1), z.maximum(LONGEST_MS)),
  /** Loss probability during a burst. */
  loss: z._default(z.number().check(z.minimum(0), z.maximum(1)), 1),
});
export type LossBursts = z.infer<typeof lossBurstsSchema>;
