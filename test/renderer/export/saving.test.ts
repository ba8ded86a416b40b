import { createPinia, setActivePinia } from 'pinia';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { useLabStore } from '../../../src/renderer/state/cluster/labStore';
import { useSaving } from '../../../src/renderer/state/export/saving';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { splitRatesFigure } from '../../../src/shared/figures/comparedFigure';
import type { Chart } from '../../../src/shared/figures/plot';
import { FakeLab } from '../fakeLab';
import { settle, stubBrowser } from '../support';

const chart: Chart = {
  ...splitRatesFigure([]),
  data: () => ({
    columns: { run: String, downtime_ms: String },
    rows: [
      ['=1+1', -1.5],
      ['a, "b"', null],
    ],
  }),
};

let lab: FakeLab;
beforeEach(async () => {
  stubBrowser();
  setActivePinia(createPinia());
  lab = new FakeLab();
  useLabStore().connect(lab.connect);
  await settle();
});
afterEach(() => {
  vi.unstubAllGlobals();
});

async function messages(): Promise<string[]> {
  await settle();
  return useToastStore().toasts.map(({ kind, text }) => `${kind}: ${text}`);
}

describe('an exported chart file', () => {
  it('has a name that is valid on every operating system', () => {
    for (const name of ['Ünsplit =votes 🗳', '🗳']) useSaving().saveChart(chart, name, 'svg');
    expect(lab.exports.files.map(({ fileName }) => fileName)).toEqual(['unsplit-votes.svg', 'chart.svg']);
  });

  it('contains the chart’s points, with units in the header and no spreadsheet formulas', async () => {
    useSaving().saveChart(chart, 'runs', 'csv');
    expect(await messages()).toEqual(['done: runs.csv saved to your downloads — 2 rows']);
    expect(lab.exports.files[0]!.text).toBe(
      'run,downtime_ms,raft_lab_version\r\n\'=1+1,-1.5,0.1.0\r\n"a, ""b""",,0.1.0\r\n',
    );
  });

  it('is not created for a chart without data', async () => {
    useSaving().saveChart({ ...chart, data: () => ({ columns: { x: String }, rows: [] }) }, 'runs', 'csv');
    expect(await messages()).toEqual([
      'problem: runs.csv was not saved. There is no data in this chart yet.',
    ]);
    expect(lab.exports.files).toEqual([]);
  });

  it('is cancelled with the reason if its picture cannot be drawn', async () => {
    const broken = {
      ...chart,
      get layers(): never {
        throw new Error('The chart is gone.');
      },
    };
    useSaving().saveChart(broken, 'runs', 'svg');
    expect(await messages()).toEqual(['problem: runs.svg was not saved. The chart is gone.']);
    expect(await lab.followExport(lab.exports.files[0]!.path)).toEqual({ state: 'cancelled' });
  });

  it('is saved by the browser alone once the lab has ended', async () => {
    const made = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:x');
    lab.lose();
    useSaving().saveChart(chart, 'runs', 'csv');
    expect(await messages()).toEqual(['done: runs.csv saved to your downloads — 2 rows']);
    expect(await made.mock.lastCall![0].text()).toMatch(/^run,downtime_ms/);
  });
});

describe('an export in the desktop app', () => {
  const save = vi.fn();
  beforeEach(() => vi.stubGlobal('raftLab', { save }));

  it('opens its dialog before its content is ready', async () => {
    useSaving().saveTable('ranges', new Promise(() => undefined));
    expect(await messages()).toEqual([]);
    expect(save.mock.calls).toEqual([[lab.exports.files[0]!.path]]);
  });

  it.each([
    [{ state: 'completed', savedAs: '/home/me/a.csv', rows: 3 }, ['done: Saved as /home/me/a.csv — 3 rows']],
    [{ state: 'failed', problem: 'The disk is full.' }, ['problem: a.csv was not saved. The disk is full.']],
    [{ state: 'cancelled' }, []],
  ])('reports the outcome %j', async (outcome, expected) => {
    lab.followExport = () => Promise.resolve(outcome);
    useSaving().saveText('a.csv', '');
    expect(await messages()).toEqual(expected);
  });

  it('reports a failure although the messages of three saved files are still shown', async () => {
    lab.followExport = (savedAs) => Promise.resolve({ state: 'completed', savedAs, rows: null });
    for (const name of ['a.csv', 'b.csv', 'c.csv']) useSaving().saveText(name, '');
    expect(await messages()).toHaveLength(3);
    lab.followExport = () => Promise.resolve({ state: 'failed', problem: 'The disk is full.' });
    useSaving().saveText('d.csv', '');
    expect(await messages()).toContain('problem: d.csv was not saved. The disk is full.');
  });

  it('shows its progress from a second after the dialog until it ends', async () => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0);
    let answer;
    lab.followExport = () => new Promise((resolve) => (answer = resolve));
    const shownAt = async (ms, status) => {
      now.mockReturnValue(ms);
      answer(status);
      await settle();
      return [...useSaving().slow.values()];
    };
    useSaving().saveText('a.csv', '');
    await settle();
    expect(await shownAt(5000, { state: 'choosing' })).toEqual([]);
    expect(await shownAt(5900, { state: 'saving', share: 0.1 })).toEqual([]);
    expect(await shownAt(6000, { state: 'saving', share: 0.2 })).toEqual([{ fileName: 'a.csv', share: 0.2 }]);
    expect(await shownAt(7000, { state: 'cancelled' })).toEqual([]);
  });
});

it('the warnings of a saved export are shown', async () => {
  const outcome = { state: 'completed', savedAs: null, rows: 2, warnings: ['Run b repeats 2 trials of a.'] };
  vi.spyOn(lab, 'followExport').mockResolvedValue(outcome);
  useSaving().saveChart(chart, 'runs', 'csv');
  expect(await messages()).toContain('problem: Run b repeats 2 trials of a.');
});
