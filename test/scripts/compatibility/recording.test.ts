import { readFile, writeFile } from 'node:fs/promises';
import { release } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { neutralise, privateWordsIn } from '../../../scripts/compatibility/privacy.mjs';
import { RECIPE } from '../../../scripts/compatibility/recipe.mjs';
import { inputsOf, releasedSets, settingsOf } from '../../../scripts/compatibility/sets.mjs';
import { preferencesSchema } from '../../../src/shared/contract/preferences';
import { folderForTest } from '../../folders';

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});

it('the released sets are numbered without a gap', () => {
  const names = releasedSets().map(({ name }) => name);
  expect(names.length).toBeGreaterThanOrEqual(5);
  expect(names).toEqual(names.map((_, index) => `format-${index + 1}`));
});

it.each([
  ['predict --nodes 3', true],
  ['diagnose logs', true],
  ['report runs/first', false],
  ['sweep --resume=sweeps/first', false],
  ['advise --latency empirical:inputs/units.txt', false],
])('sets 9 and 10 give `%s` the same input: %s', (line, isSame) => {
  const inputs = releasedSets().map((set) => JSON.stringify(inputsOf(set, { args: line.split(' ') })));
  expect(inputs[8] === inputs[9]).toBe(isSame);
});

it('every section of the settings is in a released set, or else must be added to the recipe', () => {
  const covered = Object.assign({}, ...releasedSets().map(settingsOf), RECIPE.settings);
  expect(Object.keys(covered).sort()).toEqual(Object.keys(preferencesSchema.shape).sort());
});

it.each(['/scratch/a+b', String.raw`C:\Users\Name\Temp`])(
  'the folder %s and the kernel release are replaced in JSON files',
  async (scratch) => {
    const path = join(folder, 'run.json');
    await writeFile(path, JSON.stringify({ folder: `${scratch}/set-a1/runs`, release: release() }, null, 2));
    expect(privateWordsIn(folder, scratch)).toContain(`run.json contains ${scratch}`);
    neutralise(folder, scratch);
    expect(JSON.parse(await readFile(path, 'utf8'))).toEqual({
      folder: '/home/user/lab/runs',
      release: '0.0.0',
    });
    expect(privateWordsIn(folder, scratch)).toEqual([]);
  },
);

it('a word that released sets contain is not private', async () => {
  await writeFile(join(folder, 'trials.csv'), 'leader-crash,no-such-word');
  expect(privateWordsIn(folder, 'leader-crash')).toEqual([]);
  expect(privateWordsIn(folder, 'no-such-word')).toEqual(['trials.csv contains no-such-word']);
});
