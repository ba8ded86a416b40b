import { readdir } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { readStoredText } from '../../lab/basics/inputFile';
import { LabError, messageOf } from '../../shared/basics/errors';
import type { Scenario } from '../../shared/scenario/scenario';
import { parseScenario } from './scenarioFile';
import type { ScenarioInfo, ScenarioList } from '../../shared/scenario/scenarioInfo';
import { fewAtOnce } from '../../lab/runs/fewAtOnce';
import { isSystemError } from '../../lab/runs/fileCalls';

/** The folders of the bundled and the user's scenarios. They coincide when Raft Lab runs from its own folder. */
export interface ScenarioFolders {
  readonly shipped: string;
  readonly own: string;
}

/** IDs of the scenarios that make up the course on the Learn screen, in order. */
const COURSE = [
  'roles-and-timeouts',
  'election',
  'random-timeouts',
  'write-to-commit',
  'minority',
  'figure-7',
  'figure-8',
];

/** Listing order of scenario IDs, simplest first. Other scenarios follow, sorted by ID. */
const ORDER = [
  ...COURSE,
  'split-vote',
  'stale-leader',
  'uncommitted-entries',
  'leader-has-more-committed',
  'leader-has-more-uncommitted',
  'leader-has-fewer-committed',
  'leader-has-fewer-uncommitted',
  'disruptive-server',
  'disruptive-server-pre-vote',
  'one-way-link',
  'vote-survives-restart',
];

const ENDINGS = ['.yaml', '.yml', '.json'];

/** Returns the folder for the user's scenarios: beside the runs folder if that is named `runs`, otherwise inside it. */
export function scenariosFolderFor(runsFolder: string): string {
  return join(basename(runsFolder) === 'runs' ? dirname(runsFolder) : runsFolder, 'scenarios');
}

/** Lists the bundled scenarios, then the user's. An invalid file is listed with its error. */
export async function listScenarios(folders: ScenarioFolders): Promise<ScenarioList> {
  const files = await scenarioFiles(folders);
  const scenarios = await fewAtOnce(files, async ({ path, own }): Promise<ScenarioInfo> => {
    const id = idOf(path);
    const lesson = COURSE.includes(id) ? COURSE.indexOf(id) + 1 : null;
    try {
      const { name, about, steps } = await readScenario(path);
      return { id, name, about, steps: steps.length, lesson, own, problem: null };
    } catch (error) {
      return { id, name: basename(path), about: '', steps: 0, lesson, own, problem: messageOf(error) };
    }
  });
  return { ownFolder: folders.own, scenarios };
}

/** Returns null if no scenario has this ID. @throws LabError `bad-file` if its file is invalid */
export async function findScenario(folders: ScenarioFolders, id: string): Promise<Scenario | null> {
  const found = (await scenarioFiles(folders)).find(({ path }) => idOf(path) === id);
  return found === undefined ? null : readScenario(found.path);
}

/** @throws LabError `bad-file` if the file is missing or invalid, listing each error with its line and column */
async function readScenario(path: string): Promise<Scenario> {
  const text = await readStoredText(path, 'scenario');
  if (text === null) throw new LabError('bad-file', `File not found: ${path}.`);
  return parseScenario(text, basename(path));
}

/** Lists the scenario files, one per ID. A user's file overrides a bundled one of the same name. */
async function scenarioFiles({
  shipped,
  own,
}: ScenarioFolders): Promise<{ readonly path: string; readonly own: boolean }[]> {
  const ownFiles = resolve(own) === resolve(shipped) ? [] : await filesIn(own);
  const ownIds = new Set(ownFiles.map(idOf));
  const shippedFiles = (await filesIn(shipped)).filter((path) => !ownIds.has(idOf(path)));
  return [
    ...shippedFiles.map((path) => ({ path, own: false })),
    ...ownFiles.map((path) => ({ path, own: true })),
  ];
}

/** Returns the paths of a folder's scenario files in listing order; empty if the folder does not exist. */
async function filesIn(folder: string): Promise<string[]> {
  const names = await readdir(folder).catch((error: unknown) => {
    if (isSystemError(error, 'ENOENT')) return [];
    throw new LabError('io', `The scenarios in ${folder} cannot be read: ${messageOf(error)}.`, {
      cause: error,
    });
  });
  const paths = names
    .filter((name) => ENDINGS.includes(extname(name).toLowerCase()) && !name.startsWith('.'))
    .map((name) => join(folder, name))
    .toSorted((a, b) => rankOf(idOf(a)) - rankOf(idOf(b)) || (idOf(a) < idOf(b) ? -1 : 1));
  return [...new Map(paths.map((path) => [idOf(path), path])).values()];
}

function rankOf(id: string): number {
  const place = ORDER.indexOf(id);
  return place < 0 ? ORDER.length : place;
}

function idOf(path: string): string {
  return basename(path, extname(path));
}
