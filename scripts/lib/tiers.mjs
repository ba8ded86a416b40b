import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { ROOT } from './project.mjs';

/** @typedef {'first' | 'rest'} Tier `npm test` runs the first tier, and `npm run test:all` both. */

/** The folders whose tests start nodes, a browser or Electron. */
const COSTLY_FOLDER = /^test\/(?:processes|e2e|desktop|realtime)\//;

/**
 * A test file's tier, from its folder and its `@module-tag` comment. CONTRIBUTING.md says how to choose one.
 *
 * @param {string} path from the project's root, with forward slashes
 * @param {string} text
 * @returns {Tier}
 * @throws {Error} for a tag that has no effect in the file's folder
 */
export function tierOf(path, text) {
  const tag = /^\/\/ @module-tag (\S+)$/m.exec(text)?.[1];
  const isCostly = COSTLY_FOLDER.test(path);
  if (tag === undefined) return isCostly ? 'rest' : 'first';
  if (tag !== (isCostly ? 'essential' : 'slow'))
    throw new Error(`The tag "${tag}" has no effect in ${path}.`);
  return isCostly ? 'first' : 'rest';
}

/** Vitest's own filter by tag would load every file, and report the others' tests as skipped. @param {Tier} tier */
export function filesOf(tier) {
  return readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.ts'))
    .map((name) => `test/${name.replaceAll(sep, '/')}`)
    .filter((path) => tierOf(path, readFileSync(join(ROOT, path), 'utf8')) === tier);
}
