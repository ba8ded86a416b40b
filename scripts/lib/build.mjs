import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { access, readFile, rm, writeFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { makeCodeCache } from './codeCache.mjs';
import { inPlainPath } from './plainPath.mjs';
import { SetupError, say } from './project.mjs';
import { run } from './run.mjs';

/** The window bundles the manual. */
const SOURCES = [
  'src',
  'docs',
  'README.md',
  'electron.vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];
const ENTRIES = [
  'main/index.js',
  'main/node.cjs',
  'main/raftNode.cjs',
  'main/cli.js',
  'main/worker.js',
  'preload/index.cjs',
  'renderer/index.html',
];
const STAMP = '.built-from';
const GLANCE = '.last-seen';

/** A digest of everything that the build reads: equal digests, equal builds. @param {string} root */
export async function sourceDigest(root) {
  const hash = createHash('sha256');
  for (const path of sourceFiles(root)) {
    hash.update(relative(root, path).split(sep).join('/')).update('\0');
    hash.update(await readFile(path)).update('\0');
  }
  return hash.digest('hex');
}

/** Whether out/ is the build of exactly these sources, for this very Node. @param {string} root @param {string} digest */
export async function isBuilt(root, digest) {
  const out = join(root, 'out');
  try {
    await Promise.all(ENTRIES.map((entry) => access(join(out, entry))));
    return (await readFile(join(out, STAMP), 'utf8')) === digest;
  } catch {
    return false;
  }
}

/** Builds out/ with electron-vite unless it is already the build of these sources. @param {string} root */
export async function ensureBuilt(root) {
  const digest = await sourceDigest(root);
  if (await isBuilt(root, digest)) return;
  say('Building…');
  await rm(join(root, 'out', STAMP), { force: true });
  let log = '';
  const code = await inPlainPath(root, (cwd, env) =>
    run(process.execPath, ['node_modules/electron-vite/bin/electron-vite.js', 'build'], {
      cwd,
      env,
      onOutput: (text) => (log += text),
    }),
  );
  if (code !== 0) throw new SetupError(`${log}\nThe build failed (exit code ${code}); its output is above.`);
  await makeCodeCache(join(root, 'out'));
  await writeFile(join(root, 'out', STAMP), digest);
}

/**
 * Whether nothing has been touched since `remember` last saw all installed and built. Reads names, sizes and times only:
 * this comes before every terminal command.
 *
 * @param {string} root
 */
export async function isUntouched(root) {
  try {
    return (await readFile(join(root, 'out', GLANCE), 'utf8')) === glance(root);
  } catch {
    return false;
  }
}

/** @param {string} root */
export async function remember(root) {
  await writeFile(join(root, 'out', GLANCE), glance(root));
}

/** Throws when a built file is missing. @param {string} root */
function glance(root) {
  // A clone can be shared between systems, and its packages may suit only one.
  const hash = createHash('sha256').update([process.version, process.platform, process.arch].join());
  const built = [STAMP, ...ENTRIES].map((entry) => join(root, 'out', entry));
  for (const path of [...sourceFiles(root), join(root, 'node_modules/.package-lock.json'), ...built]) {
    const { size, mtimeMs, ctimeMs } = statSync(path);
    hash.update(`${path}\0${size}\0${mtimeMs}\0${ctimeMs}\0`);
  }
  return hash.digest('hex');
}

/** In a stable order. @param {string} root @returns {string[]} */
function sourceFiles(root) {
  return SOURCES.flatMap((source) => {
    const path = join(root, source);
    if (!statSync(path).isDirectory()) return [path];
    return readdirSync(path, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .sort();
  });
}
