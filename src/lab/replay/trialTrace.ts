import { join } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import type { TrialTrace } from '../../shared/results/trace';
import { hasSplitVote } from '../../shared/results/trialColumns';
import type { TraceRequest, TrialsOf } from '../../shared/contract/calls';
import { readAbout } from '../runs/about';
import { RUN_FILES } from '../runs/folder';
import { openRun } from '../runs/openRun';
import { findTrial, readTrials } from '../runs/readTrials';
import type { ExperimentFile } from '../runs/runFiles';
import { listTraces, loadTrace } from '../runs/traces';
import { replayInThread } from './replayInThread';
import { cellRunId, CELLS_FOLDER, sweepFolderOf } from '../sweep/sweepFiles';
import { hasUnknownSettings } from '../../shared/results/runs/run';

export interface TraceFolders {
  readonly runs: string;
  readonly sweeps: string;
}

/**
 * Returns the trace of one trial of a run or sweep cell. A simulated trial is replayed; a real trial's trace is loaded
 * from disk.
 *
 * @throws LabError `no-such-run` if the run or the stored trace does not exist; `bad-argument` if a simulated run has
 * no such trial; `unsupported` if the replay differs from the stored result
 */
export async function traceTrial(folders: TraceFolders, request: TraceRequest): Promise<TrialTrace> {
  const { runsFolder, runId } = runOf(folders, request);
  const { folder, file } = await openRun(runsFolder, runId);
  const { experiment } = file;
  const { trial } = request;
  if (experiment.engine !== 'simulation') return await loadTrace(runsFolder, runId, trial);
  if (trial >= experiment.trials) {
    throw new LabError(
      'bad-argument',
      `There is no trial ${trial}: this run has trials 0 to ${experiment.trials - 1}.`,
    );
  }
  const written = await findTrial(folder, trial);
  if (written === null) {
    throw new LabError('bad-argument', `There is no trial ${trial} in this run: the run ended earlier.`);
  }
  const trace = await replayInThread({ experiment, runId }, written);
  if (trace === null) throw await anotherTrial(trial, folder, file);
  return trace;
}

export async function tracedTrials(folders: TraceFolders, of: TrialsOf): Promise<number[]> {
  const { runsFolder, runId } = runOf(folders, of);
  return await listTraces(runsFolder, runId);
}

/** Reading stops at this many split votes, because a simulated run may have a million trials. */
const MAX_SPLIT_VOTES = 100;

/** The first trials that have both a split vote and a timeline. Simulated trials count as having one, by replay. */
export async function splitVoteTrials(folders: TraceFolders, of: TrialsOf): Promise<number[]> {
  const { runsFolder, runId } = runOf(folders, of);
  const { folder, file } = await openRun(runsFolder, runId);
  const traced =
    file.experiment.engine === 'simulation' ? null : new Set(await listTraces(runsFolder, runId));
  if (traced?.size === 0) return [];
  const found: number[] = [];
  for await (const trials of readTrials(join(folder, RUN_FILES.trials))) {
    for (const stored of trials)
      if (hasSplitVote(stored) && (traced?.has(stored.trial) ?? true)) found.push(stored.trial);
    if (found.length >= MAX_SPLIT_VOTES) break;
  }
  return found.slice(0, MAX_SPLIT_VOTES);
}

async function anotherTrial(trial: number, folder: string, file: ExperimentFile): Promise<LabError> {
  const { imported } = await readAbout(folder);
  const by = imported === null ? `Raft Lab ${file.versions.raftLab}` : 'another version of Raft Lab';
  const why =
    hasUnknownSettings(file) || file.thinned
      ? `its run was ${imported === null ? 'rebuilt' : 'imported'} from a CSV, which does not have all ${file.thinned ? 'samples of its delays' : 'settings'}`
      : `it was simulated by ${by}, and this version simulates differently`;
  return new LabError(
    'unsupported',
    `Trial ${trial} cannot be replayed: ${why}. Its results are still valid.`,
  );
}

function runOf({ runs, sweeps }: TraceFolders, request: TrialsOf): { runsFolder: string; runId: string } {
  if ('runId' in request) return { runsFolder: runs, runId: request.runId };
  const { sweepId, cell } = request;
  return { runsFolder: join(sweepFolderOf(sweeps, sweepId), CELLS_FOLDER), runId: cellRunId(cell) };
}
