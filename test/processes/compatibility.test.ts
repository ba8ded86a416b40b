import { appendFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { recordSet } from '../../scripts/compatibility/recordSet.mjs';
import { expectedOf, readSet, settingsOf } from '../../scripts/compatibility/sets.mjs';
import { flagsOf } from '../../scripts/compatibility/shapes.mjs';
import { run } from '../../scripts/lib/run.mjs';
import { folderForSuite, folderForTest } from '../folders';
import { finishIn } from './terminal';

const folder = folderForSuite();
const recording = join(folder, 'next');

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

/** Writes a set that has only flags, words and names of the schema. */
async function earlierSet(
  name: string,
  { flags, words = {}, schema = [] as string[], flagsAnywhere = false },
) {
  const set = join(folder, name);
  const files = {
    release: { version: '0.0.1', commit: null, borrowed: {}, flagsAnywhere },
    expected: { runs: {}, sweeps: {}, flags, schema },
    words,
  };
  await mkdir(set);
  for (const [file, json] of Object.entries(files))
    await writeFile(join(set, `${file}.json`), JSON.stringify(json));
  return readSet(set);
}

/** Records one run, one sweep, one section of the settings, one experiment file and two calls. */
async function recordSmallSet(set: string, earlier): Promise<void> {
  const experiments = join(folder, 'experiments');
  await mkdir(experiments);
  await writeFile(join(experiments, 'old.yaml'), 'cluster: { nodes: 3 }\n');
  const simulated = (line: string) => `${line} --engine simulation --trials 5`.split(' ');
  const recipe = {
    stored: { crash: simulated('measure'), sweep: simulated('sweep --vary nodes=3,5') },
    settings: { theme: 'dark' },
    experiments,
    borrowed: { 'traces/violated.jsonl': 'released/format-2/traces/violated.jsonl' },
    callsOn: () => ({
      measurePause: { args: simulated('measure --kind leader-pause --json'), files: true },
      check: { args: ['check', 'traces/violated.jsonl', '--json'], exit: 1 },
    }),
  };
  await recordSet(set, recipe, earlier);
}

// The recording fails unless the build passes the new set.
beforeAll(async () => {
  const { out } = await finishIn(folder, 'label', '--help');
  await recordSmallSet(recording, [
    await earlierSet('loose', { flags: { measure: ['--fast'] }, flagsAnywhere: true }),
    await earlierSet('strict', {
      flags: { measure: ['--trials'], label: flagsOf(out) },
      words: { sweep: ['loss'] },
      schema: ['nodes'],
    }),
  ]);
});

it('a recorded set leaves out what an earlier set checks as strictly', () => {
  const recorded = readSet(recording);
  const { flags, schema } = expectedOf(recorded);
  const among = (list, ...words) => words.filter((word) => list.includes(word));
  expect(among(flags['measure'], '--fast', '--seed', '--trials')).toEqual(['--fast', '--seed']);
  expect(flags['sweep']).toContain('--trials');
  expect(flags).not.toHaveProperty('label');
  expect(among(recorded.words['sweep'], 'latency', 'loss')).toEqual(['latency']);
  expect(among(schema, 'cluster', 'nodes')).toEqual(['cluster']);
  expect(settingsOf(recorded)).toEqual({ theme: 'dark' });
});

it('a recorded set fails the check for each promise that the build does not keep', async () => {
  const set = join(folderForTest(), 'next');
  await cp(recording, set, { recursive: true });

  await edit(join(set, 'calls.json'), (calls) => (calls.check.exit = 0));
  await edit(join(set, 'expected.json'), (expected) => {
    const [runId = ''] = Object.keys(expected.runs);
    const { measurePause } = expected.calls;
    expect(expected.flags.measure).toContain('--fast');
    expected.runs[runId].summary.trials = 6;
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
    expect.stringMatching(/-crash\.summary\.trials: was 6, is 5$/),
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
