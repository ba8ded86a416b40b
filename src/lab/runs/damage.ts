import { createReadStream, statSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../../shared/basics/errors';
import { asClause, count, plural } from '../../shared/basics/format';
import { migratedSummary } from '../../shared/migrations/summary';
import type { Damage } from '../../shared/results/runs/run';
import type { RunSummary } from '../../shared/results/runStatistics';
import { digestOfRun } from './digestFile';
import { RUN_FILES } from './folder';
import type { OpenRun } from './openRun';
import { isBeingWritten } from './resultLock';
import { readSummary, withStoredFacts, type StoredSummary } from './summaryFile';

interface RunState {
  /** Summary of the surviving trials, or summary.json if all trials are lost. Null if there is neither. */
  readonly summary: RunSummary | null;
  readonly damage: Damage | null;
}

/** Cross-checks a run's files for damage. Data lost from one file is recovered from the others where possible. */
export async function stateOfRun({ folder, file, settings }: OpenRun): Promise<RunState> {
  const { trials: requested, precision } = file.experiment;
  const stored = await readSummary(folder);
  const known = typeof stored === 'string' ? null : stored;
  if (known !== null && (await hasAllTrials(folder, known))) {
    const recount = async () => (await summaryOfTrials(folder)).summary;
    const summary = await migratedSummary(known.summary, file.experiment, recount);
    return { summary, damage: damageOf(settings, summary.trials, null) };
  }
  const { summary, problem } = await summaryOfTrials(folder);
  // A new run's files are created one by one, so a missing file is not damage yet.
  if (summary === null && stored === 'missing' && (await isBeingWritten(folder)))
    return { summary, damage: null };
  const left = summary?.trials ?? 0;
  // Without summary.json the run is in progress or its process was killed, so the expected trial count is unknown.
  const hasPlan = precision === null && settings !== 'lost';
  const were = known?.summary.trials ?? (stored === 'damaged' && hasPlan ? requested : left);
  const lost = left < were ? `${problem ?? 'trials.csv is truncated'}: ${leftOf(left, were)}` : problem;
  const surplus =
    known !== null && left > were
      ? `trials.csv has ${plural(left, 'trial')}, but ${count(were)} were recorded`
      : null;
  return {
    summary:
      left === 0 ? (known?.summary ?? null) : summary && withStoredFacts(summary, known?.summary ?? null),
    damage: damageOf(settings, left, lost ?? surplus),
  };
}

function leftOf(left: number, were: number): string {
  return `${count(left)} of ${plural(were, 'trial')} ${left === 1 ? 'is' : 'are'} left`;
}

const SETTINGS_IN_WORDS = {
  whole: null,
  rebuilt: 'experiment.json is lost: only the settings in trials.csv are known',
  lost: 'experiment.json is lost, and no trial records the settings',
} as const satisfies Record<OpenRun['settings'], string | null>;

function damageOf(settings: OpenRun['settings'], trialsLeft: number, trials: string | null): Damage | null {
  const problems = [trials, SETTINGS_IN_WORDS[settings]].filter((problem) => problem !== null);
  if (problems.length === 0) return null;
  return { words: `${problems.join('. ')}.`, trialsLeft, settings };
}

async function hasAllTrials(folder: string, { summary, trialsBytes }: StoredSummary): Promise<boolean> {
  const path = join(folder, RUN_FILES.trials);
  const bytes = sizeOf(path);
  if (bytes === null) return false;
  return bytes === trialsBytes || summary.trials === (await rowsIn(path, bytes).catch(() => null));
}

function sizeOf(path: string): number | null {
  try {
    const found = statSync(path);
    return found.isFile() ? found.size : null;
  } catch {
    return null;
  }
}

/** Row counts by path, for runs whose summary.json lacks the size of trials.csv or records another size. */
const counted = new Map<string, { readonly bytes: number; readonly rows: number }>();

/** Counts the complete rows of a trials CSV, excluding the header. Assumes that no field contains a line break. */
async function rowsIn(path: string, bytes: number): Promise<number> {
  const before = counted.get(path);
  if (before?.bytes === bytes) return before.rows;
  let lines = 0;
  for await (const chunk of createReadStream(path, { highWaterMark: 1 << 20 }) as AsyncIterable<Buffer>) {
    for (let at = chunk.indexOf('\n'); at !== -1; at = chunk.indexOf('\n', at + 1)) lines += 1;
  }
  const rows = Math.max(0, lines - 1);
  counted.set(path, { bytes, rows });
  return rows;
}

async function summaryOfTrials(
  folder: string,
): Promise<{ readonly summary: RunSummary | null; readonly problem: string | null }> {
  try {
    return { summary: (await digestOfRun(folder)).summary, problem: null };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { summary: null, problem: asClause(error.message) };
  }
}
