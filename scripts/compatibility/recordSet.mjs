import { once } from 'node:events';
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
import { LABEL, NEW_SETTINGS, RECIPE, WORD_LISTS } from './recipe.mjs';
import { experimentsIn, readJson, readSet, releasedSets, settingsOf } from './sets.mjs';
import { commandsOf, flagsOf, wordsOf } from './shapes.mjs';
import { asWindow } from './window.mjs';

/**
 * @typedef {import('./lab.mjs').Lab} Lab
 * @typedef {import('./recipe.mjs').Recipe} Recipe
 */

const STOPPED_TRIALS = 20;

/**
 * Records what the build in `out` stores, accepts and prints. The folder appears only once the build passes the set.
 *
 * @param {string} target a folder that does not exist yet
 * @param {Recipe} [recipe]
 */
export async function recordSet(target, { stored, interrupted, experiments, borrowed, callsOn } = RECIPE) {
  if (existsSync(target)) throw new SetupError(`${target} exists already. Name a new folder.`, 2);
  await withLab(async (lab) => {
    say(`Recording ${basename(target)}…`);
    const folder = join(lab.scratch, 'recording');
    await mkdir(folder);
    const calls = callsOn(await storeResults(lab, folder, stored, interrupted));
    await storeSettings(lab, folder);
    await copyNewExperiments(experiments, folder);
    const { version } = readJson(join(ROOT, 'package.json'), z.object({ version: z.string() }));
    await writeJson(folder, 'release.json', { version, commit: builtFrom(), borrowed });
    await writeJson(folder, 'calls.json', calls);
    await writeJson(folder, 'words.json', await helpWords(lab));
    await recordExpected(lab, folder);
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
 * @param {Recipe['interrupted']} interrupted
 */
async function storeResults(lab, folder, stored, interrupted) {
  for (const [name, args] of Object.entries(stored)) {
    const named = [...args, '--name', name];
    await (interrupted.includes(name) ? interrupt(lab, named, folder) : lab.output(named, folder));
  }
  /** @type {Map<unknown, string>} */
  const paths = new Map();
  for (const kind of /** @type {const} */ (['runs', 'sweeps'])) {
    for (const [id, { name }] of Object.entries(await listed(lab, folder, kind)))
      paths.set(name, `${kind}/${id}`);
  }
  const pathOf = (/** @type {string} */ name) => {
    const path = paths.get(name);
    if (path === undefined) throw new SetupError(`The result ${name} was stored, but is not listed.`);
    return path;
  };
  await lab.output(['label', pathOf('real'), ...LABEL], folder);
  return pathOf;
}

/** Sends Ctrl+C to a measurement once its progress shows enough trials for a rate. @param {Lab} lab @param {string[]} args @param {string} cwd */
async function interrupt(lab, args, cwd) {
  const child = lab.start(args, { cwd });
  child.stdout.resume();
  child.stderr.setEncoding('utf8').on('data', (/** @type {string} */ progress) => {
    if (!child.killed && Number(/^(\d+)\//m.exec(progress)?.[1]) >= STOPPED_TRIALS) child.kill('SIGINT');
  });
  await once(child, 'close');
  if (!child.killed) throw new SetupError(`raft-lab ${args.join(' ')} ended before it could be interrupted.`);
}

/** The newest value of each section of the settings. @returns {Record<string, unknown>} */
export function settingsToRecord() {
  return Object.assign({}, ...releasedSets().map(settingsOf), NEW_SETTINGS);
}

/** Has the build write `runs/settings.json`, through a window's calls. @param {Lab} lab @param {string} folder */
async function storeSettings(lab, folder) {
  const { cluster, lastLed, presets, ...sections } = settingsToRecord();
  // No call sets this section. The build reads the section, and writes it back with the others.
  await writeFile(join(folder, 'runs/settings.json'), JSON.stringify({ format: 1, lastLed }));
  await asWindow(lab, folder, async (ask) => {
    // The lab stores a cluster's settings when it starts the cluster.
    await ask('startCluster', cluster);
    await ask('stopCluster');
    for (const preset of z.array(z.unknown()).parse(presets)) await ask('savePreset', preset);
    await ask('remember', sections);
  });
  await rm(join(folder, 'config'), { recursive: true, force: true });
}

/** Copies the experiment files that no earlier set has. @param {string} source @param {string} folder */
async function copyNewExperiments(source, folder) {
  const read = (/** @type {string} */ path) => readFileSync(path, 'utf8');
  const known = releasedSets().flatMap((set) => experimentsIn(set.folder).map(read));
  const filter = (/** @type {string} */ path) => !(path.endsWith('.yaml') && known.includes(read(path)));
  await cp(source, join(folder, 'experiments'), { recursive: true, filter });
}

/** @param {Lab} lab */
async function helpWords(lab) {
  /** @type {Record<string, string[]>} */
  const words = {};
  for (const [command, pattern] of Object.entries(WORD_LISTS)) {
    const found = (await lab.help(command)).match(pattern);
    if (found === null) refuse([`Nothing in the help of ${command} matches ${String(pattern)}.`]);
    words[command] = [...new Set(found?.flatMap(wordsOf))];
  }
  return words;
}

/** @param {Lab} lab @param {string} folder */
async function recordExpected(lab, folder) {
  const findings = new Findings([]);
  const observed = await observe(lab, readSet(folder), findings);
  /** @type {Record<string, string[]>} */
  const flags = {};
  for (const command of commandsOf(await lab.help('raft-lab')))
    flags[command] = flagsOf(await lab.help(command));
  refuse(findings.problems);
  await writeFile(join(folder, 'expected.json'), `${JSON.stringify({ ...observed, flags })}\n`);
}
