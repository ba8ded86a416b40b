import { readdir, readFile, rename } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { PACKAGING } from './packaging.mjs';
import { ROOT } from './project.mjs';

/**
 * Archives the unpacked app, and returns the path of the .tar.gz. electron-builder's own archive targets download 7-Zip.
 *
 * @param {string} output electron-builder's output folder
 */
export async function makeLinuxArchive(output) {
  const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  const app = join(output, process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`);
  // The folder's name has no spaces, with which the sandbox's setuid helper cannot start.
  const name = `raft-lab-${version}-linux-${process.arch}`;
  const file = join(output, `${name}.tar.gz`);
  const part = `${file}.part`;
  /** @type {{ create: (options: object, paths: string[]) => Promise<void> }} */
  const tar = createRequire(join(PACKAGING, 'package.json'))('tar');
  await tar.create(
    { file: part, cwd: app, prefix: name, gzip: true, portable: true, onWriteEntry: normaliseMode },
    await readdir(app),
  );
  await rename(part, file);
  return file;
}

/**
 * Lets every user run the app whatever the builder's umask, and drops a setuid bit from the sandbox's helper.
 *
 * @param {{ mode: number }} entry
 */
function normaliseMode(entry) {
  entry.mode = entry.mode & 0o100 ? 0o755 : 0o644;
}
