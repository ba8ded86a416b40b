import { join } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import type { Experiment } from '../../shared/experiment/experiment';
import {
  knownStart,
  type Relabel,
  type RunData,
  type RunHead,
  type RunInfo,
} from '../../shared/results/runs/run';
import { titleOfRun } from '../../shared/results/runs/title';
import { spreadOf } from '../../shared/results/spread';
import type { StoredTrial } from '../../shared/results/trialRecord';
import { readAbout, writeAbout } from './about';
import { stateOfRun } from './damage';
import { digestOfRun } from './digestFile';
import { inSlices } from '../basics/inSlices';
import { isResult } from './recognise';
import { noSuchRun, RUN_FILES, runFolderOf } from './folder';
import { namesIn } from './fileCalls';
import { openRun, type OpenRun } from './openRun';
import { originOf } from './runFiles';
import { readTrials } from './readTrials';
import { sharedTitleOf, sharingSettings } from './sharedSettings';
import { withStoredFacts } from './summaryFile';

/** Lists the runs in `runsFolder`, newest first. Skips other and unreadable folders. @throws LabError `io` */
export async function listRuns(runsFolder: string): Promise<RunInfo[]> {
  const schema = sharingSettings();
  const infoOf = async (runId: string): Promise<RunInfo> => {
    const run = await openRun(runsFolder, runId, schema);
    return { ...(await headOf(run, sharedTitleOf)), ...(await stateOfRun(run)) };
  };
  const runs = await inSlices(await namesIn(runsFolder), (name) =>
    isResult(join(runsFolder, name), 'run') ? infoOf(name).catch(() => null) : null,
  );
  return runs.filter((run) => run !== null).sort(newestFirst);
}

export function newestFirst(a: RunHead, b: RunHead): number {
  return b.startedAt.localeCompare(a.startedAt) || b.runId.localeCompare(a.runId);
}

/** Returns the folder of a run. @throws LabError `no-such-run` if that folder holds anything else */
export function requireRun(runsFolder: string, runId: string): string {
  const folder = runFolderOf(runsFolder, runId);
  if (isResult(folder, 'run')) return folder;
  throw noSuchRun(runsFolder, runId);
}

/** Whether a folder holds a run. Reads no trials, and is false for a folder that cannot be read. */
export async function hasRuns(runsFolder: string): Promise<boolean> {
  const names = await namesIn(runsFolder).catch(() => []);
  return names.some((name) => isResult(join(runsFolder, name), 'run'));
}

/**
 * Loads a run for display. Statistics are computed from the trials, so an unfinished run can be loaded too.
 *
 * @param onRead called with the fraction of trials.csv read so far, 0 to 1
 * @throws LabError `no-such-run`, or `bad-file` if the run's trials or settings are lost
 */
export async function loadRun(
  runsFolder: string,
  runId: string,
  onRead?: (share: number) => void,
): Promise<RunData> {
  const run = await openRun(runsFolder, runId);
  const { summary: counted, downtimesMs, rates, trials } = await digestOfRun(run.folder, onRead);
  const state = await stateOfRun(run);
  if (run.settings === 'lost') throw new LabError('bad-file', `${runId}: ${state.damage?.words ?? ''}`);
  const summary = withStoredFacts(counted, state.summary);
  return {
    ...(await headOf(run)),
    damage: state.damage,
    summary,
    spread: spreadOf(downtimesMs, summary.trials),
    rates,
    trials,
  };
}

/** @throws LabError `no-such-run`, or `bad-file` if trials.csv cannot be read */
export async function loadTrials(runsFolder: string, runId: string): Promise<StoredTrial[]> {
  const { folder } = await openRun(runsFolder, runId);
  const trials: StoredTrial[] = [];
  for await (const some of readTrials(join(folder, RUN_FILES.trials))) trials.push(...some);
  return trials;
}

export type WholeRun = Omit<RunData, 'trials'> & { readonly trials: readonly StoredTrial[] };

/** @throws LabError `no-such-run`, or `bad-file` if the run's trials or settings are lost */
export async function loadWholeRun(runsFolder: string, runId: string): Promise<WholeRun> {
  return { ...(await loadRun(runsFolder, runId)), trials: await loadTrials(runsFolder, runId) };
}

/** Returns a run's list entry, which reports damaged files in `damage`. @throws LabError `no-such-run` */
export async function runInfo(runsFolder: string, runId: string): Promise<RunInfo> {
  const run = await openRun(runsFolder, runId);
  return { ...(await headOf(run)), ...(await stateOfRun(run)) };
}

/** Updates a run's name, tags, note and pinned flag. @throws LabError `no-such-run`, `io` */
export async function relabelRun(runsFolder: string, { runId, ...labels }: Relabel): Promise<RunInfo> {
  await writeAbout(requireRun(runsFolder, runId), labels);
  return runInfo(runsFolder, runId);
}

export async function headOf(
  run: OpenRun,
  titleOf: (experiment: Experiment) => string = titleOfRun,
): Promise<RunHead> {
  const { runId, folder, file, settings } = run;
  const { startedAt, experiment, unknownSettings = [], thinned } = file;
  const begunAs = titleOf({ ...experiment, name: file.name === '' ? experiment.kind : file.name });
  const { name = begunAs, tags, note, pinned, imported } = await readAbout(folder);
  return {
    runId,
    name,
    startedAt: knownStart({ startedAt, imported }) ?? startedAt,
    experiment,
    unknownSettings,
    ...(thinned && { thinned }),
    origin: imported === null && settings === 'whole' ? originOf(file) : undefined,
    tags,
    note,
    pinned,
    imported,
  };
}
