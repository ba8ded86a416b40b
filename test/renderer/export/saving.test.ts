import { createPinia, setActivePinia } from 'pinia';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { chartFile } from '../../../src/renderer/state/export/chartFile';
import { useSaving } from '../../../src/renderer/state/export/saving';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { splitRatesFigure } from '../../../src/shared/figures/comparedFigure';
import type { Chart } from '../../../src/shared/figures/plot';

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

describe('an exported chart file', () => {
  it('has a name that is valid on every operating system', async () => {
    expect((await chartFile(chart, 'Ünsplit =votes 🗳', 'svg')).fileName).toBe('unsplit-votes.svg');
    expect((await chartFile(chart, '🗳', 'svg')).fileName).toBe('chart.svg');
  });

  it('contains the chart’s points, with units in the header and no spreadsheet formulas', async () => {
    const { content, rows } = await chartFile(chart, 'runs', 'csv');
    expect(rows).toBe(2);
    expect(await content.text()).toBe('run,downtime_ms\r\n\'=1+1,-1.5\r\n"a, ""b""",\r\n');
  });

  it('is not created for a chart without data', async () => {
    const empty = { ...chart, data: () => ({ columns: { x: String }, rows: [] }) };
    await expect(chartFile(empty, 'runs', 'csv')).rejects.toThrow('There is no data in this chart yet.');
  });
});

const NOTHING = new Blob([]);

describe('the message after saving a file', () => {
  beforeEach(() => {
    setActivePinia(createPinia());
    vi.unstubAllGlobals();
  });
  const texts = (): string[] => useToastStore().toasts.map(({ kind, text }) => `${kind}: ${text}`);

  it('in a browser points to the downloads', () => {
    useSaving().saveFile('trials.csv', NOTHING, 3);
    expect(texts()).toEqual(['done: trials.csv saved to your downloads — 3 rows']);
  });

  it('in Electron gives the path or the reason for a failure, and nothing after a cancellation', () => {
    vi.stubGlobal('raftLab', {});
    const { saveFile, heard } = useSaving();
    saveFile('trials.csv', NOTHING, 3);
    expect(texts()).toEqual([]);
    const file = { fileName: 'trials.csv', path: '/home/me/trials.csv' };
    heard({ ...file, state: 'completed' });
    heard({ ...file, path: '', state: 'cancelled' });
    heard({ ...file, state: 'failed', problem: 'The disk is full.' });
    heard({ state: 'of no kind' });
    expect(texts()).toEqual([
      'done: Saved as /home/me/trials.csv',
      'problem: trials.csv was not saved. The disk is full.',
    ]);
  });

  it('names a picture that could not be created, and the reason', async () => {
    await useSaving().saveChart(
      {
        ...chart,
        get layers(): never {
          throw new Error('The chart is gone.');
        },
      },
      'runs',
      'svg',
    );
    expect(texts()).toEqual(['problem: The SVG was not saved. The chart is gone.']);
  });
});
