import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';

/** `sun_path` has 104 bytes on macOS and 108 on Linux, including the terminator. */
const MAX_SOCKET_PATH_BYTES = 103;

const fits = (path: string): boolean => Buffer.byteLength(path) <= MAX_SOCKET_PATH_BYTES;

/** Calls `use` with a Unix socket path short enough for `connect`, through a temporary symlink if necessary. */
export async function withShortSocketPath<T>(path: string, use: (path: string) => Promise<T>): Promise<T> {
  if (fits(path)) return use(path);
  const prefix = `raft-lab-${process.pid}-`;
  const parent = fits(join(tmpdir(), `${prefix}XXXXXX`, 'link', basename(path))) ? tmpdir() : '/tmp';
  const folder = await mkdtemp(join(parent, prefix));
  try {
    const link = join(folder, 'link');
    await symlink(resolve(dirname(path)), link);
    return await use(join(link, basename(path)));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
