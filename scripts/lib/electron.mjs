import { access, readFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Electron's binary, or null when it is not on this machine. Looks without importing `electron`, whose index would
 * start a download.
 *
 * @param {string} root
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<string | null>}
 */
export async function findElectron(root, env = process.env) {
  const given = env['ELECTRON_EXEC_PATH'];
  if (given) return (await exists(given)) ? given : null;
  const folder = join(root, 'node_modules/electron');
  const name = await readFile(join(folder, 'path.txt'), 'utf8').catch(() => '');
  if (name.trim() === '') return null;
  const path = join(env['ELECTRON_OVERRIDE_DIST_PATH'] ?? join(folder, 'dist'), name.trim());
  return (await exists(path)) ? path : null;
}

/** @param {string} path */
async function exists(path) {
  return access(path).then(
    () => true,
    () => false,
  );
}
