import { homedir } from 'node:os';
import { isAbsolute, normalize } from 'node:path';
import { LabError } from '../../shared/basics/errors';

/**
 * Normalises a path typed in the window, expanding `~` and removing the quotes that Explorer's "Copy as path" adds.
 *
 * @throws LabError `bad-argument` for a relative path, because a window has no working directory
 */
export function absolutePathOf(typed: string): string {
  const path = typed.replace(/^(["'])(.*)\1$/, '$2').replace(/^~(?=[\\/])/, () => homedir());
  if (isAbsolute(path)) return normalize(path);
  throw new LabError(
    'bad-argument',
    `“${typed}” is not an absolute path: include all folders from the root.`,
  );
}
