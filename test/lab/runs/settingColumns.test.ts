// @module-tag slow
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { HeldFiles } from '../../../src/lab/runs/heldFiles';
import { agreementOnDisk } from '../../../src/lab/predict/runAgreement';
import { readRunReport } from '../../../src/lab/report/runReport';
import { writeAbout } from '../../../src/lab/runs/about';
import { quotedRows } from '../../../src/lab/runs/csvLines';
import { exportRun } from '../../../src/lab/runs/exportRun';
import { runInfo } from '../../../src/lab/runs/library';
import { RunRecorder } from '../../../src/lab/runs/recorder';
import { TRIALS_HEADER } from '../../../src/lab/runs/trialsCsv';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { CellFolder } from '../../../src/lab/sweep/cellFolder';
import { experimentFileOf } from '../../../src/lab/runs/runFiles';
import { experimentSetup } from '../../../src/lab/trial/trialContext';
import { runLine } from '../../../src/main/cli/printed/library';
import { csvRows } from '../../../src/shared/basics/csv';
import { isRecord } from '../../../src/shared/basics/isRecord';
import { DEFAULT_SETTINGS, timingOf } from '../../../src/shared/cluster/settings';
import { withFast } from '../../../src/shared/experiment/chargedWrites';
import { crashOf, experimentSchema, type Experiment } from '../../../src/shared/experiment/experiment';
import { differingSettings } from '../../../src/shared/results/runs/differingSettings';
import type { RunInfo } from '../../../src/shared/results/runs/run';
import { ALL_SETTINGS } from '../../../src/shared/settings/describe';
import { SETTINGS } from '../../../src/shared/settings/settings';
import { expandValues } from '../../../src/shared/sweep/values';
import { usualSettings } from '../../../src/shared/systems/measured';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';
import { importOne } from './importOne';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

const experimentWith = (given: object): Experiment =>
  experimentSchema.parse({ name: 'x', trials: 3, ...given });
const ETCD = experimentWith({ system: 'etcd', cluster: usualSettings('etcd') });
const FAULTY = experimentWith({
  cluster: { ...DEFAULT_SETTINGS, durability: 'os', clients: 8, leaseReads: true },
  conditions: {
    down: [3],
    links: [{ from: 1, to: 2, cut: true }],
    timeline: [{ atMs: 50, action: { type: 'heal' } }],
  },
});
const SAMPLES = { kind: 'empirical', samplesMs: Array.from({ length: 500 }, (_, i) => i / 7) };
const LARGE = experimentWith({
  cluster: {
    ...DEFAULT_SETTINGS,
    latency: SAMPLES,
    places: { sites: ['Zürich', 'a;"b'], roundTrips: { Zürich: { 'a;"b': { kind: 'fixed', ms: 9 } } } },
  },
  environment: { persist: SAMPLES },
  conditions: { slowDisks: [{ node: 2, delay: SAMPLES }] },
});

async function record(experiment: Experiment): Promise<string> {
  const { cluster, system, seed, engine, kind } = experiment;
  const crashMode = crashOf(experiment);
  const recorder = await RunRecorder.create(folder, experiment, {
    version: '1',
    system: system && `${system} 3.4`,
  });
  const { latencyLabel: latency } = experimentSetup(experiment);
  const shared = {
    ...timingOf(cluster),
    nodes: cluster.nodes,
    loss: cluster.loss,
    latency,
    seed,
    engine,
    kind,
    crashMode,
  };
  for (const trial of [0, 1, 2])
    await recorder.append(trialWith({ ...shared, trial, observedMs: experiment.observeMs }), []);
  await recorder.close();
  return recorder.runId;
}

async function exported(runId: string, kind: 'trials' | 'compact' = 'trials'): Promise<string> {
  const file = await exportRun(folder, { runId, kind }, () => Promise.reject(new Error()));
  return text(Readable.from(file.open()));
}

async function imported(csv: string): Promise<RunInfo> {
  return runInfo(folder, await importOne(folder, { fileName: 'x.csv', text: csv }, { version: '1' }));
}

const csvOf = async (experiment: Experiment): Promise<string> => exported(await record(experiment));
const firstColumns = (csv: string, count: number): string =>
  csvRows(quotedRows(csv).map((row) => row.slice(0, count)));
const valueAt = (experiment: Experiment, path: string): unknown =>
  path.split('.').reduce<unknown>((value, key) => (isRecord(value) ? value[key] : undefined), experiment);
const withoutFirstRow = (csv: string): string => csvRows(quotedRows(csv).toSpliced(1, 1));

/** Example values of any settings, as far as they go together. */
const experiments = fc
  .tuple(
    fc.constantFrom(
      ETCD,
      FAULTY,
      LARGE,
      experimentWith({}),
      experimentWith({ engine: 'simulation', trials: 500, precision: { halfWidth: 0.1 } }),
    ),
    fc.shuffledSubarray(Object.values(SETTINGS)),
    fc.nat(),
  )
  .map(([base, settings, seed]) =>
    settings.reduce(
      (experiment, setting) => {
        const values = expandValues(setting.example, setting.accepts);
        return (
          experimentSchema.safeParse(setting.apply(values[seed % values.length]!, experiment)).data ??
          experiment
        );
      },
      { ...base, seed },
    ),
  );

describe('export and import', () => {
  it('keep every setting, even over two round trips', async () => {
    await fc.assert(
      fc.property(experiments, async (experiment) => {
        const once = await imported(await csvOf(experiment));
        const twice = await imported(await exported(once.runId));
        expect(twice.experiment).toEqual(experiment);
        expect(twice.unknownSettings).toEqual([]);
      }),
      { numRuns: 50 },
    );
  });

  it('keep every setting in a compact CSV, except long lists of samples, which become unknown', async () => {
    const fast = (experiment: Experiment) =>
      experimentSchema.safeParse({ ...withFast(experiment, true), stretch: 2 }).data ?? experiment;
    await fc.assert(
      fc.property(fc.oneof(experiments, experiments.map(fast)), async (experiment) => {
        const once = await imported(await exported(await record(experiment), 'compact'));
        const twice = await imported(await exported(once.runId, 'compact'));
        const long = ALL_SETTINGS.map(({ path }) => path).filter(
          (path) => (JSON.stringify(valueAt(experiment, path)) ?? '').length > 8000,
        );
        expect(twice.unknownSettings?.toSorted()).toEqual(long.toSorted());
        if (long.length === 0) expect(twice.experiment).toEqual(experiment);
      }),
      { numRuns: 80 },
    );
  });

  it('name system, durability and load in every row', async () => {
    const { runId } = await imported(await csvOf(ETCD));
    expect(
      (await exported(runId)).match(/,etcd,fsync,50,even,0,0,0,false,0,,30000,default,etcd 3\.4,/g),
    ).toHaveLength(3);
  });

  it('write large settings once', async () => {
    const [, , second = ''] = (await csvOf(LARGE)).split('\n');
    expect(second).toContain(',empirical(n=500 median=');
    expect(second.length).toBeLessThan(TRIALS_HEADER.length / 2);
  });

  it.each([
    [
      'sorted',
      (csv: string) => csvRows([...quotedRows(csv).slice(0, 1), ...quotedRows(csv).slice(1).reverse()]),
    ],
    ['saved by a spreadsheet', (csv: string) => csv.replaceAll(/,false(?=,)/g, ',FALSE')],
  ])('keep large settings of a file that was %s', async (_how, edit) => {
    expect((await imported(edit(await csvOf(LARGE)))).experiment).toEqual(LARGE);
  });

  it('keep the settings of a file that R’s write.table saved', async () => {
    const rows = quotedRows(await csvOf(FAULTY)).map((row) =>
      row.map((field) => JSON.stringify(field)).join(' '),
    );
    expect((await imported(rows.join('\n'))).experiment).toEqual(FAULTY);
  });

  it('do not need the first row if the conditions are the defaults', async () => {
    const { experiment, unknownSettings } = await imported(withoutFirstRow(await csvOf(ETCD)));
    expect([experiment, unknownSettings]).toEqual([ETCD, []]);
  });

  it('mark faults other than nodes that are down as unknown if the first row is missing', async () => {
    const { experiment, unknownSettings } = await imported(withoutFirstRow(await csvOf(FAULTY)));
    expect([experiment.cluster, experiment.conditions.down]).toEqual([FAULTY.cluster, [3]]);
    expect(unknownSettings).toEqual(['conditions.slowDisks', 'conditions.links', 'conditions.timeline']);
  });

  it('take the disk, the stalls and the ranges per node from their columns if the first row is missing', async () => {
    const stated = experimentWith({
      environment: {
        persist: { kind: 'lognormal', medianMs: 4, sigma: 0.87 },
        stall: { kind: 'fixed', ms: 400 },
        writesPerSecond: 300,
      },
      conditions: { nodeTimeouts: [1, 2].map((node) => ({ node, range: { minMs: 100, maxMs: 120 } })) },
    });
    const { experiment, unknownSettings } = await imported(withoutFirstRow(await csvOf(stated)));
    expect([experiment, unknownSettings]).toEqual([stated, []]);
  });

  it('mark the environment and the conditions of 0.9.0 as unknown if the first row is missing', async () => {
    const { unknownSettings } = await imported(firstColumns(withoutFirstRow(await csvOf(FAULTY)), 70));
    expect(unknownSettings).toEqual(['conditions', 'environment']);
  });

  it('do not turn unknown settings into defaults', async () => {
    const once = await imported(firstColumns(await csvOf(ETCD), 51));
    expect(runLine(once)).toContain('): system, durability, client load');
    const csv = await exported(once.runId);
    expect(csv).not.toMatch(/raft-lab|fsync|default/);
    expect((await imported(csv)).unknownSettings).toEqual(once.unknownSettings);
  });

  it.each([
    [/,etcd,/g, ',nats,', 'it has "etcd" where column system has "nats"'],
    [/,1900,100,/g, ',1900,50,', 'it has 100 where column heartbeat_ms has 50'],
    [/,etcd,/, ',nats,', 'Line 3, column system: it differs from line 2'],
    [/""cluster.*}"/, '"', 'Line 2, column experiment: this is not valid JSON'],
  ])('refuse a file with %s changed to %s', async (pattern, replacement, message) => {
    await expect(imported((await csvOf(ETCD)).replace(pattern, replacement))).rejects.toThrow(message);
  });
});

it('a run that lost experiment.json has its settings from trials.csv', async () => {
  const runId = await record(FAULTY);
  await rm(join(folder, runId, 'experiment.json'));
  expect((await runInfo(folder, runId)).experiment).toEqual(FAULTY);
});

it.each([67, 65])('a fast run is imported as one from its first %i columns', async (columns) => {
  const csv = await csvOf(experimentWith({ fast: true }));
  expect((await imported(firstColumns(csv, columns))).experiment).toMatchObject({
    fast: true,
    crash: 'kill',
  });
});

it('a run imported by an earlier version has an unknown system', async () => {
  const runId = await record(experimentWith({}));
  await writeAbout(join(folder, runId), { imported: { fileName: 'x', runId } });
  expect((await runInfo(folder, runId)).unknownSettings).toContain('system');
});

describe.each([50, 51, 66, 68, 70])(
  'a stored trials.csv of an earlier version, with %i columns,',
  (columns) => {
    it('is exported with its settings, and is not modified', async () => {
      const runId = await record(ETCD);
      const path = join(folder, runId, 'trials.csv');
      const current = await readFile(path, 'utf8');
      await writeFile(path, firstColumns(current, columns));
      expect(await exported(runId)).toBe(current);
      expect(await readFile(path, 'utf8')).toBe(firstColumns(current, columns));
    });

    it.each([0, 2])('is resumed after %i trials and half a row', async (done) => {
      const experiment = experimentWith({ engine: 'simulation', trials: 4 });
      const file = experimentFileOf('cell-0000', new Date(), experiment, '1');
      const trials = [...simulateTrials({ experiment })];
      await new CellFolder(folder, file, new HeldFiles()).append(trials);
      const path = join(folder, file.runId, 'trials.csv');
      const whole = await readFile(path, 'utf8');
      await writeFile(
        path,
        firstColumns(csvRows(quotedRows(whole).slice(0, done + 2)), columns).slice(0, -20),
      );
      const resumed = new CellFolder(folder, file, new HeldFiles());
      expect(await resumed.recover()).toHaveLength(done);
      await resumed.append(trials.slice(done));
      expect(await readFile(path, 'utf8')).toBe(whole);
    });
  },
);

describe('an experiment that is too long for a cell of Excel', () => {
  const samplesMs = Array.from({ length: 2000 }, (_, i) => Math.sqrt(i));
  const long = experimentWith({
    cluster: { ...DEFAULT_SETTINGS, latency: { kind: 'empirical', samplesMs } },
  });

  it('is one marked JSON value in the first row, while the run keeps all samples', async () => {
    const runId = await record(long);
    const [header, ...rows] = quotedRows(await exported(runId));
    const [field, ...later] = rows.map((row) => row[header.indexOf('experiment')]);
    expect(field.length).toBeLessThanOrEqual(32_767);
    expect(JSON.parse(field)).toMatchObject({ thinned: true, cluster: { latency: { thinnedFrom: 2000 } } });
    expect(later).toEqual(['', '']);
    const { experiment, thinned } = await runInfo(folder, runId);
    expect([experiment, thinned]).toEqual([long, undefined]);
  });

  it('is imported as approximate, also after a second round trip', async () => {
    const once = await imported(await csvOf(long));
    const twice = await imported(await exported(once.runId));
    expect(runLine(once)).toContain('thinned copy');
    expect(twice).toMatchObject({ thinned: true, unknownSettings: [] });
  });

  it('is imported if its latency is a histogram', async () => {
    const buckets = samplesMs.map((ms) => ({ fromMs: ms, toMs: ms, count: 3 }));
    const cluster = { ...DEFAULT_SETTINGS, latency: { kind: 'histogram', buckets } };
    expect((await imported(await csvOf(experimentWith({ cluster })))).thinned).toBe(true);
  });

  it('is rebuilt as approximate if experiment.json is lost', async () => {
    const runId = await record(long);
    await rm(join(folder, runId, 'experiment.json'));
    const info = await runInfo(folder, runId);
    expect(info).toMatchObject({ thinned: true, damage: { settings: 'rebuilt' } });
    expect(runLine(info)).toContain('approximate');
  });
});

describe('a file without its first row', () => {
  it('is imported with any settings, and each is either right or unknown', async () => {
    await fc.assert(
      fc.property(experiments, async (experiment) => {
        const info = await imported(withoutFirstRow(await csvOf(experiment)));
        expect(differingSettings([info, { experiment }])).toEqual([]);
      }),
      { numRuns: 50 },
    );
  });

  it('keeps its sites if only the latency within them was measured', async () => {
    const { experiment, unknownSettings } = await imported(withoutFirstRow(await csvOf(LARGE)));
    expect(experiment.cluster.places).toEqual(LARGE.cluster.places);
    expect(unknownSettings).toEqual([
      'cluster.latency',
      'environment.persist',
      'conditions.slowDisks',
      'conditions.links',
      'conditions.timeline',
    ]);
  });

  it('is not compared with a prediction for its placeholders', async () => {
    const { runId } = await imported(withoutFirstRow(await csvOf(LARGE)));
    const predict = () => expect.unreachable();
    expect(await agreementOnDisk(folder, runId, predict)).toBeNull();
    expect(await readRunReport(folder, runId, predict, predict)).toMatchObject({
      theory: null,
      agreement: null,
    });
  });
});
