import { constants } from 'node:fs';
import { access, readlink, realpath, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { cannotWrite, isSystemError } from './folder';
import { writeWhole } from './wholeFile';

/** Matches the targets of /dev/stdout and similar links. The shell holds them open, so they must not be replaced. */
const DESCRIPTOR = /^\/(dev|proc\/\d+)\/fd\//;

/**
 * Writes to a path that the user chose. A regular file is replaced atomically, keeping its symlinks and, within the
 * umask, its permissions. Pipes, devices and files in a read-only folder cannot be replaced, and are written in place.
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
    !DESCRIPTOR.test(target) &&
    (await isWritable(target)) &&
    (await isWritable(dirname(target)));
  await (isReplaceable ? writeWhole(target, text, found.mode & 0o777) : writeFile(path, text).catch(refused));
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
