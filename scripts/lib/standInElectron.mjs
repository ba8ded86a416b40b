import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** By this electron-builder finds the fuses in Electron's binary. */
const SENTINEL = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX';
const FUSES = '10100001';

/**
 * A folder like that of Electron for Linux, with a binary that has fuses and does nothing: enough to put the app
 * together, and to look at what went in.
 *
 * @param {string} folder
 */
export async function makeStandIn(folder) {
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, 'resources'), { recursive: true });
  await mkdir(join(folder, 'locales'));
  const binary = Buffer.concat([
    Buffer.alloc(64),
    Buffer.from(SENTINEL),
    Buffer.from([1, FUSES.length]),
    Buffer.from(FUSES),
  ]);
  await writeFile(join(folder, 'electron'), binary, { mode: 0o755 });
  for (const name of [
    'LICENSE',
    'LICENSES.chromium.html',
    'chrome-sandbox',
    'version',
    'locales/en-US.pak',
  ]) {
    await writeFile(join(folder, name), '');
  }
  return folder;
}
