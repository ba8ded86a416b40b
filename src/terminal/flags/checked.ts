import { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { issuesInWords } from '../../shared/basics/issues';

/** Validates a value assembled from flags against a schema. @throws LabError `bad-argument` */
export function checked<T>(schema: z.core.$ZodType<T>, given: unknown): T {
  const parsed = z.safeParse(schema, given);
  if (parsed.success) return parsed.data;
  throw new LabError('bad-argument', `${issuesInWords(parsed.error)}.`);
}
