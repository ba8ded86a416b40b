import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { RECIPE } from '../../scripts/compatibility/recipe.mjs';
import { recordSet } from '../../scripts/compatibility/recordSet.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { folderForTest } from '../folders';

let folder: string;

beforeEach(() => {
  folder = folderForTest();
});

async function compatibility(...args: string[]) {
  let said = '';
  const code = await run(process.execPath, ['scripts/compatibility.mjs', ...args], {
    onOutput: (text) => (said += text),
  });
  return { code, said };
}

async function edit(path: string, change: (json) => void): Promise<void> {
  const json = JSON.parse(await readFile(path, 'utf8'));
  change(json);
  await writeFile(path, JSON.stringify(json));
}

/** Records two calls of the release's recipe, on one run, one sweep and one experiment file. */
async function recordSmallSet(set: string): Promise<void> {
  const experiments = join(folder, 'experiments');
  await mkdir(experiments);
  await writeFile(join(experiments, 'old.yaml'), 'cluster: { nodes: 3 }\n');
  const { measurePause, check } = RECIPE.callsOn(String);
  await recordSet(set, {
    ...RECIPE,
    experiments,
    stored: { real: RECIPE.stored['crash']!, sweep: RECIPE.stored['simulated-sweep']! },
    callsOn: () => ({ measurePause: measurePause!, check: check! }),
  });
}

it('a recorded set fails the check for each promise that the build does not keep', async () => {
  const set = join(folder, 'next');
  // The recording fails unless the build passes the new set.
  await recordSmallSet(set);

  await edit(join(set, 'calls.json'), (calls) => (calls.check.exit = 0));
  await edit(join(set, 'expected.json'), (expected) => {
    const [runId = ''] = Object.keys(expected.runs);
    const { measurePause } = expected.calls;
    expect(expected.flags.measure).toContain('--fast');
    expected.runs[runId].summary.trials = 51;
    expected.flags = { measure: [...expected.flags.measure, '--removed'] };
    expected.schema.push('removed');
    measurePause.keys['.removed'] = 'number';
    measurePause.files['trials.csv'].push('removed');
  });
  await edit(join(set, 'words.json'), (words) => words.sweep.push('removed-name'));
  await edit(join(set, 'runs/settings.json'), (settings) => (settings.theme = 'removed'));
  await appendFile(join(set, 'experiments/old.yaml'), 'removed: true\n');

  const { code, said } = await compatibility(set);
  expect(code).toBe(1);
  expect(said.split('\n').filter((line) => line.startsWith('next: '))).toEqual([
    expect.stringMatching(/calls\.check: raft-lab check .* exited with 1/),
    expect.stringMatching(/-real\.summary\.trials: was 51, is 50$/),
    'next: schema.removed: gone',
    'next: calls.measurePause.removed: gone',
    'next: calls.measurePause.trials.csv.removed: the column is gone',
    expect.stringMatching(/raft-lab (measure --removed|sweep removed-name): no longer in its help$/),
    expect.stringMatching(/raft-lab (measure --removed|sweep removed-name): no longer in its help$/),
    expect.stringMatching(/run old\.yaml: raft-lab run .* exited with 2/),
    'next: settings.theme: was "removed", is undefined',
    'next: settings.json: set aside as damaged',
  ]);
  expect(said).toMatch(/\n\d+ checks, 10 broken\n$/);
});

it.each([
  [['--recrod'], /Unknown option '--recrod'/],
  [['--record'], /argument missing/],
  [['--record', 'a', 'b'], /--record takes one folder/],
  [['--record', tmpdir()], /exists already/],
  [['no-such-folder'], /no-such-folder is not a set/],
])('npm run compatibility refuses %j', async (args, reason) => {
  expect(await compatibility(...args)).toEqual({ code: 2, said: expect.stringMatching(reason) });
});
