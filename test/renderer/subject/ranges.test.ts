import { parse } from 'csv-parse/sync';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { recommendRange } from '../../../src/lab/predict/recommendRange';
import { useRunsStore } from '../../../src/renderer/state/runs/runsStore';
import { useCurveStore } from '../../../src/renderer/state/subject/curveStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { withFlushes } from '../../../src/shared/experiment/chargedWrites';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { click, oneWindow } from '../support';
import { storedRun } from './storedRun';

const { start, lastCall } = oneWindow();

let saved;
beforeEach(() => {
  saved = [];
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('')));
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => `blob:${saved.push(blob)}`);
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
});

const recommend = ({ settings, target }) =>
  Promise.resolve(recommendRange(clusterQuestion(settings, target)));
async function live(runs) {
  const open = await start({ settings: FIRST_SETTINGS, runs, recommend });
  await open.pass(1500);
  return open;
}
const textOf = (cell) =>
  [...cell.childNodes]
    .map((node) =>
      node.nodeType === Node.COMMENT_NODE ? '' : `${node.nodeName === 'SMALL' ? ' ' : ''}${node.textContent}`,
    )
    .join('')
    .replaceAll(/\s+/g, ' ')
    .trim();
const table = () =>
  [...document.querySelectorAll('table.ranges tbody tr')].map((row) =>
    [...row.children].map((cell) => textOf(cell)).join(' | '),
  );
const lastCsv = async () =>
  parse<Record<string, string>>(await saved.at(-1).text(), { columns: true, bom: true });
const three = () => [
  storedRun(300, 58, 1000),
  storedRun(500, 12, 1000, 455),
  storedRun(700, 8, 1000, 760, { electionTimeoutMinMs: 300, heartbeatMs: 75 }),
];

describe('the table on Live', () => {
  it('starts with the current and the recommended range, and nothing to export', async () => {
    const { button } = await live([]);
    expect(table()).toEqual(['▸150–300 ms | not measured: press M', '150–500 ms★ | not measured: press U']);
    expect(button('Export table').getAttribute('aria-disabled')).toBe('true');
  });

  it('lists ranges of every minimum, but not of other settings, and says which is best', async () => {
    const { text } = await live([...three(), storedRun(400, 1, 1000, 460, { nodes: 3 })]);
    expect(table()).toEqual([
      '▸150–300 ms | 5.8% 4.5–7.4% | 232 | 460 440–480 | 1000',
      '150–500 ms★✓ | 1.2% 0.69–2.1% | 232 | 455 435–475 | 1000',
      '300–700 ms | 0.80% 0.41–1.6% | 232 | 760 740–780 | 1000',
    ]);
    expect(text()).toContain(
      'Best measured: 150–500 ms. 150–300 ms splits more votes; 300–700 ms has a longer p99 downtime.',
    );
  });

  it('exports one row per range, and all their trials', async () => {
    const { button } = await live(three());
    await click(button('Export table'));
    expect(await lastCsv()).toMatchObject([
      { label: '150-300 ms', split: '58', current: 'true', recommended: 'false', best_measured: 'false' },
      {
        label: '150-500 ms',
        downtime_p99_ms: '455',
        current: 'false',
        recommended: 'true',
        best_measured: 'true',
      },
      { label: '300-700 ms', election_timeout_min_ms: '300', run_id: 'run-700' },
    ]);
    await click(button('More export options'));
    await click(button('All trials CSV'));
    expect((lastCall('exportPool') as { parts: unknown }).parts).toEqual(
      ['run-300', 'run-500', 'run-700'].map((runId) => ({ runId })),
    );
  });

  it('restores a row with its heartbeat, and leaves the faults in force', async () => {
    const other = storedRun(900, 5, 1000, 900, { electionTimeoutMinMs: 200, heartbeatMs: 40 });
    const { button, lab, pass, press } = await live([other]);
    expect(table().at(-1)).toMatch(/^200–900 ms ?heartbeat 40 ms/);
    await press('k');
    await pass(1000);
    await click(button('200–900 ms'));
    await pass(500);
    expect(lab.cluster!.settings).toMatchObject({ electionTimeoutMaxMs: 900, heartbeatMs: 40 });
    expect(lastCall('startCluster')).toBeUndefined();
  });

  it.each([
    ['another machine', (run) => ({ ...run, origin: { machine: 'M1' } }), 'on M1'],
    [
      'kills',
      (run) => ({ ...run, experiment: { ...withFlushes(run.experiment), fast: undefined } }),
      'kill, parallel clusters',
    ],
  ])('keeps the trials of %s in a row of their own, and out of the answer', async (_, change, words) => {
    const { text } = await live([
      change(storedRun(300, 500, 2000, 460, { seed: 2 })),
      storedRun(300, 58, 1000),
    ]);
    expect(table().filter((row) => row.includes(words))).toEqual([expect.stringMatching(/25\.0%.*2000$/)]);
    expect(text()).toContain('58 of 1000 leader crashes');
    expect(text()).not.toContain('Best measured');
  });

  it('keeps its rows and the curve during a fast measurement with charged writes', async () => {
    const { lab, pass } = await live(three());
    await lab.measure({ trials: 100, crash: 'kill', fast: true, seed: 9 });
    await pass(2000);
    expect(table()).toHaveLength(4);
    expect(table().join()).toMatch(/▸150–300 ms ?measuring.*150–500 ms★/);
    expect(useCurveStore().lines[0]).toHaveLength(6);
  });
});

describe('a comparison under Runs', () => {
  async function compare(runs) {
    const open = await live(runs);
    await click(open.button('Runs'));
    await useRunsStore().show(['compare', ...runs.map(({ runId }) => runId)]);
    await open.pass(200);
    return open;
  }

  it('leads with the table, pools equal runs, says so, and exports the table', async () => {
    const { press } = await compare([storedRun(300, 5, 100, 460, { seed: 2 }), ...three()]);
    expect(lastCall('compareRuns')).toMatchObject({
      runIds: ['run-300', 'run-500', 'run-700'],
      baseline: 'run-300',
      pooled: [['run-300', 'run-300-2']],
    });
    expect(table().map((row) => row.split(' | ')[0])).toEqual([
      expect.stringMatching(/^150–300 ms ?2 equal runs pooled$/),
      '150–500 ms',
      '300–700 ms',
    ]);
    await press('e');
    expect((await lastCsv()).map((row) => row['pooled_runs'])).toEqual([
      'run-300 run-300-2',
      'run-500',
      'run-700',
    ]);
  });

  it('keeps runs apart if all are equal', async () => {
    await compare([storedRun(300, 58, 1000), storedRun(300, 5, 100, 460, { seed: 2 })]);
    expect(lastCall('compareRuns')).toMatchObject({ runIds: ['run-300', 'run-300-2'], pooled: [] });
  });
});
