import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir, hostname, release } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { ROOT } from '../lib/project.mjs';
import { RELEASED } from './sets.mjs';

/** This file keeps the recording machine's paths, host name and kernel release out of a set. */

const NEUTRAL_FOLDER = '/home/user/lab';
const NEUTRAL_RELEASE = '0.0.0';

/** @param {string} folder */
function filesUnder(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}

/** A pattern for a text, also as JSON writes it, with doubled backslashes. @param {string} text */
function patternOf(text) {
  return text.replace(/[$()*+.?[\\\]^{|}]/g, (sign) => (sign === '\\' ? String.raw`\\+` : `\\${sign}`));
}

/**
 * Replaces the kernel release and temporary folders in the JSON files of a set.
 *
 * @param {string} folder
 * @param {string} scratch the parent of the folders in which commands ran
 */
export function neutralise(folder, scratch) {
  const workFolder = new RegExp(String.raw`${patternOf(scratch)}[/\\]+[\w-]+`, 'g');
  for (const path of filesUnder(folder).filter((name) => name.endsWith('.json'))) {
    const text = readFileSync(path, 'utf8')
      .replace(workFolder, NEUTRAL_FOLDER)
      .replaceAll(`"release": ${JSON.stringify(release())}`, `"release": "${NEUTRAL_RELEASE}"`);
    writeFileSync(path, text);
  }
}

/**
 * Returns a line for each private word in a file of a set. A word that the released sets contain, such as the host name
 * `node`, is not private.
 *
 * @param {string} folder
 * @param {string} scratch
 */
export function privateWordsIn(folder, scratch) {
  const filesWith = (/** @type {string} */ word, /** @type {string} */ where) => {
    const pattern = new RegExp(String.raw`(?<!\w)${patternOf(word)}(?!\w)`);
    return filesUnder(where).filter((path) => pattern.test(readFileSync(path, 'utf8')));
  };
  return [scratch, resolve(ROOT), homedir(), hostname(), release()].flatMap((word) => {
    const paths = filesWith(word, folder);
    if (paths.length === 0 || filesWith(word, RELEASED).length > 0) return [];
    return paths.map((path) => `${relative(folder, path)} contains ${word}`);
  });
}
