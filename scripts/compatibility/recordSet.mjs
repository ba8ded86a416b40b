import { existsSync, readFileSync } from 'node:fs';
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { builtFrom } from '../lib/commit.mjs';
import { ROOT, say, SetupError } from '../lib/project.mjs';
import { checkSets } from './checkSet.mjs';
import { Findings } from './findings.mjs';
import { withLab } from './lab.mjs';
import { listed, observe } from './observe.mjs';
import { neutralise, privateWordsIn } from './privacy.mjs';
import { RECIPE } from './recipe.mjs';
import { expectedOf, experimentsIn, readJson, readSet, releasedSets } from './sets.mjs';
import { commandsOf, flagsOf, wordsOf } from './shapes.mjs';
import { asWindow } from './window.mjs';

/**
 * @typedef {import('./lab.mjs').Lab} Lab
 * @typedef {import('./recipe.mjs').Recipe} Recipe
 * @typedef {readonly import('./sets.mjs').ReleasedSet[]} Sets
 * @typedef {Record<string, string[]>} Words flags or other words of the help, by command
 */

/** Per command, a pattern for the part of its help whose words must stay: variables, and names that a flag takes. */
const WORD_LISTS = {
  'raft-lab': /\b(?:RAFT_LAB|ETCDCTL)_[A-Z_]+/g,
  sweep: /(?<=--vary .*Names: ).*/g,
  advise: /(?<=--for .*Your system: ).*/g,
};

/**
 * Records what the build in `out` adds to the earlier sets. The folder appears only once the build passes the set.
 *
 * @param {string} target a folder that does not exist yet
 * @param {Recipe} [recipe]
 * @param {Sets} [earlier]
 */
export async function recordSet(
  target,
  { stored, settings, experiments, borrowed, callsOn } = RECIPE,
  earlier = releasedSets(),
) {
  if (existsSync(target)) throw new SetupError(`${target} exists already. Name a new folder.`, 2);
  await withLab(async (lab) => {
    say(`Recording ${basename(target)}…`);
    const folder = join(lab.scratch, 'recording');
    await mkdir(folder);
    const calls = callsOn(await storeResults(lab, folder, stored));
    await storeSettings(lab, folder, settings);
    await copyNewExperiments(experiments, folder, earlier);
    const { version } = readJson(join(ROOT, 'package.json'), z.object({ version: z.string() }));
    await writeJson(folder, 'release.json', { version, commit: builtFrom(), borrowed });
    await writeJson(folder, 'calls.json', calls);
    await writeJson(folder, 'words.json', await newHelpWords(lab, earlier));
    await recordExpected(lab, folder, earlier);
    neutralise(folder, lab.scratch);
    refuse(privateWordsIn(folder, lab.scratch));
    refuse((await checkSets([{ ...readSet(folder), name: basename(target) }])).problems);
    await cp(folder, target, { recursive: true });
  });
}

/** @param {readonly string[]} problems */
function refuse(problems) {
  if (problems.length === 0) return;
  const advice = 'No set was recorded. Correct the build, or scripts/compatibility/recipe.mjs.';
  throw new SetupError([...problems, advice].join('\n'));
}

/** @param {string} folder @param {string} name @param {unknown} value */
function writeJson(folder, name, value) {
  return writeFile(join(folder, name), `${JSON.stringify(value, null, 2)}\n`);
}

/**
 * Resolves to a function that gives the path of a result in the set.
 *
 * @param {Lab} lab
 * @param {string} folder
 * @param {Recipe['stored']} stored
 */
async function storeResults(lab, folder, stored) {
  for (const [name, args] of Object.entries(stored)) await lab.output([...args, '--name', name], folder);
  /** @type {Map<unknown, string>} */
  const paths = new Map();
  for (const kind of /** @type {const} */ (['runs', 'sweeps'])) {
    for (const [id, { name }] of Object.entries(await listed(lab, folder, kind)))
      paths.set(name, `${kind}/${id}`);
  }
  return (/** @type {string} */ name) => {
    const path = paths.get(name);
    if (path === undefined) throw new SetupError(`The result ${name} was stored, but is not listed.`);
    return path;
  };
}

/**
 * Has the build write `runs/settings.json`, through a window's calls.
 *
 * @param {Lab} lab
 * @param {string} folder
 * @param {Recipe['settings']} settings
 */
async function storeSettings(lab, folder, { cluster, lastLed, presets = [], ...sections }) {
  // No call sets this section. The build reads the section, and writes it back with the others.
  await writeFile(join(folder, 'runs/settings.json'), JSON.stringify({ format: 1, lastLed }));
  await asWindow(lab, folder, async (ask) => {
    if (cluster !== undefined) {
      // The lab stores a cluster's settings when it starts the cluster.
      await ask('startCluster', cluster);
      await ask('stopCluster');
    }
    for (const preset of z.array(z.unknown()).parse(presets)) await ask('savePreset', preset);
    await ask('remember', sections);
  });
  await rm(join(folder, 'config'), { recursive: true, force: true });
}

/** Copies the experiment files that no earlier set has. @param {string} source @param {string} folder @param {Sets} earlier */
async function copyNewExperiments(source, folder, earlier) {
  const read = (/** @type {string} */ path) => readFileSync(path, 'utf8');
  const known = earlier.flatMap((set) => experimentsIn(set.folder).map(read));
  const filter = (/** @type {string} */ path) => !(path.endsWith('.yaml') && known.includes(read(path)));
  await cp(source, join(folder, 'experiments'), { recursive: true, filter });
}

/**
 * The words that no earlier list has for the same command. A new command stays even without words, so that its help is
 * checked.
 *
 * @param {Words} now
 * @param {readonly Words[]} earlier
 */
function newWords(now, earlier) {
  /** @type {Words} */
  const added = {};
  for (const [command, words] of Object.entries(now)) {
    const known = earlier.flatMap((lists) => lists[command] ?? []);
    const unknown = words.filter((word) => !known.includes(word));
    if (unknown.length > 0 || !earlier.some((lists) => command in lists)) added[command] = unknown;
  }
  return added;
}

/** @param {Lab} lab @param {Sets} earlier */
async function newHelpWords(lab, earlier) {
  /** @type {Words} */
  const words = {};
  for (const [command, pattern] of Object.entries(WORD_LISTS)) {
    const found = (await lab.help(command)).match(pattern);
    if (found === null) refuse([`Nothing in the help of ${command} matches ${String(pattern)}.`]);
    words[command] = [...new Set(found?.flatMap(wordsOf))];
  }
  return newWords(
    words,
    earlier.map((set) => set.words),
  );
}

/** @param {Lab} lab @param {Sets} earlier */
async function newFlags(lab, earlier) {
  /** @type {Words} */
  const flags = {};
  for (const command of commandsOf(await lab.help('raft-lab')))
    flags[command] = flagsOf(await lab.help(command));
  // A set with `flagsAnywhere` would miss a removed flag that a sentence still names.
  const strict = earlier.filter(({ flagsAnywhere }) => !flagsAnywhere);
  return newWords(
    flags,
    strict.map((set) => expectedOf(set).flags),
  );
}

/** @param {Lab} lab @param {string} folder @param {Sets} earlier */
async function recordExpected(lab, folder, earlier) {
  const findings = new Findings([]);
  const observed = await observe(lab, readSet(folder), findings);
  refuse(findings.problems);
  const known = earlier.flatMap((set) => expectedOf(set).schema);
  const schema = observed.schema.filter((name) => !known.includes(name));
  const flags = await newFlags(lab, earlier);
  await writeFile(join(folder, 'expected.json'), `${JSON.stringify({ ...observed, schema, flags })}\n`);
}
