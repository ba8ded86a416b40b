import { z } from 'zod';
import { plainLine } from '../basics/plainLine';

/** The longest name that common file systems allow: in bytes on Linux, and in UTF-16 code units on Windows. */
export const LONGEST_FOLDER_NAME = 255;

/** The id of a run or sweep is the name of its folder, which the user may have changed to anything. */
export const resultIdSchema = z.string().min(1).max(LONGEST_FOLDER_NAME);

/** Matches the time with which every id that the lab generates begins. */
export const ID_TIME = /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-/;
const GENERATED_ID = new RegExp(`${ID_TIME.source}[a-z0-9-]+(?=$|[ _.(])`);

/** The word after the time in the id of an import whose start is unknown. That time is the import's. */
export const UNDATED = 'undated';

/** Returns the start that a generated id states, in UTC, ISO 8601. Null for any other id. */
export function startIn(id: string): string | null {
  if (!ID_TIME.test(id) || id.replace(ID_TIME, '').startsWith(`${UNDATED}-`)) return null;
  const start = `${id.slice(0, 11)}${id.slice(11, 19).replaceAll('-', ':')}.000Z`;
  return z.iso.datetime().safeParse(start).data ?? null;
}

/** Returns the part of an id that the user chose, such as `my run` or `… copy`. Empty for a generated id. */
export function renamedPart(id: string): string {
  const shortened = id.replace(GENERATED_ID, '…');
  return shortened === '…' ? '' : plainLine(shortened);
}
