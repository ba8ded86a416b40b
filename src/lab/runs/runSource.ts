import { statSync } from 'node:fs';
import { sep } from 'node:path';
import type { z } from 'zod';
import type { RunHead, RunInfo } from '../../shared/results/runs/run';
import { inSlices } from '../basics/inSlices';
import type { RunSource } from './catalog';
import { stateOfRun } from './damage';
import { RUN_FILES, runFolderOf } from './folder';
import { namesIn } from './fileCalls';
import { headOf, newestFirst } from './library';
import { openRun, type OpenRun } from './openRun';
import { isResult } from './recognise';
import { experimentFileSchema, type ExperimentFile } from './runFiles';
import { sharedTitleOf, sharingSettings } from './sharedSettings';

const STAMPED_FILES = [RUN_FILES.experiment, RUN_FILES.about, RUN_FILES.summary, RUN_FILES.trials];

interface Entry {
  readonly stamp: string;
  /** Undefined for a folder that is no run. */
  readonly run?: OpenRun;
  readonly head?: RunHead;
}

/** Reads the runs of a folder. A repeated read opens only the runs whose files have changed. */
export function runsIn(runsFolder: string): RunSource {
  let known = new Map<string, Entry>();

  async function entryOf(runId: string, schema: z.ZodType<ExperimentFile>): Promise<Entry> {
    const folder = runFolderOf(runsFolder, runId);
    const stamp = stampOf(folder);
    const before = known.get(runId);
    if (before?.stamp === stamp) return before;
    if (!isResult(folder, 'run')) return { stamp };
    const run = await openRun(runsFolder, runId, schema);
    return { stamp, run, head: await headOf(run, sharedTitleOf) };
  }

  async function infoOf(runId: string): Promise<RunInfo | null> {
    const { run, head } = await entryOf(runId, experimentFileSchema);
    return run && head ? { ...head, ...(await stateOfRun(run)) } : null;
  }

  return {
    async heads() {
      const schema = sharingSettings();
      const found = new Map<string, Entry>();
      await inSlices(await namesIn(runsFolder), async (name) => {
        const entry = await entryOf(name, schema).catch(() => null);
        if (entry !== null) found.set(name, entry);
      });
      known = found;
      return [...found.values()].flatMap(({ head }) => head ?? []).sort(newestFirst);
    },
    infoOf: (runId) => infoOf(runId).catch(() => null),
    map: inSlices,
  };
}

function stampOf(folder: string): string {
  try {
    return STAMPED_FILES.map((file) => {
      const found = statSync(`${folder}${sep}${file}`, { throwIfNoEntry: false });
      return found && `${found.ino} ${found.size} ${found.ctimeMs}`;
    }).join();
  } catch {
    return 'unreadable';
  }
}
