import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { useSweepStore } from '../../../src/renderer/state/experiments/sweepStore';
import { useComparisonStore } from '../../../src/renderer/state/runs/comparisonStore';
import { useRunTableStore } from '../../../src/renderer/state/runs/runTableStore';
import { useRunsStore } from '../../../src/renderer/state/runs/runsStore';
import { useAnswerStore } from '../../../src/renderer/state/subject/answerStore';
import { useCurveStore } from '../../../src/renderer/state/subject/curveStore';
import { useExportStore } from '../../../src/renderer/state/subject/exportStore';
import { useSubjectStore } from '../../../src/renderer/state/subject/subjectStore';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { useVerdictStore } from '../../../src/renderer/state/subject/verdictStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { useViewStore } from '../../../src/renderer/state/view/viewStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { settle, stubBrowser } from '../support';
import { connectDelayed } from './delayedLab';
import { MarkedLab, markOf } from './markedLab';

const WIDER = { ...FIRST_SETTINGS, electionTimeoutMaxMs: 500 };
let lab: MarkedLab;
/** The calls whose replies wait for `release`. */
let late: string[];
let waiting: (() => void)[];

beforeEach(() => {
  stubBrowser();
  [lab, late, waiting] = [new MarkedLab(), [], []];
});
afterEach(() => {
  vi.unstubAllGlobals();
});

async function pass(): Promise<void> {
  for (let frame = 0; frame < 5; frame++) await lab.tell().then(settle);
}

async function open(...measured): Promise<void> {
  lab.runs.push(...measured.map((settings) => lab.newRun(settings)));
  onTestFinished(
    connectDelayed(lab, (name) =>
      late.includes(name) ? new Promise((resolve) => waiting.push(resolve)) : undefined,
    ),
  );
  useCurveStore();
  await pass();
}

/** Delivers the waiting replies, the newest first. */
async function release(): Promise<void> {
  await settle();
  late = [];
  for (const reply of waiting.splice(0).reverse()) {
    reply();
    await pass();
  }
}

const asked = (name: string) => lab.calls.filter((call) => call.name === name).length;

it('a table that is exported before its verdict and predictions equals the complete one', async () => {
  late = ['predict', 'recommend', 'forecast', 'stability'];
  await open(FIRST_SETTINGS, WIDER);
  useExportStore().primary!.save();
  await useTuningStore().change({ latency: { kind: 'fixed', ms: 40 } });
  await release();
  await useTuningStore().change({ latency: FIRST_SETTINGS.latency });
  await pass();
  useExportStore().primary!.save();
  await pass();
  const [early, complete] = lab.exports.files;
  expect(early!.text).toContain('150-500 ms,,true,true,false');
  expect(early!.text).toBe(complete!.text);
});

it('an export during a measurement says that it lacks predictions', async () => {
  await lab.measure();
  await open(WIDER);
  useExportStore().ofLive.table!.save();
  await pass();
  expect(useToastStore().toasts.map(({ text }) => text)).toEqual([
    'The exported table lacks some predictions. Nothing is simulated during a measurement.',
    expect.stringContaining('2 rows'),
  ]);
});

it('the table’s cells come between the sketched and the full curves, and stay when Compare applies its winner', async () => {
  late = ['forecast'];
  await open();
  expect(useCurveStore().line).not.toEqual([]);
  expect([asked('forecast'), asked('predictCurve')]).toEqual([1, 1]);
  await release();
  expect([asked('forecast'), asked('predictCurve')]).toEqual([2, 2]);
  await useVerdictStore().takeOffer();
  await pass();
  late = ['predict', 'recommend', 'forecast'];
  lab.end('done');
  await pass();
  expect(useTableStore().rows).toMatchObject([
    { isCurrent: false, forecast: { badDay: { p99DowntimeMs: markOf(FIRST_SETTINGS) } } },
    { isCurrent: true, forecast: { badDay: { p99DowntimeMs: markOf(WIDER) } } },
  ]);
});

it('a range that is typed while the recommended one is applied is not measured in its place', async () => {
  await open();
  late = ['retune'];
  void useAnswerStore().applyAndSettle(WIDER);
  void useTuningStore().change({ electionTimeoutMaxMs: 400 });
  await release();
  expect(lab.isMeasuring).toBe(false);
});

it('a comparison cannot be exported while its figures are those of other trials', async () => {
  await open(FIRST_SETTINGS, WIDER);
  useViewStore().screen = 'runs';
  useRunsStore().compared = lab.runs.map(({ runId }) => runId);
  await pass();
  late = ['compareRuns'];
  useComparisonStore().trials = 'clean';
  expect(useExportStore().blocked).toBe('The runs are still being compared.');
  await release();
  useExportStore().primary!.save();
  await pass();
  expect(lab.exports.files[0]!.text).toContain('clean trials only');
});

it('a run does not open after the user has gone back to the list', async () => {
  await open(FIRST_SETTINGS);
  late = ['loadRun'];
  void useRunsStore().show([lab.runs[0]!.runId]);
  await useRunsStore().show([]);
  await release();
  expect(useRunsStore().opened).toBeNull();
});

it('the sweep and the cell that were clicked last stay open', async () => {
  const sweep = sweepSchema.parse({
    base: { engine: 'simulation' },
    axes: [{ parameter: 'nodes', values: [3, 5] }],
    stop: { trials: 10 },
  });
  const ids = [];
  for (const name of ['first', 'second', 'latest']) {
    ids.push((await lab.startSweep({ ...sweep, name })).sweepId);
    for (let i = 0; i < 20; i++) lab.sweeps.advance(1000);
  }
  await open();
  const sweeps = useSweepStore();
  late = ['loadSweep'];
  for (const id of ids.slice(0, 2)) void sweeps.openSweep(id);
  await release();
  late = ['loadSweepCell'];
  for (const cell of [0, 1]) void sweeps.showCell(cell);
  await release();
  expect(sweeps.shown).toEqual([ids[1], '1']);
});

it('a list that was loading does not bring back the old name of a run or sweep', async () => {
  const { sweepId } = await lab.startSweep(
    sweepSchema.parse({
      base: { engine: 'simulation' },
      axes: [{ parameter: 'nodes', values: [3, 5] }],
      stop: { trials: 10 },
    }),
  );
  await open(FIRST_SETTINGS);
  const [runs, sweeps] = [useRunsStore(), useSweepStore()];
  late = ['listRuns', 'listSweeps'];
  void runs.list();
  void sweeps.readList();
  await runs.relabel({ runId: lab.runs[0]!.runId, name: 'new' });
  await sweeps.relabel({ sweepId, name: 'new' });
  await release();
  expect([useSubjectStore().result!.name, sweeps.list![0]!.name]).toEqual(['new', 'new']);
});

it('the failure of a measurement outlasts time and later messages', async () => {
  await open();
  await useTuningStore().measure();
  await pass();
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  lab.end('failed');
  await lab.tell();
  for (const text of 'abcd') useToastStore().problem(text);
  vi.advanceTimersByTime(3_600_000);
  expect(useToastStore().toasts).toMatchObject([{ text: expect.stringContaining('measurement stopped') }]);
});

it('a cluster whose stored runs are still loading is not called unmeasured, and nothing else is exported', async () => {
  const latency = { kind: 'fixed', ms: 40 } as const;
  await open(FIRST_SETTINGS, { ...FIRST_SETTINGS, latency });
  late = ['runsOfCluster'];
  await useTuningStore().change({ latency });
  await pass();
  expect(useExportStore().blocked).toBe('The stored runs are still loading.');
  await release();
  expect(useSubjectStore().result!.id).toBe(lab.runs[1]!.runId);
});

it('the list of runs shows no outdated rows when the user returns after a measurement', async () => {
  await open(FIRST_SETTINGS);
  const [view, table] = [useViewStore(), useRunTableStore()];
  view.screen = 'runs';
  await pass();
  expect(table.found).toHaveLength(1);
  view.screen = 'live';
  lab.runs.push(lab.newRun(WIDER));
  await useRunsStore().list();
  await pass();
  view.screen = 'runs';
  expect(table.found).toBeNull();
  await pass();
  expect(table.found).toHaveLength(2);
});
