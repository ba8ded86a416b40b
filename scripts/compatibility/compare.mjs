import { hasParts } from './shapes.mjs';

/**
 * @typedef {import('./findings.mjs').Findings} Findings
 * @typedef {import('./shapes.mjs').Keys} Keys
 * @typedef {import('./sets.mjs').Output} Output
 */

/** Fractions may differ by this much, because CSV files store times with three decimals. */
const ROUNDING = 2e-3;
const PRECISION = 1e-6;

/**
 * Checks that everything in `before` is in `now` with the same value. `now` may have more, and other folder names.
 *
 * @param {Findings} findings
 * @param {string} path
 * @param {unknown} before
 * @param {unknown} now
 */
export function checkValues(findings, path, before, now) {
  if (/folder$/i.test(path) || findings.isCorrected(path)) return;
  if (typeof before === 'number' && typeof now === 'number') {
    const allowed = Number.isInteger(before) ? PRECISION : Math.max(ROUNDING, PRECISION * Math.abs(before));
    findings.check(Math.abs(before - now) <= allowed, path, `was ${before}, is ${now}`);
  } else if (hasParts(before)) {
    findings.check(hasParts(now), path, 'gone');
    if (!hasParts(now)) return;
    for (const [key, part] of Object.entries(before)) checkValues(findings, `${path}.${key}`, part, now[key]);
  } else {
    findings.check(before === now, path, `was ${JSON.stringify(before)}, is ${JSON.stringify(now)}`);
  }
}

/** @param {string | undefined} type */
const isGroup = (type) => type === 'object' || type === 'array';

/**
 * Checks that every key is still there, with its type. A number or text may be null, which means unknown.
 *
 * @param {Findings} findings
 * @param {string} name
 * @param {Keys} before
 * @param {Keys} now
 * @param {boolean} byChance whether an object or a list may be null too, and a list empty
 */
export function checkKeys(findings, name, before, now, byChance) {
  for (const [path, type] of Object.entries(before)) {
    // A missing parent is reported once, instead of once for each of its keys.
    if (path !== '' && !isGroup(now[path.slice(0, path.lastIndexOf('.'))])) continue;
    const found = now[path];
    if (found === undefined) {
      findings.check(byChance && path.endsWith('.*'), name + path, 'gone');
    } else {
      const isUnknown = type === 'null' || (found === 'null' && (byChance || !isGroup(type)));
      findings.check(found === type || isUnknown, name + path, `was ${type}, is ${found}`);
    }
  }
}

/**
 * Checks the keys and values that a call prints, and the files that it writes.
 *
 * @param {Findings} findings
 * @param {string} name
 * @param {Output} before
 * @param {Output} now
 * @param {boolean} byChance as for `checkKeys`
 */
export function checkOutput(findings, name, before, now, byChance) {
  checkKeys(findings, name, before.keys, now.keys, byChance);
  checkValues(findings, name, before.values, now.values);
  for (const [file, had] of Object.entries(before.files)) {
    const [path, has] = [`${name}.${file}`, now.files[file]];
    findings.check(has !== undefined, path, 'no longer written');
    if (Array.isArray(had) && Array.isArray(has)) {
      for (const column of had)
        findings.check(has.includes(column), `${path}.${column}`, 'the column is gone');
    } else if (!Array.isArray(had) && !Array.isArray(has) && has !== undefined) {
      checkKeys(findings, path, had, has, byChance);
    }
  }
}

/**
 * Returns the recorded fields of a CSV file as they must be written now. Up to 0.6.0, a number could have exactly three
 * decimals, which some spreadsheets misread.
 *
 * @param {Output} table
 * @returns {Output}
 */
export function withFourthDecimals(table) {
  const fields = Object.entries(table.values).map(([path, field]) => [
    path,
    typeof field === 'string' ? field.replace(/^-?\d+\.\d{3}$/, '$&0') : field,
  ]);
  return { ...table, values: Object.fromEntries(fields) };
}
