// @module-tag slow
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { exportTogether } from '../../../src/lab/runs/exportRun';
import { loadRun } from '../../../src/lab/runs/library';
import { openRun } from '../../../src/lab/runs/openRun';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { needs, pythonWithPandas } from '../../needs';
import { CAPPED, trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

/** Returns the code block of the manual that follows "In LANGUAGE:". */
async function recipeFor(language: string): Promise<string> {
  const manual = await readFile('docs/files.md', 'utf8');
  const [, block] = new RegExp(`^In ${language}:\n((?: {4}.*\n|\n)+)`, 'm').exec(manual)!;
  return block.replaceAll(/^ {4}/gm, '');
}

/** Records a run whose slowest trials are contaminated, and of whose capped trials only some have split. */
async function record(folder: string, trials: number, capped: number): Promise<string> {
  const recorder = await RunRecorder.create(folder, experimentSchema.parse({ trials }), { version: '1' });
  for (let trial = 0; trial < trials; trial++) {
    const downtimeMs = 150 + trial ** 2 / 170;
    const given = { trial, downtimeMs, clean: trial < 0.9 * trials, splitTerms: trial % 7 === 1 ? 2 : 0 };
    await recorder.append(trialWith({ ...given, ...(trial < capped && CAPPED) }), []);
  }
  await recorder.close();
  return recorder.runId;
}

for (const [language, program] of [
  ['pandas', pythonWithPandas()!],
  ['R', 'Rscript'],
]) {
  describe(`the manual’s recipe for ${language}`, needs(language), () => {
    it.each([
      ['contaminated trials', 'trials', 100, 0],
      ['a few capped trials', 'compact', 450, 3],
      ['a p99 just below the capped trials', 'trials', 201, 2],
      ['a p99 among the capped trials', 'trials', 200, 40],
      ['too few trials for a p99', 'trials', 99, 0],
      ['only capped trials', 'trials', 5, 5],
    ] as const)('gives the figures on screen with %s', async (_what, kind, trials, capped) => {
      const folder = folderForTest();
      const runId = await record(folder, trials, capped);
      const file = await exportTogether([await openRun(folder, runId)], kind);
      await writeFile(join(folder, 'trials.csv'), file.open());
      await writeFile(join(folder, 'recipe'), await recipeFor(language));

      const { stdout } = await promisify(execFile)(program, ['recipe'], { cwd: folder });

      const printed = stdout
        .match(/(?<= )([\d.]+|None|NA)/g)!
        .map((word) => (/\d/.test(word) ? Number(word) : null));
      const { splitVoteRate, downtimeMs, clean } = (await loadRun(folder, runId)).summary;
      const { successes, unknown = 0, n } = splitVoteRate;
      const shown = [successes / n, (successes + unknown) / n, downtimeMs.p50, downtimeMs.p99, clean];
      expect(printed).toEqual(shown.map((value) => (value === null ? null : expect.closeTo(value, 2))));
    });
  });
}
