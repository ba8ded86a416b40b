// @module-tag slow
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { useRunsStore } from '../../../src/renderer/state/runs/runsStore';
import { useCurveStore } from '../../../src/renderer/state/subject/curveStore';
import { useSubjectStore } from '../../../src/renderer/state/subject/subjectStore';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import type { RangeComparison } from '../../../src/shared/contract/calls';
import { withFast } from '../../../src/shared/experiment/chargedWrites';
import { ownConditionsOf } from '../../../src/shared/experiment/ownConditions';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
import { click, oneWindow, showDetails, settle } from '../support';
import { storedRun } from './storedRun';

const { start, opened, lastCall } = oneWindow();

const recommendations = new Map();
function recommend(request) {
  const key = JSON.stringify(request);
  if (!recommendations.has(key))
    recommendations.set(
      key,
      recommendRange(clusterQuestion(describeCluster(request.settings), request.goals)),
    );
  return Promise.resolve(recommendations.get(key));
}
async function live(runs, settings = {}) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...settings }, runs, recommend });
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
const lastCsv = () =>
  parse<Record<string, string>>(opened().lab.exports.files.at(-1)!.text!, { columns: true, bom: true });
const three = () => [
  storedRun(300, 58, 1000),
  storedRun(500, 12, 1000, 455),
  storedRun(700, 8, 1000, 760, { electionTimeoutMinMs: 300, heartbeatMs: 75 }),
];

describe('the table on Live', () => {
  it('starts with the current and the recommended range, which can be exported', async () => {
    const { button } = await live([]);
    expect(table()).toEqual([
      expect.stringMatching(/^150–300 ms current \| [\d.]+% \| 2\d\d \| \d+ \| \d+ \| predicted$/),
      expect.stringMatching(/^150–500 ms recommended \| [\d.]+% \| 2\d\d \| \d+ \| \d+ \| predicted$/),
    ]);
    await showDetails();
    expect(document.querySelector('[aria-label="Predicted and measured"]').textContent).toMatch(
      /pause survived ?75 ms/,
    );
    expect(button(/^Export$/).getAttribute('aria-disabled')).toBe('false');
  });

  it('lists ranges of every minimum, but not of another network, and says which is best', async () => {
    const { text } = await live([...three(), storedRun(400, 1, 1000, 460, { loss: 0.01 })]);
    expect(table().map((row) => row.split(' | ').toSpliced(4, 1).join(' | '))).toEqual([
      '150–300 ms current | 5.8% 4.5–7.4% | 232 | 460 440–480 | 75 ms | 1000',
      '150–500 ms best | 1.2% 0.69–2.1% | 232 | 455 435–475 | 75 ms | 1000',
      '300–700 ms | 0.80% 0.41–1.6% | 232 | 760 740–780 | 225 ms | 1000',
    ]);
    expect(text()).toContain('150–500 ms is best 1.2% split votes against 5.8% at 150–300 ms.');
  });

  it('colours only the recommended range green, even if an unstable one was measured second', async () => {
    const unstable = storedRun(200, 30, 1000, 300, { electionTimeoutMinMs: 60 });
    await live([storedRun(300, 58, 1000), unstable, storedRun(500, 12, 1000, 455)]);
    const { rows } = useTableStore();
    expect(rows[0].stability.risk).toBe('unstable');
    expect(rows.filter(({ colour }) => colour === 'node3').map(({ label }) => label)).toEqual(['150–500 ms']);
  });

  it('applies a measured range after a click on its rate', async () => {
    const { pass } = await live(three());
    await click(document.querySelector('table.ranges tbody tr:last-child td strong'));
    await pass(500);
    expect(table().at(-1)).toMatch(/^300–700 ms current/);
  });

  it('does not give the panel’s stability to a run with loss bursts', async () => {
    const run = storedRun(300, 58, 1000);
    const environment = { ...run.experiment.environment, lossBursts: { meanGapMs: 1000, meanLengthMs: 20 } };
    const { pass } = await live([
      { ...run, experiment: { ...run.experiment, environment } },
      storedRun(500, 12, 1000),
    ]);
    useSubjectStore().selectedId = run.runId;
    await pass(1500);
    for (const rows of [useTableStore().rows, (await useTableStore().obtain()).rows])
      expect(rows.map(({ id, stability }) => [id, stability?.risk])).toEqual([
        ['run-300', undefined],
        ['run-500', null],
      ]);
  });

  it('heads the median and both p99 columns as downtime', async () => {
    await live([]);
    const [upper, lower] = document.querySelectorAll('table.ranges thead tr');
    expect(textOf(upper.querySelector('[colspan="3"]'))).toBe('downtime, ms');
    expect([...lower.children].map(textOf)).toEqual(['median', 'p99', 'bad day']);
  });

  it('gives each range its own bad day', async () => {
    await live([], { electionTimeoutMaxMs: 169 });
    const [narrow, recommended] = table().map((row) => row.split(' | '));
    expect([narrow![0], recommended![0]]).toEqual(['150–169 ms fragile current', '150–500 ms recommended']);
    expect(Number(recommended![4])).toBeLessThan(1000);
    expect(narrow![4]).toMatch(/^(\d{4}|fails)$/);
  });

  it('can be exported while only another range is measured, with predictions and the pause', async () => {
    const { button } = await live([storedRun(200, 380, 1000, 870)]);
    await click(button(/^Export$/));
    const [row, ...others] = lastCsv();
    expect([row, others]).toMatchObject([
      { label: '150-200 ms', pause_survived_ms: '75', fragile: 'true' },
      [
        { source: 'predicted', current: 'true' },
        { source: 'predicted', recommended: 'true' },
      ],
    ]);
    expect(Number(row!['predicted_split_vote_rate'])).toBeCloseTo(0.38, 1);
    expect(Number(row!['bad_day_downtime_p99_ms'])).toBeGreaterThan(
      Number(row!['predicted_downtime_p99_ms']),
    );
  });

  it('exports one row per range, and all their trials', async () => {
    const { button } = await live(three());
    await click(button(/^Export$/));
    expect(lastCsv()).toMatchObject([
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
    expect(table().at(-1)).toMatch(/^200–900 ms, heartbeat 40 ms/);
    await press('k');
    await pass(1000);
    await click(button('200–900 ms'));
    await pass(500);
    expect(lab.cluster!.settings).toMatchObject({ electionTimeoutMaxMs: 900, heartbeatMs: 40 });
    expect(lastCall('startCluster')).toBeUndefined();
  });

  it.each([
    ['another machine', (run) => ({ ...run, origin: { machine: 'M1' } }), 'on M1'],
    ['kills', (run) => ({ ...run, experiment: withFast(run.experiment, false) }), 'kill, parallel clusters'],
  ])('keeps the trials of %s in a row of their own, and out of the answer', async (_, change, words) => {
    const { text } = await live([
      change(storedRun(300, 500, 2000, 460, { seed: 2 })),
      storedRun(300, 58, 1000),
    ]);
    expect(table().filter((row) => row.includes(words))).toEqual([expect.stringMatching(/25\.0%.*2000$/)]);
    expect(text()).toContain('58 of 1000 leader crashes');
    expect(text()).not.toContain('is best');
  });

  it('keeps its rows and the curve during a fast measurement with charged writes', async () => {
    const { lab, pass } = await live(three());
    await lab.measure({ trials: 100, crash: 'kill', fast: true, seed: 9 });
    await pass(2000);
    expect(table()).toHaveLength(3);
    expect(table()[0]).toMatch(/ \+1000$/);
    expect(table().join()).toMatch(/150–300 ms measuring.*150–500 ms recommended/);
    expect(useCurveStore().line).toHaveLength(6);
  });
});

const verdict = () =>
  document.querySelector('[aria-label="Comparison"] [role="status"]')!.textContent.replaceAll(/\s+/g, ' ');
const main = () => [...document.querySelectorAll('.primary')].map((one) => one.textContent.trim());
const [usual, wider] = [storedRun(300, 58, 1000), storedRun(500, 12, 1000, 455)];
const WIDER = { electionTimeoutMaxMs: 500 };

describe('the verdict and the main action', () => {
  it.each([
    [
      'only the current range is measured',
      [usual],
      {},
      /^Recommended: 150–500 ms/,
      'Compare with 150–500 msU',
    ],
    ['only the recommended range is measured', [wider], {}, /^Recommended: 150–500 ms/, 'MeasureM'],
    [
      'the recommended range was measured only on another machine',
      [usual, { ...wider, origin: { machine: 'M1' } }],
      {},
      /^Recommended: 150–500 ms/,
      'Compare with 150–500 msU',
    ],
    ['another range is best', [usual, wider], {}, /^150–500 ms is best/, 'Use 150–500 msU'],
    ['the current range is best', [usual, wider], WIDER, /^150–500 ms is best/, 'Export comparison'],
    [
      'the recommended range measured worse',
      [usual, storedRun(500, 12, 1000, 700)],
      {},
      /^150–300 ms is best/,
      'Export comparison',
    ],
    [
      'the recommended range ties',
      [usual, storedRun(500, 50, 1000)],
      {},
      /^150–500 ms ties with 150–300 ms.*The prediction favours 150–500 ms/,
      'Measure 30 s moreU',
    ],
    [
      'measured ranges are worse than the prediction for the recommended one',
      [usual, storedRun(220, 200, 1000, 600)],
      {},
      /^Recommended: 150–500 ms/,
      'Compare with 150–500 msU',
    ],
    [
      'a measured range is better than the prediction for a longer minimum',
      [wider, storedRun(400, 35, 1000, 600, { electionTimeoutMinMs: 200 })],
      { electionTimeoutMinMs: 200, electionTimeoutMaxMs: 400 },
      /^150–500 ms is best A p99 downtime of 455 ms against 600 ms at 200–400 ms.* But 200–400 ms survives a longer pause/,
      'Use 150–500 msU',
    ],
    [
      'a faster range would depose healthy leaders',
      [wider, storedRun(400, 12, 1000, 330, { electionTimeoutMinMs: 80 })],
      WIDER,
      /^150–500 ms is best 80–400 ms is predicted not to keep a stable leader/,
      'Export comparison',
    ],
  ])('agree when %s', async (_, runs, settings, words, action) => {
    const { text, button } = await live(runs, settings);
    expect([verdict(), main()]).toEqual([expect.stringMatching(words), [action]]);
    const advised = /\d+–\d+/.exec(verdict())![0];
    expect(table().filter((row) => / (best|recommended)/.test(row) && !row.startsWith(advised))).toEqual([]);
    expect(text()).not.toMatch(/[★✓◆]/);
    await click(button('More export options'));
    await click(button('Table CSV'));
    const rows = lastCsv();
    const isListed = rows.some(({ label }) => label === `${advised.replace('–', '-')} ms`);
    expect(rows.map((row) => row['recommended'])).toEqual(
      rows.map(({ label }) => (isListed ? String(label === `${advised.replace('–', '-')} ms`) : '')),
    );
  });

  it('apply the best range with U, without measuring', async () => {
    const { lab, press, pass } = await live([usual, wider]);
    await press('u');
    await pass(200);
    expect([lab.cluster!.settings.electionTimeoutMaxMs, main()]).toEqual([500, ['Export comparison']]);
    expect([lastCall('measure'), lastCall('compareRanges')]).toEqual([undefined, undefined]);
  });

  it('ignore the second click of a double click, which would hit the next action', async () => {
    const { button } = await live([usual, wider], WIDER);
    button('Export comparison').dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 2 }));
    await settle();
    expect(opened().lab.exports.files).toHaveLength(0);
    button('Export comparison').dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 1 }));
    await settle();
    expect(opened().lab.exports.files).toHaveLength(1);
  });
});

describe('a comparison on real nodes', () => {
  const sides = () =>
    (lastCall('compareRanges') as RangeComparison).ranges.map(({ earlier, isMeasured }) => [
      earlier,
      isMeasured,
    ]);

  it.each([
    [1000, true],
    [150, false],
  ])('counts %i earlier trials, and skips their range: %s', async (trials, isSkipped) => {
    const { press } = await live([storedRun(300, 9, trials)]);
    await press('u');
    expect(sides()).toEqual([
      [[{ runId: 'run-300' }], isSkipped],
      [[], false],
    ]);
  });

  it('measures both ranges again if they tie', async () => {
    const { press } = await live([usual, storedRun(500, 50, 1000)], WIDER);
    await press('u');
    expect(sides()).toEqual([
      [[{ runId: 'run-500' }], false],
      [[{ runId: 'run-300' }], false],
    ]);
  });

  it('has one progress bar and a row per range, and ends with the verdict', async () => {
    const { lab, press, pass, field } = await live([]);
    await press('u');
    lab.comparison!.runs = [wider, usual];
    await pass(100);
    expect(verdict()).toMatch(/^Comparing 2 designs If 150–500 ms is clearly better, it will be applied\./);
    expect(document.body.textContent).toContain('up to 113 s left');
    const colours = () => useTableStore().rows.map(({ colour }) => colour);
    const during = colours();
    expect(table()).toEqual([
      expect.stringMatching(/^150–300 ms measuring \| 5.8%/),
      expect.stringMatching(/^150–500 ms measuring \| 1.2%/),
    ]);
    expect([document.querySelectorAll('[role="progressbar"]').length, field('to').value]).toEqual([1, '300']);
    lab.runs.push(usual, wider);
    await lab.retune(WIDER);
    lab.comparison!.state = 'done';
    await pass(200);
    expect([verdict(), main(), field('to').value]).toEqual([
      expect.stringMatching(/^150–500 ms is best/),
      ['Export comparison'],
      '500',
    ]);
    expect([colours(), new Set(during).size]).toEqual([during, 2]);
  });
});

it('a window that opens during a measurement shows and exports all trials of the other rows', async () => {
  const first = await live([]);
  for (const [trials, seed] of [
    [3, 1],
    [2, 2],
  ]) {
    await first.lab.measure({ trials, crash: 'kill', seed } as never);
    await first.pass(5000);
  }
  first.window.unmount();
  const { lab, pass, button } = await start({
    settings: { ...FIRST_SETTINGS, ...WIDER },
    runs: first.lab.runs,
    recommend,
  });
  await lab.measure({ trials: 100, crash: 'kill', seed: 3 });
  await pass(3000);
  expect(table()[0]).toMatch(/^150–300 ms .* \| 5$/);
  await click(button(/^Export$/));
  expect(lastCsv()).toMatchObject([{ trials: '5' }, { detail: 'measuring' }]);
});

it('a run with a fault gets no row and takes no part in the verdict', async () => {
  const { lab, press, pass, text } = await live([usual, wider]);
  await press('p');
  await pass(1000);
  const conditions = { ...usual.experiment.conditions, ...ownConditionsOf(lab.cluster!.snapshot()) };
  lab.runs.push({
    ...storedRun(300, 280, 1000, 900, { seed: 5 }),
    experiment: { ...usual.experiment, conditions },
  });
  await useRunsStore().list();
  await press('h');
  await pass(1000);
  expect(table()).toEqual([expect.stringContaining('5.8%'), expect.stringContaining('1.2%')]);
  expect([verdict(), text()]).toEqual([
    expect.stringMatching(/^150–500 ms is best/),
    expect.stringContaining('58 of 1000'),
  ]);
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
    expect(lastCsv().map((row) => row['pooled_runs'])).toEqual(['run-300 run-300-2', 'run-500', 'run-700']);
  });

  it('keeps runs apart if all are equal', async () => {
    await compare([storedRun(300, 58, 1000), storedRun(300, 5, 100, 460, { seed: 2 })]);
    expect(lastCall('compareRuns')).toMatchObject({ runIds: ['run-300', 'run-300-2'], pooled: [] });
  });
});
