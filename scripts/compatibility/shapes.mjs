import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

/** This file reduces outputs to the parts that releases must keep: keys and their types, columns, fields and flags. */

/** @typedef {Record<string, string>} Keys the JSON type at each path, such as `{ '.cells.*.trials': 'number' }` */

/** Whether a value is an object or an array. @param {unknown} value @returns {value is Record<string, unknown>} */
export function hasParts(value) {
  return value !== null && typeof value === 'object';
}

/** @param {unknown} value */
function typeOf(value) {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

/**
 * All items of a list share the path `.*`, which has the first type other than null.
 *
 * @param {unknown} value
 * @param {Keys} [keys] earlier keys, which are extended
 */
export function keysOf(value, keys = {}, path = '') {
  if ((keys[path] ?? 'null') === 'null') keys[path] = typeOf(value);
  if (hasParts(value)) {
    for (const [key, part] of Object.entries(value))
      keysOf(part, keys, `${path}.${Array.isArray(value) ? '*' : key}`);
  }
  return keys;
}

/**
 * Each value without parts, after its path, such as `cells.0.trials`.
 *
 * @param {unknown} value
 * @param {readonly string[]} [path]
 * @returns {[string, unknown][]}
 */
export function leavesOf(value, path = []) {
  if (!hasParts(value)) return [[path.join('.'), value]];
  return Object.entries(value).flatMap(([key, part]) => leavesOf(part, [...path, key]));
}

/** The columns of each CSV file and the keys of each JSON file under a folder, by file name. @param {string} folder */
export function shapesOfFiles(folder) {
  /** @type {Record<string, string[]>} */
  const columns = {};
  /** @type {Record<string, Keys>} */
  const keys = {};
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    const name = basename(path);
    const text = () => readFileSync(join(folder, path), 'utf8');
    if (name.endsWith('.json')) keys[name] = keysOf(JSON.parse(text()), keys[name]);
    if (name.endsWith('.csv')) columns[name] = fieldsOf(text().split(/\r?\n/, 1)[0] ?? '');
  }
  return { ...columns, ...keys };
}

/** The rows of a CSV text that has no line break in a field, by column. @param {string} text */
export function rowsOf(text) {
  const [columns = [], ...rows] = text.trim().split(/\r?\n/).map(fieldsOf);
  return rows.map((row) => Object.fromEntries(columns.map((column, index) => [column, row[index]])));
}

/** Fields keep their quotes, as they do in the recorded values. @param {string} line @returns {string[]} */
function fieldsOf(line) {
  return line.match(/(?<=^|,)(?:"(?:[^"]|"")*"|[^,]*)/g) ?? [];
}

/** The fields and fixed values of a JSON Schema, wherever they are in it. @param {unknown} schema @returns {string[]} */
export function namesIn(schema) {
  if (!hasParts(schema)) return [];
  const { properties, enum: choices, const: fixed } = schema;
  return [
    ...(hasParts(properties) ? Object.keys(properties) : []),
    ...(hasParts(choices) ? Object.values(choices) : []),
    fixed,
    ...Object.values(schema).flatMap(namesIn),
  ].filter((name) => typeof name === 'string');
}

/** The flags that begin a line of help. A sentence or an example may still name a removed flag. @param {string} help */
export function flagsOf(help) {
  const lines = help.matchAll(/^\s*(?:-\w, )?(--[a-z][a-z0-9-]*(?:, --[a-z][a-z0-9-]*)*)/gm);
  return [...lines].flatMap(([, flags = '']) => flags.split(', ')).sort();
}

/** @param {string} help @returns {string[]} */
export function wordsOf(help) {
  return help.match(/[\w-]+/g) ?? [];
}

/** @param {string} help the page of all commands */
export function commandsOf(help) {
  return Array.from(help.matchAll(/^ {2}([a-z]+) {2}/gm), ([, command = '']) => command);
}
