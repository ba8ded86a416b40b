import { execFile } from 'node:child_process';
import type { Stats } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { resolve } from 'node:path';
import { promisify } from 'node:util';

const OWNER_BITS = 0o700;
const IS_MAC = process.platform === 'darwin';
/** The system's own `ls` and `cp` come first: those of Homebrew know nothing of macOS's access control lists. */
const TOOLS_ENVIRONMENT = { PATH: `/bin:/usr/bin:${process.env['PATH'] ?? ''}`, LC_ALL: 'C' };

/**
 * Gives a file the owner and group of `old`, and the permissions `mode`. Returns whether the group was kept. Only root
 * may set the owner, only a member may set the group, and file systems such as FAT refuse all three calls.
 */
export async function copyPermissions(file: FileHandle, { uid, gid }: Stats, mode: number): Promise<boolean> {
  const hasGroup = await file
    .chown(uid, gid)
    .catch(() => file.chown(-1, gid))
    .then(
      () => true,
      () => false,
    );
  // Another group gets no more access than everyone else had.
  await file.chmod(hasGroup ? mode : mode & (0o707 | ((mode & 0o7) << 3))).catch(() => undefined);
  return hasGroup;
}

/**
 * Gives a new, empty and private file the access rights of the file that it will replace, including an access control
 * list (ACL). Permissions alone would widen access: the group bits of a file with an ACL limit its named users, and a
 * new file inherits its folder's default ACL. If the ACL cannot be copied, only the owner keeps access. Node has no API
 * for ACLs, so `ls` finds them and `cp` copies them.
 *
 * @returns whether neither file has an ACL
 */
export async function copyAccess(
  old: { readonly path: string; readonly stats: Stats },
  next: { readonly path: string; readonly file: FileHandle },
): Promise<boolean> {
  const mode = old.stats.mode & 0o777;
  const [hadAcl, inheritsAcl] = await Promise.all([hasAcl(old.path), hasAcl(next.path)]);
  const isPlain = hadAcl === false && inheritsAcl === false;
  const hasGroup = await copyPermissions(next.file, old.stats, isPlain ? mode : mode & OWNER_BITS);
  if (isPlain || !hasGroup || hadAcl === null) return isPlain;
  const isCopied = (await outputOf('cp', '-p', resolve(old.path), resolve(next.path))) !== null;
  // Some versions of `cp` leave an inherited ACL in place. On macOS, permissions do not limit an ACL.
  if (IS_MAC && !hadAcl) await outputOf('chmod', '-N', resolve(next.path));
  if (!isCopied || (await hasAcl(next.path)) !== hadAcl) await next.file.chmod(mode & OWNER_BITS);
  await next.file.truncate();
  return false;
}

/** Null if `ls` cannot be run. On macOS, the mark of extended attributes hides the `+`, so the entries are listed. */
async function hasAcl(path: string): Promise<boolean | null> {
  const listing = await outputOf('ls', IS_MAC ? '-ldne' : '-ldn', resolve(path));
  return listing === null ? null : /^.{10}\+|\n *0: /.test(listing);
}

function outputOf(program: string, ...args: string[]): Promise<string | null> {
  return promisify(execFile)(program, args, { env: TOOLS_ENVIRONMENT }).then(
    ({ stdout }) => stdout,
    () => null,
  );
}
