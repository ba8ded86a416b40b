import { homedir } from 'node:os';
import { isAbsolute, normalize } from 'node:path';
import { LabError } from '../../shared/basics/errors';

/**
 * The path that a user typed in the window, where no shell expands `~` or removes the quotes of Explorer's "Copy as
 * path".
 *
 * @throws LabError `bad-argument` for a relative path: a window has no current folder
 */
export function absolutePathOf(typed: string): string {
  const path = typed.replace(/^(["'])(.*)\1$/, '$2').replace(/^~(?=[\\/])/, () => homedir());
  if (isAbsolute(path)) return normalize(path);
  throw new LabError(
    'bad-argument',
    `“${typed}” is not an absolute path: include all folders from the root.`,
  );
}
