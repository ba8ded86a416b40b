import { copyFile, mkdir, mkdtemp, readdir, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Runs a build in `root`, or in a temporary folder of links to it if its path contains `#` or `?`. Vite reads those
 * characters as parts of a URL.
 *
 * @template T
 * @param {string} root
 * @param {(cwd: string, env: NodeJS.ProcessEnv) => Promise<T>} build
 * @returns {Promise<T>}
 */
export async function inPlainPath(root, build) {
  if (!/[#?]/.test(root)) return build(root, process.env);
  const mirror = await mkdtemp(join(tmpdir(), 'raft-lab-build-'));
  try {
    await mkdir(join(root, 'out'), { recursive: true });
    for (const entry of await readdir(root, { withFileTypes: true })) {
      const [from, to] = [join(root, entry.name), join(mirror, entry.name)];
      // Windows links a folder without privileges only as a junction, and a file not at all.
      await (entry.isFile() ? copyFile(from, to) : symlink(from, to, 'junction'));
    }
    return await build(mirror, { ...process.env, RAFT_LAB_KEEP_LINKS: '1' });
  } finally {
    await rm(mirror, { recursive: true, force: true });
  }
}
