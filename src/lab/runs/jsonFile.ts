import type { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { parseLimitedJson } from '../../shared/basics/json';
import { readStoredText, systemCodeOf } from '../basics/inputFile';

/** As people read it, with a line break at its end. */
export function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/**
 * What a JSON file holds; `damaged` where it is empty, cut off, past a limit, of another form or not ours to read.
 *
 * @throws LabError `bad-file` where the file is there and cannot be read
 */
export async function readJson<T>(path: string, schema: z.ZodType<T>): Promise<T | 'missing' | 'damaged'> {
  try {
    const text = await readStoredText(path);
    return text === null ? 'missing' : (parseJson(text, schema) ?? 'damaged');
  } catch (error) {
    // A failure of the system, such as too many open files, says nothing about the file.
    if (error instanceof LabError && ['', 'EACCES'].includes(systemCodeOf(error.cause))) return 'damaged';
    throw error;
  }
}

/** Null where the text is no JSON, or not what the schema takes. */
export function parseJson<T>(text: string, schema: z.ZodType<T>): T | null {
  try {
    return schema.safeParse(parseLimitedJson(text, 'The file')).data ?? null;
  } catch {
    return null;
  }
}
