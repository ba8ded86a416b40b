import { constants, type Stats } from 'node:fs';
import { access, readlink, realpath, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { cannotWrite, isSystemError } from './fileCalls';
import { writeInPlace } from './inPlaceFile';
import { writeWhole, type FileContent } from './wholeFile';

/** Matches the targets of /dev/stdout and similar links. The shell holds them open, so they must not be replaced. */
const DESCRIPTOR = /^\/(dev|proc\/\d+)\/fd\//;

/**
 * Writes to a path that the user chose. A regular file is replaced atomically, keeping its symlinks, permissions,
 * ACL, owner and group. A file is written in place if replacing would break a hard link or change the ownership, and so
 * are pipes, devices and files in a read-only folder. Call `checkOutput` first.
 *
 * @throws LabError `io`, with the system error as its cause
 */
export async function writeOutput(path: string, content: FileContent): Promise<void> {
  const refused = (error: unknown): never => {
    throw cannotWrite(path, error);
  };
  const found = await stat(path).catch((error: unknown) =>
    isSystemError(error, 'ENOENT') ? null : refused(error),
  );
  const target = await followLinks(path).catch(refused);
  if (found === null) return writeWhole(target, content);
  if (!found.isFile() || DESCRIPTOR.test(target)) return writeFile(path, content).catch(refused);
  const isReplaceable =
    found.nlink === 1 &&
    canKeepAccess(found) &&
    (await isWritable(target)) &&
    (await isWritable(dirname(target)));
  return isReplaceable ? writeWhole(target, content) : writeInPlace(target, content);
}

/** Whether this user may give a new file the same owner and group. On Windows, a new file would get its folder's ACL. */
function canKeepAccess({ uid, gid }: Stats): boolean {
  if (process.platform === 'win32') return false;
  const user = process.geteuid?.();
  return user === 0 || (user === uid && process.getgroups?.().includes(gid) === true);
}

/** The file that a write to `path` reaches, which need not exist yet. A path that cannot be resolved stays as it is. */
export function targetOf(path: string): Promise<string> {
  return realpath(path)
    .catch(() => followLinks(path))
    .catch(() => resolve(path));
}

/** Resolves symbolic links. Unlike `realpath`, it also follows a link whose target does not exist yet. */
async function followLinks(path: string): Promise<string> {
  const real = join(await realpath(dirname(path)), basename(path));
  const link = DESCRIPTOR.test(real) ? null : await readlink(real).catch(() => null);
  return link === null ? real : followLinks(resolve(dirname(real), link));
}

function isWritable(path: string): Promise<boolean> {
  return access(path, constants.W_OK).then(
    () => true,
    () => false,
  );
}
