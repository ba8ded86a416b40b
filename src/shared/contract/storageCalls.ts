import { z } from 'zod';
import { resultIdSchema } from '../results/resultId';
import {
  clusterRunsSchema,
  runSearchSchema,
  type ClusterRun,
  type ListedRun,
  type RunListing,
} from '../results/runs/listing';
import { runIdSchema } from '../results/runs/run';
import type { DeletedResult, Deletion, TrashContents } from '../results/trash';
import { sweepIdSchema } from '../sweep/sweepData';
import { call } from './call';

/** An undo token is the name of a folder in the trash. */
const undoTokenSchema = resultIdSchema;

/** The part of `CALLS` that lists, deletes and restores stored results. */
export const STORAGE_CALLS = {
  /** Reads the runs folder. `findRuns` and `runsOfCluster` answer as of the last such call. */
  listRuns: call().answers<RunListing>(),
  /** Returns the ids of the matching runs, in order. */
  findRuns: call(runSearchSchema).answers<readonly string[]>(),
  /** Skips runs that no longer exist. */
  describeRuns: call(z.array(runIdSchema).readonly()).answers<readonly ListedRun[]>(),
  /** Returns the runs that Live can show for a cluster, with any timeouts and faults. */
  runsOfCluster: call(clusterRunsSchema).answers<readonly ClusterRun[]>(),

  /** Moves a run to the trash, from which it can be restored for a week. */
  deleteRun: call(runIdSchema).answers<Deletion>(),
  restoreRun: call(undoTokenSchema),
  /** Moves a sweep that is not running to the trash. */
  deleteSweep: call(sweepIdSchema).answers<Deletion>(),
  restoreSweep: call(undoTokenSchema),
  /** Erases a run or sweep for which the trash has no room. */
  eraseResult: call(z.strictObject({ kind: z.enum(['run', 'sweep']), id: runIdSchema })),
  readTrash: call().answers<TrashContents>(),
  /** Lists the deleted runs and sweeps, latest deletion first. Unlike `readTrash`, it opens each of them. */
  listTrash: call().answers<readonly DeletedResult[]>(),
  emptyTrash: call(),
} as const;

export type StorageCall = keyof typeof STORAGE_CALLS;
