import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { messageOf, ROOT, SetupError } from '../lib/project.mjs';

/** This file defines the files of a set. test/fixtures/released/README.md explains their fields. */

const FIXTURES = join(ROOT, 'test/fixtures');
export const RELEASED = join(FIXTURES, 'released');

/** @template {z.ZodType} T @param {T} value */
const named = (value) => z.record(z.string(), value);
const wordsSchema = named(z.array(z.string()));

const releaseSchema = z.strictObject({
  version: z.string(),
  commit: z.string().nullable(),
  flagsAnywhere: z.boolean().default(false),
  borrowed: named(z.string()),
});

const callSchema = z.strictObject({
  args: z.array(z.string()),
  env: named(z.string()).optional(),
  exit: z.union([z.int(), z.array(z.int())]).optional(),
  says: z.string().optional(),
  without: z.string().optional(),
  values: z.string().optional(),
  files: z.boolean().optional(),
  table: z.string().optional(),
  byChance: z.boolean().optional(),
  againWithout: z.string().optional(),
});

const outputSchema = z.strictObject({
  keys: named(z.string()),
  values: named(z.unknown()),
  files: named(z.union([z.array(z.string()), named(z.string())])),
});

const expectedSchema = z.strictObject({
  runs: named(z.unknown()),
  sweeps: named(z.unknown()),
  flags: wordsSchema,
  calls: named(outputSchema).default({}),
  schema: z.array(z.string()).default([]),
});

/**
 * @typedef {z.infer<typeof callSchema>} Call
 * @typedef {z.infer<typeof outputSchema>} Output what a call printed and wrote
 * @typedef {z.infer<typeof expectedSchema>} Expected
 * @typedef {ReturnType<typeof readSet>} ReleasedSet
 */

/**
 * @template {z.ZodType} T
 * @param {string} path
 * @param {T} schema
 * @returns {z.output<T>}
 * @throws SetupError if the file is missing or does not match the schema
 */
export function readJson(path, schema) {
  try {
    return schema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : messageOf(error);
    throw new SetupError(`${path} cannot be read: ${reason}`);
  }
}

/** Reads all of a set but its `expected.json`, which is recorded last. @param {string} folder */
export function readSet(folder) {
  const path = (/** @type {string} */ name) => join(folder, name);
  if (!existsSync(path('release.json'))) {
    throw new SetupError(`${folder} is not a set: it has no release.json. The sets are in ${RELEASED}.`, 2);
  }
  return {
    folder,
    name: basename(folder),
    ...readJson(path('release.json'), releaseSchema),
    calls: existsSync(path('calls.json')) ? readJson(path('calls.json'), named(callSchema)) : {},
    words: existsSync(path('words.json')) ? readJson(path('words.json'), wordsSchema) : {},
  };
}

/** @param {ReleasedSet} set */
export function expectedOf({ folder }) {
  return readJson(join(folder, 'expected.json'), expectedSchema);
}

/** The sections of a set's `runs/settings.json`, or null if the set has none. @param {ReleasedSet} set */
export function settingsOf({ folder }) {
  const path = join(folder, 'runs/settings.json');
  if (!existsSync(path)) return null;
  const entries = Object.entries(readJson(path, named(z.unknown())));
  return Object.fromEntries(entries.filter(([key]) => key !== 'format'));
}

/** The paths of a set's experiment files. Git keeps no folder for a set without any. @param {string} folder */
export function experimentsIn(folder) {
  const experiments = join(folder, 'experiments');
  const names = existsSync(experiments) ? readdirSync(experiments) : [];
  return names.filter((name) => name.endsWith('.yaml')).map((name) => join(experiments, name));
}

/** The sets in the repository, oldest first. */
export function releasedSets() {
  const names = readdirSync(RELEASED).filter((name) => /^format-\d+$/.test(name));
  if (names.length === 0) throw new SetupError(`${RELEASED} has no sets. Restore them from Git.`);
  return names.sort((a, b) => numberOf(a) - numberOf(b)).map((name) => readSet(join(RELEASED, name)));
}

/** The folder in which the next release is recorded. */
export function nextFolder() {
  return join(RELEASED, `format-${Math.max(...releasedSets().map(({ name }) => numberOf(name))) + 1}`);
}

/** @param {string} name */
function numberOf(name) {
  return Number(name.slice('format-'.length));
}

/**
 * The origin of the files that a call can read, as pairs of a path in the set and its source. A call reaches the set's
 * files only through the folders that its arguments and variables name.
 *
 * @param {ReleasedSet} set
 * @param {Call} call
 */
export function inputsOf({ folder, borrowed }, { args, env = {} }) {
  const words = [...args, ...Object.values(env)];
  const own = readdirSync(folder).map((name) => [name, join(folder, name)]);
  return [...own, ...Object.entries(borrowed)].filter(([path = '']) =>
    words.some((word) => word.includes(path.replace(/\/.*/, ''))),
  );
}

/** Copies a set, with the files that it borrows. @param {ReleasedSet} set @param {string} target */
export async function copySet({ folder, borrowed }, target) {
  await cp(folder, target, { recursive: true });
  for (const [path, source] of Object.entries(borrowed))
    await cp(join(FIXTURES, source), join(target, path), { recursive: true });
}
