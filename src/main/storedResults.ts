import { constants } from 'node:os';
import { RunCatalog } from '../lab/runs/catalog';
import { runFolderOf } from '../lab/runs/folder';
import { isSystemError, isThere } from '../lab/runs/fileCalls';
import { headOf, requireRun } from '../lab/runs/library';
import { openRun } from '../lab/runs/openRun';
import { runsIn } from '../lab/runs/runSource';
import { deleteRun, emptyTrash, eraseResult, restoreRun, trashOf } from '../lab/runs/trash';
import { deletedIn } from '../lab/runs/trashList';
import { deleteSweep, restoreSweep, sweepInfo } from '../lab/sweep/library';
import { requireSweep, sweepFolderOf } from '../lab/sweep/sweepFiles';
import type { FileOffers } from '../service/windows/fileOffers';
import type { LabApi } from '../shared/contract/contract';
import { knownStart } from '../shared/results/runs/run';
import type { StorageCall } from '../shared/contract/storageCalls';
import type { Deletion } from '../shared/results/trash';

/** Implements the calls that list, delete and restore stored results. A result cannot be deleted while it is exported. */
export function storedResults(
  runsFolder: string,
  sweepsFolder: string,
  files: FileOffers,
): Pick<LabApi, StorageCall> {
  const catalog = new RunCatalog(runsIn(runsFolder));
  // Open the runs while the window is still loading. The window's own request reports any failure.
  catalog.list().catch(() => undefined);
  return {
    listRuns: () => catalog.list(),
    findRuns: (search) => catalog.find(search),
    describeRuns: (runIds) => catalog.describe(runIds),
    runsOfCluster: (request) => catalog.ofCluster(request),
    async deleteRun(runId) {
      files.requireUnused(runId);
      return deletionOf(runFolderOf(runsFolder, runId), deleteRun(runsFolder, runId));
    },
    async deleteSweep(sweepId) {
      files.requireUnused(sweepId);
      return deletionOf(sweepFolderOf(sweepsFolder, sweepId), deleteSweep(sweepsFolder, sweepId));
    },
    restoreRun: (undoToken) => restoreRun(runsFolder, undoToken),
    restoreSweep: (undoToken) => restoreSweep(sweepsFolder, undoToken),
    async eraseResult({ kind, id }) {
      files.requireUnused(id);
      await eraseResult(kind === 'run' ? requireRun(runsFolder, id) : requireSweep(sweepsFolder, id), kind);
    },
    async readTrash() {
      const [runs, sweeps] = [await trashOf(runsFolder, 'run'), await trashOf(sweepsFolder, 'sweep')];
      const others = [...runs.others, ...sweeps.others];
      return { runs: runs.results, sweeps: sweeps.results, bytes: runs.bytes + sweeps.bytes, others };
    },
    async listTrash() {
      const runs = await deletedIn(runsFolder, 'run', async (folder, id) => {
        const head = await headOf(await openRun(folder, id));
        return { ...head, startedAt: knownStart(head) };
      });
      const sweeps = await deletedIn(sweepsFolder, 'sweep', sweepInfo);
      return [...runs, ...sweeps].sort((a, b) => b.deletedAt.localeCompare(a.deletedAt));
    },
    emptyTrash: () => emptyTrash(runsFolder, 'run').finally(() => emptyTrash(sweepsFolder, 'sweep')),
  };
}

async function deletionOf(folder: string, moved: Promise<string>): Promise<Deletion> {
  try {
    const undoToken = await moved;
    return { undoToken, ...((await isThere(folder)) && { keptFolder: folder }) };
  } catch (error) {
    if (error instanceof Error && isOutOfSpace(error.cause)) return { undoToken: null };
    throw error;
  }
}

function isOutOfSpace(error: unknown): boolean {
  // Node has no code for an exceeded quota, so the system's number identifies that error.
  const isOverQuota = error instanceof Error && 'errno' in error && error.errno === -constants.errno.EDQUOT;
  return isOverQuota || isSystemError(error, 'ENOSPC');
}
