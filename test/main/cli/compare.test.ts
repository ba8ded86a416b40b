import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { recordsHeader } from '../../../src/lab/runs/trialsCsv';
import { folderForTest } from '../../folders';
import { trialWith } from '../../lab/trial/trials';
import { raftLab } from './raftLab';
import { formatTrials } from '../../lab/runs/recordsCsv';
import { importOne } from '../../lab/runs/importOne';

it('compare names the run that each sentence is about, even if runs share a name', async () => {
  const folder = folderForTest();
  const runIds: string[] = [];
  for (const downtimeMs of [200, 300, 400]) {
    const trials = Array.from({ length: 40 }, (_, trial) =>
      trialWith({ trial, downtimeMs: downtimeMs + trial }),
    );
    const text = recordsHeader() + formatTrials(trials);
    runIds.push(await importOne(folder, { fileName: 'trials.csv', text }, { version: '0.1.0' }));
  }
  const names = [runIds[0]!, runIds[1]!, join(folder, runIds[2]!)];
  const { out } = await raftLab('compare', ...names, '--runs', folder, '--baseline', runIds[1]!);
  expect(out).toContain('2 of 2 runs differ from B trials.');
  expect(out).toMatch(/\nA trials vs B trials\n {2}The median is 100 ms shorter .*\n/);
  expect(out).toMatch(
    /split-vote rates cannot be distinguished .*\(95% CI −[\d.]+ to \+[\d.]+ percentage points\)/,
  );
  expect(out).toMatch(/\nC trials vs B trials\n {2}The median is 100 ms longer .*\n/);
});

it('compare first names the assumptions that all runs share', async () => {
  const folder = folderForTest();
  const runs: string[] = [];
  for (const flag of ['--pre-vote', '--no-pre-vote']) {
    const { out } = await raftLab(`measure --engine simulation --trials 20 --json ${flag} --out`, folder);
    runs.push(JSON.parse(out).runFolder);
  }
  const { out } = await raftLab('compare', ...runs);
  expect(out.split('\n')[3]).toBe(
    'All runs: Leader crash · 5 nodes · 150–300 ms · write 1 ms · CheckQuorum off',
  );
});

it.each([
  [0, false, 'The runs cannot be distinguished.'],
  [500, true, 'B trials differs from A trials in p99 downtime.'],
])(
  'compare and its report give one verdict if the slowest trials take %i ms longer',
  async (ms, differs, verdict) => {
    const folder = folderForTest();
    const runs: string[] = [];
    for (const addedMs of [0, ms]) {
      const trials = Array.from({ length: 600 }, (_, trial) =>
        trialWith({ trial, downtimeMs: 200 + trial + (trial >= 582 ? addedMs : 0) }),
      );
      const file = { fileName: 'trials.csv', text: recordsHeader() + formatTrials(trials) };
      runs.push(join(folder, await importOne(folder, file, { version: '0.1.0' })));
    }
    const { out } = await raftLab('compare', ...runs);
    expect(out).toContain(verdict);
    expect(out.includes('The p99 downtime is 500 ms longer')).toBe(differs);
    expect(JSON.parse((await raftLab('compare --json', ...runs)).out)).toMatchObject({ differs, tests: 4 });
    await raftLab('report', ...runs, '--out', join(folder, 'page.html'));
    expect(await readFile(join(folder, 'page.html'), 'utf8')).toContain(verdict);
  },
);

it.each([
  {
    change: (rows: string[]) => rows.slice(0, 11),
    words: 'trials.csv is truncated: 10 of 40 trials are left.',
  },
  {
    change: (rows: string[]) => [...rows, ...rows.slice(-2)],
    words: 'trials.csv has 42 trials, but 40 were recorded.',
  },
])('compare reports a damaged run as text, as JSON and in the report: $words', async ({ change, words }) => {
  const folder = folderForTest();
  const imported = (runId: string) => {
    const text =
      recordsHeader() + formatTrials(Array.from({ length: 40 }, (_, trial) => trialWith({ runId, trial })));
    return importOne(folder, { fileName: 'trials.csv', text }, { version: '0.1.0' });
  };
  const ids = [await imported('one'), await imported('another')];
  const runs = ids.map((id) => join(folder, id));
  const [trials, page] = [join(runs[1]!, 'trials.csv'), join(folder, 'page.html')];
  await writeFile(trials, change((await readFile(trials, 'utf8')).split(/(?<=\n)/)).join(''));

  const sentence = `Run ${ids[1]!} is damaged: ${words}`;
  expect((await raftLab('compare', ...runs)).out).toContain(sentence);
  expect(JSON.parse((await raftLab('compare --json', ...runs)).out)).toMatchObject({
    runs: [{ damage: null }, { damage: { words } }],
  });
  expect((await raftLab('report', ...runs, '--out', page)).err).toBe(`${sentence}\n`);
  expect(await readFile(page, 'utf8')).toContain(sentence);
});

it('the report of a comparison gives no total that would count a copy twice', async () => {
  const folder = folderForTest();
  const text = recordsHeader() + formatTrials(Array.from({ length: 40 }, (_, trial) => trialWith({ trial })));
  const imported = async () =>
    join(folder, await importOne(folder, { fileName: 'a.csv', text }, { version: '0.1.0' }));
  const page = join(folder, 'page.html');
  await raftLab('report', await imported(), await imported(), '--out', page);
  expect(await readFile(page, 'utf8')).toMatch(/2 runs, compared with.*repeats 40 trials/s);
});

it('compare explains that it needs at least two runs', async () => {
  for (const line of ['compare', 'compare one']) {
    expect((await raftLab(line)).err).toBe('A comparison needs at least two runs, by folder or id.\n');
  }
});
