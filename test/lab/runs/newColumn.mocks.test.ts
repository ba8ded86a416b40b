import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { rowSettings } from '../../../src/lab/runs/settingColumns';
import { TRIALS_COLUMN_NAMES, TRIALS_HEADER } from '../../../src/lab/runs/trialsCsv';
import { TrialWriter } from '../../../src/lab/runs/trialWriter';
import { upgradedRows } from '../../../src/lab/runs/upgradeTrials';
import { summarise } from '../../../src/lab/trial/summary';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { trialWith } from '../trial/trials';
import { cellsCsvOf } from '../sweep/cellsCsvOf';

// A setting that comes early in the table of settings gets a new column.
vi.mock('../../../src/shared/settings/setting', async (original) => {
  const real = await original<typeof import('../../../src/shared/settings/setting')>();
  return {
    ...real,
    setting: (id, definition) =>
      real.setting(id, id === 'nodes' ? { ...definition, column: 'servers' } : definition),
  };
});

const experiment = experimentSchema.parse({});
const run = { experiment, versions: { raftLab: '1', node: '20' } };
const trials = [trialWith({ trial: 0 }), trialWith({ trial: 1 })];
const csv = TRIALS_HEADER + String(new TrialWriter(rowSettings(run)).encode(trials));

it('a new setting’s column comes last in trials.csv', () => {
  expect(csv).toMatch(
    /^[^\n]*,stretch,transport,blocking_writes,failure,availability,share_without_commits,servers\r\n([^\n]*,,1,,,,,,5\r\n){2}$/,
  );
  expect(TRIALS_COLUMN_NAMES.filter((name) => name === 'servers')).toHaveLength(1);
});

it('a new setting’s column comes last in cells.csv', () => {
  const summary = summarise(trials, null);
  const cells = cellsCsvOf([], [{ cell: 0, runId: 'a', state: 'done', values: [], experiment, summary }]);
  expect(cells).toMatch(
    /^[^\n]*,stretch,transport,blocking_writes,failure,availability,share_without_commits,servers\r\n[^\n]*,5\r\n$/,
  );
});

it.each([1, 2, 3, 4, 5])(
  'a stored trials.csv without its last %i columns gets them on export',
  async (count) => {
    const folder = await mkdtemp(join(tmpdir(), 'raft-lab-columns-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const path = join(folder, 'trials.csv');
    await writeFile(path, csv.replaceAll(new RegExp(`(,\\w*){${count}}\r\n`, 'g'), '\r\n'));
    let upgraded = TRIALS_HEADER;
    for await (const piece of upgradedRows(path, run)) upgraded += String(piece);
    expect(upgraded).toBe(csv);
  },
);

it('a stored trials.csv that was sorted is exported with its experiment once, in the first row', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'raft-lab-columns-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'trials.csv');
  const [header, ...rows] = csv
    .replaceAll(/,\w*\r\n/g, '\r\n')
    .trimEnd()
    .split('\r\n');
  await writeFile(path, `${[header, ...rows.reverse()].join('\r\n')}\r\n`);
  const exported = (await Array.fromAsync(upgradedRows(path, run), String)).join('').trimEnd().split('\r\n');
  expect(exported.map((row) => row.includes('"{'))).toEqual([true, false]);
});
