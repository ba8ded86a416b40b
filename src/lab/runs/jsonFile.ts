import type { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { parseLimitedJson } from '../../shared/basics/json';
import { readStoredText, systemCodeOf } from '../basics/inputFile';

export function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/**
 * Reads and validates a JSON file. Returns `damaged` if the file is empty, truncated, over a size limit, rejected by
 * the schema or lacks read permission.
 *
 * @throws LabError `bad-file` on any other system error
 */
export async function readJson<T>(path: string, schema: z.ZodType<T>): Promise<T | 'missing' | 'damaged'> {
  try {
    const text = await readStoredText(path);
    return text === null ? 'missing' : (parseJson(text, schema) ?? 'damaged');
  } catch (error) {
    // A system failure, such as too many open files, does not mean that the file is damaged.
    if (error instanceof LabError && ['', 'EACCES'].includes(systemCodeOf(error.cause))) return 'damaged';
    throw error;
  }
}

/** Parses JSON text, or returns null if the text is invalid or does not match the schema. */
export function parseJson<T>(text: string, schema: z.ZodType<T>): T | null {
  try {
    return schema.safeParse(parseLimitedJson(text, 'The file')).data ?? null;
  } catch {
    return null;
  }
}
