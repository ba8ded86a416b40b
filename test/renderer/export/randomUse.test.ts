// @module-tag slow
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { perform } from '../../../src/renderer/actions/action';
import { undoActions } from '../../../src/renderer/actions/undoActions';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { useMeasurementStore } from '../../../src/renderer/state/measurement/measurementStore';
import { useResultsStore } from '../../../src/renderer/state/subject/resultsStore';
import { useRunTableStore } from '../../../src/renderer/state/runs/runTableStore';
import { useRunsStore } from '../../../src/renderer/state/runs/runsStore';
import { useAnswerStore } from '../../../src/renderer/state/subject/answerStore';
import { useCurveStore } from '../../../src/renderer/state/subject/curveStore';
import { useExportStore } from '../../../src/renderer/state/subject/exportStore';
import { useSubjectStore } from '../../../src/renderer/state/subject/subjectStore';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { useVerdictStore } from '../../../src/renderer/state/subject/verdictStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useViewStore } from '../../../src/renderer/state/view/viewStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { caseCount } from '../../seeds';
import { settle, stubBrowser } from '../support';
import { connectDelayed } from './delayedLab';
import { MarkedLab, markOf } from './markedLab';

const WALKS = caseCount(150);
const fixed = (ms) => ({ latency: { kind: 'fixed', ms } });

/** What the user has asked for, against which the files and the list of runs are checked. */
interface Model {
  readonly tables: {
    cluster;
    rows: { nodes: number; maxMs: number; runs: string }[];
    isPredicted: boolean;
  }[];
  /** The runs whose deletion the window has confirmed. */
  readonly deleted: Set<string>;
  /** The marks of the settings that the panel has shown and that were not undone, oldest first. */
  readonly marks: number[];
  undone: number;
}

interface Real {
  readonly lab: MarkedLab;
  readonly replies: fc.Scheduler;
}

function expectOwnFigures({ deleted }: Model): void {
  const { settings } = useTuningStore();
  const unlessPending = (value) => [undefined, null, value];
  expect(unlessPending(markOf(settings))).toContain(useAnswerStore().answer?.p50Ms);
  expect(unlessPending(markOf(settings))).toContain(useSubjectStore().run?.summary.downtimeMs.p50);
  for (const { label, differences, measured, forecast, stability } of useTableStore().rows) {
    const nodes = Number(/(\d+) nodes/.exec(differences.join())?.[1] ?? settings.nodes);
    const mark = markOf({ ...settings, nodes, electionTimeoutMaxMs: Number(/–(\d+)/.exec(label)![1]) });
    const figures = [
      measured?.summary.downtimeMs.p50,
      forecast?.usual?.p50DowntimeMs,
      stability?.survivesPauseMs,
    ];
    for (const figure of figures) expect(unlessPending(mark)).toContain(figure);
    expect(measured?.ids.filter((id) => deleted.has(id)) ?? [], 'deleted runs in the table').toEqual([]);
  }
  expect(
    (useRunTableStore().found ?? []).filter((id) => deleted.has(id)),
    'deleted runs in the list',
  ).toEqual([]);
}

function expectOwnFiles({ tables }: Model, { lab }: Real): void {
  expect(lab.exports.files).toHaveLength(tables.length);
  for (const [at, { cluster, rows, isPredicted }] of tables.entries()) {
    const { fileName, text } = lab.exports.files[at]!;
    const ranges = new Set(rows.map(({ maxMs }) => `150-${maxMs}-ms`));
    const own = [...ranges].join('-vs-');
    const sizes = [...new Set(rows.map(({ nodes }) => `${nodes}-nodes`))];
    const leading = ranges.size > 1 ? `${own}-${sizes[0]}` : `${sizes[0]}-${own}`;
    if (sizes.length > 1) expect(fileName).toMatch(new RegExp(`^ranges-(${sizes[0]}.*-vs-|by-nodes)`));
    else expect(fileName).toBe(`ranges-${leading}-latency-${cluster.latency.ms}-ms-load-2-s-fast.csv`);
    const { measured, predicted = [] } = Object.groupBy(
      parse(text!, { columns: true, cast: true }),
      ({ source }) => source,
    );
    for (const { nodes, latency, election_timeout_max_ms: maxMs, pause_survived_ms: pauseMs } of predicted)
      expect([latency, pauseMs], 'a predicted row').toEqual([
        cluster.latency.ms,
        markOf({ ...cluster, nodes, electionTimeoutMaxMs: maxMs }),
      ]);
    expect(measured, 'the rows of the file').toMatchObject(
      rows.map(({ nodes, maxMs, runs }) => {
        const mark = markOf({ ...cluster, nodes, electionTimeoutMaxMs: maxMs });
        return {
          nodes,
          latency: cluster.latency.ms,
          election_timeout_max_ms: maxMs,
          current: String(maxMs === cluster.electionTimeoutMaxMs && nodes === cluster.nodes),
          pooled_runs: runs,
          downtime_p50_ms: mark,
          pause_survived_ms: mark,
          bad_day_downtime_p99_ms: isPredicted ? mark : expect.toBeOneOf([mark, '']),
        };
      }),
    );
  }
}

function noteSettings({ marks }: Model): void {
  const mark = markOf(useTuningStore().entered);
  if (mark !== marks.at(-1)) marks.push(mark);
}

/** A step of the user or of the lab. Nobody waits for an action's replies. */
function step(
  title: string,
  act: (model: Model, real: Real) => unknown,
  check = () => true,
): fc.AsyncCommand<Model, Real> {
  return {
    check,
    toString: () => title,
    async run(model, real) {
      await act(model, real);
      await settle();
      noteSettings(model);
      expectOwnFigures(model);
    },
  };
}

const onLive = () => useViewStore().screen === 'live';

const exportTable = step(
  'export the table',
  ({ tables }, { lab }) => {
    const rows = useTableStore().rows.flatMap(({ settings, measured }) =>
      measured === null
        ? []
        : {
            nodes: settings.nodes,
            maxMs: settings.electionTimeoutMaxMs,
            runs: measured.parts.map(({ id }) => id).join(' '),
          },
    );
    rows.sort((a, b) => a.nodes - b.nodes || a.maxMs - b.maxMs);
    tables.push({ cluster: useTuningStore().settings, rows, isPredicted: !lab.isMeasuring });
    useExportStore().ofLive.table!.save();
  },
  () => useExportStore().ofLive.trials !== undefined,
);

const exportTrials = step(
  'export the trials',
  (_model, { lab }) => {
    useExportStore().ofSubject[0]!.save();
    const { name, argument } = lab.calls.at(-1)!;
    const runs = (name === 'exportPool' ? argument.parts : [argument]).map(({ runId }) =>
      lab.measured.get(runId),
    );
    expect(1000 * runs.length).toBe(useSubjectStore().run!.summary.trials);
    for (const { experiment } of runs)
      expect(markOf(experiment.cluster)).toBe(markOf(useTuningStore().settings));
  },
  () => onLive() && useExportStore().ofSubject.length > 0,
);

const deleteRun = (at: number) =>
  step(`delete run ${at}`, ({ deleted }, { lab }) => {
    const id = useRunsStore().listing!.runIds[at];
    if (lab.runs.some(({ runId }) => runId === id))
      void useRunsStore()
        .remove([{ id, name: id }])
        .then(() => deleted.add(id));
  });

const undo = step('Undo', (model) => {
  const tuning = useTuningStore();
  const toasts = useToastStore();
  // The deletions of this walk are final.
  for (const { id } of toasts.toasts) toasts.dismiss(id);
  if (onLive() && !useMeasurementStore().running && !tuning.isStarting && model.marks.length > 1) {
    model.marks.pop();
    model.undone += 1;
  }
  perform(undoActions().undo);
  expect(markOf(tuning.entered), 'the settings after Undo').toBe(model.marks.at(-1));
});

const show = (screen) =>
  step(`show ${screen}`, () => {
    useViewStore().screen = screen;
    if (screen === 'runs') void useRunsStore().list();
  });

async function deliver({ lab, replies }: Real, most: number): Promise<void> {
  await lab.tell();
  await settle();
  for (let left = most; left > 0 && replies.count() > 0; left--) {
    await replies.waitNext(1);
    await lab.tell();
    await settle();
  }
}

/** Single steps seldom add up to a comparison that applies its winner. */
const wholeComparison = step(
  'Compare to the end',
  async (model, real) => {
    await deliver(real, Infinity);
    noteSettings(model);
    void useVerdictStore().takeOffer();
    await deliver(real, Infinity);
    noteSettings(model);
    real.lab.end('done');
    await deliver(real, 0);
  },
  onLive,
);

const EDITS = [
  ...[15, 20, 25].map(fixed),
  ...[300, 400, 500].map((electionTimeoutMaxMs) => ({ electionTimeoutMaxMs })),
  { nodes: 3 },
  { nodes: 5 },
];
const someReplies = fc
  .integer({ min: 0, max: 12 })
  .map((most) => step(`${most} replies`, (_model, real) => deliver(real, most)));
const STEPS = [
  fc
    .constantFrom(...EDITS)
    .map((edit) => step(`enter ${JSON.stringify(edit)}`, () => void useTuningStore().edit(edit), onLive)),
  fc.constantFrom(
    step('Measure', () => void useTuningStore().measure()),
    step('Compare', () => void useVerdictStore().takeOffer(), onLive),
    wholeComparison,
  ),
  fc.constantFrom(
    step('Stop', () => void useMeasurementStore().stop()),
    step('the measurement ends', (_model, { lab }) => {
      lab.end('done');
    }),
  ),
  fc.constantFrom(exportTable, exportTable, exportTrials),
  fc.constant(undo),
  fc.nat(5).map(deleteRun),
  fc.constantFrom('live', 'live', 'runs', 'advisor').map(show),
  someReplies,
  someReplies,
];

/** Starts a window on stored comparisons, of which nothing is predicted yet, and takes the steps. */
async function walk(replies: fc.Scheduler, steps, sabotage = () => undefined): Promise<Model> {
  stubBrowser();
  const lab = new MarkedLab();
  for (const [ms, electionTimeoutMaxMs] of [
    [15, 300],
    [15, 500],
    [20, 300],
    [20, 400],
  ])
    lab.runs.push(lab.newRun({ ...FIRST_SETTINGS, ...fixed(ms), electionTimeoutMaxMs }));
  const [model, real] = [
    { tables: [], deleted: new Set<string>(), marks: [markOf(FIRST_SETTINGS)], undone: 0 },
    { lab, replies },
  ];
  const close = connectDelayed(lab, (name) => replies.schedule(Promise.resolve(), name));
  try {
    useCurveStore();
    sabotage();
    while (useResultsStore().isLoading) await deliver(real, 1);
    await fc.asyncModelRun(() => ({ model, real }), steps);
    lab.end('done');
    await deliver(real, Infinity);
    expectOwnFigures(model);
    expectOwnFiles(model, real);
    expect(useRunsStore().listing!.runIds).toHaveLength(lab.runs.length);
    return model;
  } finally {
    close();
  }
}

const ofWalks = (check) =>
  fc.property(fc.scheduler(), fc.commands(STEPS, { maxCommands: 50, size: 'max' }), check);

afterEach(() => {
  vi.unstubAllGlobals();
});

it('files and figures belong to the settings that they name, and Undo reverts one visible change, in whatever order the lab replies', async () => {
  let files = 0;
  let undone = 0;
  const property = ofWalks(async (replies, steps) => {
    const model = await walk(replies, steps);
    files += model.tables.length;
    undone += model.undone;
  });
  await fc.assert(property, { numRuns: WALKS });
  expect(files).toBeGreaterThan(WALKS / 3);
  expect(undone).toBeGreaterThan(WALKS / 10);
});

it('the walks catch an export that reads the table after its wait', async () => {
  const readLate = () => {
    const table = useTableStore();
    const { obtain } = table;
    table.obtain = () => obtain().then(obtain);
  };
  const property = ofWalks(async (replies, steps) => {
    await walk(replies, steps, readLate);
  });
  await expect(fc.assert(property, { numRuns: WALKS, endOnFailure: true })).rejects.toMatchObject({
    cause: { message: expect.stringContaining('the rows of the file') },
  });
});
