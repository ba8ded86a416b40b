import { readdir } from 'node:fs/promises';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { readStoredText } from '../../lab/basics/inputFile';
import { LabError, messageOf } from '../../shared/basics/errors';
import type { Scenario } from '../../shared/scenario/scenario';
import { parseScenario } from './scenarioFile';
import type { ScenarioInfo, ScenarioList } from '../../shared/scenario/scenarioInfo';
import { fewAtOnce } from '../../lab/runs/fewAtOnce';
import { isSystemError } from '../../lab/runs/folder';

/** Where scenarios are. The two are one where the lab is started in its own folder. */
export interface ScenarioFolders {
  readonly shipped: string;
  readonly own: string;
}

/** The lessons of the Learn screen. */
const COURSE = [
  'roles-and-timeouts',
  'election',
  'random-timeouts',
  'write-to-commit',
  'minority',
  'figure-7',
  'figure-8',
];

/** From the simple to the intricate. Those that are not here come after them, by name. */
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

/** People's own scenarios are in a folder beside the runs' or, where that has a custom name, inside it. */
export function scenariosFolderFor(runsFolder: string): string {
  return join(basename(runsFolder) === 'runs' ? dirname(runsFolder) : runsFolder, 'scenarios');
}

/** Those that are shipped, then people's own. A file with a mistake is listed with it. */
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

/** Null where there is none of this id. @throws LabError `bad-file` for one with a mistake */
export async function findScenario(folders: ScenarioFolders, id: string): Promise<Scenario | null> {
  const found = (await scenarioFiles(folders)).find(({ path }) => idOf(path) === id);
  return found === undefined ? null : readScenario(found.path);
}

/** @throws LabError `bad-file`: one line for each thing wrong, with its line and column */
async function readScenario(path: string): Promise<Scenario> {
  const text = await readStoredText(path, 'scenario');
  if (text === null) throw new LabError('bad-file', `File not found: ${path}.`);
  return parseScenario(text, basename(path));
}

/** An id is there once: a file of one's own stands for a shipped one of the same name. */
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

/** None where there is no such folder. */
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
