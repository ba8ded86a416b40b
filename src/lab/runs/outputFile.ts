import { constants, type Stats } from 'node:fs';
import { access, readlink, realpath, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { cannotWrite, isSystemError } from './folder';
import { writeWhole } from './wholeFile';

/** Matches the targets of /dev/stdout and similar links. The shell holds them open, so they must not be replaced. */
const DESCRIPTOR = /^\/(dev|proc\/\d+)\/fd\//;

/**
 * Writes to a path that the user chose. A regular file is replaced atomically, keeping its symlinks, permissions,
 * owner and group. A file is written in place if replacing would break a hard link or change the ownership, and so are
 * pipes, devices and files in a read-only folder.
 * @throws LabError `io`, with the system error as its cause
 */
export async function writeOutput(path: string, text: string): Promise<void> {
  const refused = (error: unknown): never => {
    throw cannotWrite(path, error);
  };
  const found = await stat(path).catch((error: unknown) =>
    isSystemError(error, 'ENOENT') ? null : refused(error),
  );
  const target = await followLinks(path).catch(refused);
  if (found === null) return writeWhole(target, text);
  const isReplaceable =
    found.isFile() &&
    found.nlink === 1 &&
    canKeepOwnership(found) &&
    !DESCRIPTOR.test(target) &&
    (await isWritable(target)) &&
    (await isWritable(dirname(target)));
  await (isReplaceable ? writeWhole(target, text) : writeFile(path, text).catch(refused));
}

/** Whether this user may give a new file the same owner and group. Windows has no user ids. */
function canKeepOwnership({ uid, gid }: Stats): boolean {
  const user = process.geteuid?.() ?? 0;
  return user === 0 || (user === uid && process.getgroups?.().includes(gid) === true);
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
