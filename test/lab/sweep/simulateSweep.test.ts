// @module-tag slow
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { parseTrials } from '../../../src/lab/runs/trialReader';
import { readSweepReport, sweepReportPage } from '../../../src/lab/report/sweepReport';
import { loadRun } from '../../../src/lab/runs/library';
import type { Spawner } from '../../../src/lab/spawn/spawner';
import {
  exportSweep,
  listSweeps,
  loadSweep,
  loadSweepCell,
  relabelSweep,
} from '../../../src/lab/sweep/library';
import { exportSweepCell } from '../../../src/lab/sweep/exportCell';
import { runSweep } from '../../../src/lab/sweep/runSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { deleteSweep, restoreSweep } from '../../../src/lab/sweep/library';
import { sweepSchema, type Sweep } from '../../../src/shared/sweep/sweep';
import { sweepExportKindSchema, type SweepExportKind } from '../../../src/shared/sweep/sweepExport';
import { requireWellFormed } from '../../markup';
import { folderForTest } from '../../folders';
import { sweepAnswer } from '../../../src/shared/sweep/answer';
import { present } from '../../../src/shared/sweep/presentation';
import { headlinesOf } from '../../../src/shared/sweep/readings';
import { bytesOf } from './bytesOf';

let folder: string;
beforeEach(() => {
  folder = folderForTest();
});

const NO_NODES: Spawner = {
  fork: () => {
    throw new Error('a simulation has no processes');
  },
};
const NEVER = new AbortController().signal;

function sweepOf(given: object = {}): Sweep {
  return sweepSchema.parse({
    base: { engine: 'simulation', seed: 3, concurrency: 1 },
    axes: [
      { parameter: 'electionTimeout', values: '150-160,150-300' },
      { parameter: 'latency', values: '1..9/4' },
    ],
    stop: { trials: 120 },
    ...given,
  });
}

describe('a simulated sweep', () => {
  it('stores each cell as an ordinary run', async () => {
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    expect(log.progress).toMatchObject({
      state: 'done',
      cells: 6,
      cellsDone: 6,
      trialsDone: 720,
      trialsTotal: 720,
    });
    const cell = log.cell(4);
    expect(cell).toMatchObject({ values: ['150-300', '5'], state: 'done', problem: null });
    const run = await loadRun(join(log.folder, 'cells'), 'cell-0004');
    expect(run.summary.trials).toBe(120);
    const calculated = { calculatedSpuriousPerDay: expect.any(Number) as number };
    expect(cell.stability).toMatchObject({ risk: null, isFragile: false });
    expect({ ...run.summary, ...calculated }).toEqual(cell.summary);
    expect(run.experiment.cluster).toMatchObject({ electionTimeoutMaxMs: 300, latency: { ms: 5 } });
  });

  it('produces identical files when stopped at any point and resumed', async () => {
    const whole = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await runSweep(whole, { spawner: NO_NODES, signal: NEVER });
    const expected = await bytesOf(whole.folder);

    const stop = new AbortController();
    const first = await SweepLog.create(folder, sweepOf(), '1.2.3');
    let changes = 0;
    first.onChange(() => {
      changes += 1;
      if (changes === 8) stop.abort();
    });
    await runSweep(first, { spawner: NO_NODES, signal: stop.signal });
    expect(first.progress).toMatchObject({ state: 'stopped', cellsDone: 2 });
    const resumed = await SweepLog.resume(folder, first.sweepId, '1.2.3');
    await runSweep(resumed, { spawner: NO_NODES, signal: NEVER });
    expect(await bytesOf(first.folder)).toEqual(expected);
  });

  it('produces identical files when resumed after a crash with partial writes', async () => {
    const whole = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await runSweep(whole, { spawner: NO_NODES, signal: NEVER });
    const expected = await bytesOf(whole.folder);

    const torn = join(whole.folder, 'cells', 'cell-0001');
    await rm(join(torn, 'summary.json'));
    const trials = await readFile(join(torn, 'trials.csv'), 'utf8');
    await writeFile(join(torn, 'trials.csv'), trials.slice(0, trials.length * 0.6));
    await rm(join(whole.folder, 'cells', 'cell-0002'), { recursive: true });
    await writeFile(join(whole.folder, 'cells', 'cell-0003', 'trials.csv'), 'run_id,tri');
    await rm(join(whole.folder, 'cells', 'cell-0003', 'summary.json'));
    await rm(join(whole.folder, 'progress.json'));
    expect(await loadSweep(folder, whole.sweepId)).toMatchObject({ complete: false, cellsDone: 3 });

    const resumed = await SweepLog.resume(folder, whole.sweepId, '1.2.3');
    await runSweep(resumed, { spawner: NO_NODES, signal: NEVER });
    expect(await bytesOf(whole.folder)).toEqual(expected);
  });

  it('is listed with the trials that it stored after its last checkpoint, if it crashed', async () => {
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    const progress = join(log.folder, 'progress.json');
    const first = await readFile(progress);
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    await writeFile(progress, first);
    await rm(join(log.folder, 'cells', 'cell-0001', 'summary.json'));
    expect(await listSweeps(folder)).toMatchObject([{ trialsDone: log.data.trialsDone, damage: null }]);
  });

  it('is still listed after losing trials or its sweep.json', async () => {
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    const [whole] = await listSweeps(folder);
    const { trialsDone } = whole!;
    expect(whole).toMatchObject({ complete: true, damage: null });

    const cut = join(log.folder, 'cells', 'cell-0001', 'trials.csv');
    const lines = (await readFile(cut, 'utf8')).split('\r\n');
    await writeFile(cut, `${lines.slice(0, -3).join('\r\n')}\r\n`);
    const [less] = await listSweeps(folder);
    expect(less).toMatchObject({ complete: false, trialsDone: trialsDone - 2 });
    expect(less?.damage).toMatch(new RegExp(`^${trialsDone - 2} of ${trialsDone} trials are left`));

    await writeFile(join(log.folder, 'sweep.json'), '');
    const [lost] = await listSweeps(folder);
    expect(lost).toMatchObject({ sweepId: log.sweepId, trialsDone: trialsDone - 2, complete: false });
    expect(lost?.damage).toMatch(/^sweep\.json is lost.* cells with .* trials are left/);
    await deleteSweep(folder, log.sweepId);
    expect(await listSweeps(folder)).toEqual([]);
  });

  it('gives a cell the same trials in any grid', async () => {
    const turned = sweepOf({
      axes: [
        { parameter: 'latency', values: '5' },
        { parameter: 'electionTimeout', values: '150-300' },
      ],
    });
    const alone = await SweepLog.create(folder, turned, '1.2.3');
    await runSweep(alone, { spawner: NO_NODES, signal: NEVER });
    const grid = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await runSweep(grid, { spawner: NO_NODES, signal: NEVER });
    const text = async (log: SweepLog, cell: string) => (await bytesOf(log.folder))[`${cell}/trials.csv`];
    expect((await text(alone, 'cell-0000')).replaceAll('cell-0000', 'cell-0004')).toBe(
      await text(grid, 'cell-0004'),
    );
    expect(grid.cell(3).summary.downtimeMs.p50).not.toBe(grid.cell(4).summary.downtimeMs.p50);
  });

  it('is listed, loaded and exported as stored on disk', async () => {
    const log = await SweepLog.create(folder, sweepOf({ name: 'First map' }), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    await mkdir(join(folder, 'something-else'));
    expect(await listSweeps(folder)).toEqual([
      {
        sweepId: log.sweepId,
        name: 'First map',
        tags: [],
        note: '',
        pinned: false,
        startedAt: log.data.startedAt,
        sweep: log.sweep,
        origin: {
          machine: expect.stringContaining(`${process.platform} ${process.arch}`),
          labVersion: '1.2.3',
        },
        complete: true,
        cells: 6,
        cellsDone: 6,
        cellsFailed: 0,
        trialsDone: 720,
        damage: null,
      },
    ]);
    expect(await loadSweep(folder, log.sweepId)).toEqual(log.data);
    for (const { summary } of log.data.cells) expect(summary.calculatedSpuriousPerDay).toBeGreaterThan(0);
    expect((await loadSweepCell(folder, { sweepId: log.sweepId, cell: 5 })).trials).toHaveLength(120);

    const exported = async (kind: SweepExportKind) => {
      const file = await exportSweep(folder, { sweepId: log.sweepId, kind }, async (sweeps, { sweepId }) =>
        sweepReportPage(await readSweepReport(sweeps, sweepId)),
      );
      const pieces: string[] = [];
      for await (const piece of file.open()) pieces.push(String(piece));
      return pieces.join('');
    };
    expect(await exported('cells')).toBe(await readFile(join(log.folder, 'cells.csv'), 'utf8'));
    expect(parseTrials(await exported('trials'))).toHaveLength(720);
    expect(sweepSchema.parse(JSON.parse(await exported('sweep')))).toEqual(log.sweep);
    const page = await exported('report');
    requireWellFormed(page);
    expect(page.match(/<figure>/g)).toHaveLength(4);
    const { headline } = sweepAnswer(log.sweep, log.data.cells, headlinesOf(log.sweep)[0], true);
    expect(page.replaceAll('\u00a0', ' ')).toContain(`<p class="lead">${headline}</p>`);
    expect(page).not.toMatch(/<script|(?:src|href)=|NaN|undefined/);
    await expect(loadSweep(folder, '../elsewhere')).rejects.toThrow(/There is no sweep/);
  });

  it('has a report that leads with the chosen metric, and outlines by the chosen threshold', async () => {
    const axes = [
      { parameter: 'latency', values: '1,40' },
      { parameter: 'electionTimeoutMin', values: '150,300' },
    ];
    const log = await SweepLog.create(folder, sweepOf({ axes }), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    const usual = present(log.sweep);
    const chosen = { ...usual, metric: 'mean' as const, thresholds: { ...usual.thresholds, perDay: 24 } };
    const page = sweepReportPage(await readSweepReport(folder, log.sweepId), chosen);
    const first = (pattern: RegExp) => pattern.exec(page)?.[0];
    expect(first(/<p class="lead">[^<]*/)).toMatch(/raises the mean downtime\.$/);
    expect(first(/<thead>.*?<\/thead>/s)).toContain('Mean');
    expect(first(/<figcaption>[^<]*/)).toContain('the lowest mean downtime');
    expect(page).toContain('at or below one per hour');
  });

  it('can be renamed and annotated, even while running, and its report uses the new name', async () => {
    const log = await SweepLog.create(folder, sweepOf({ stop: { trials: 5 } }), '1.2.3');
    const { sweepId } = log;
    expect(await relabelSweep(folder, { sweepId, name: 'Wide area', tags: ['wan'] })).toMatchObject({
      name: 'Wide area',
      complete: false,
    });
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    await relabelSweep(folder, { sweepId, pinned: true });
    const [listed] = await listSweeps(folder);
    expect(listed).toMatchObject({
      name: 'Wide area',
      tags: ['wan'],
      note: '',
      pinned: true,
      complete: true,
    });
    expect(sweepReportPage(await readSweepReport(folder, sweepId))).toContain('<h1>Wide area</h1>');
    await expect(relabelSweep(folder, { sweepId: 'none', pinned: true })).rejects.toThrow(
      /There is no sweep/,
    );
  });

  it('has its new name in every exported file, and in the files’ names', async () => {
    const base = { engine: 'simulation', name: 'Draft' };
    const log = await SweepLog.create(folder, sweepOf({ name: 'Draft', base, stop: { trials: 5 } }), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    const { sweepId } = log;
    await relabelSweep(folder, { sweepId, name: 'Wide area' });
    const report = async () => sweepReportPage(await readSweepReport(folder, sweepId));
    const files = await Promise.all([
      ...sweepExportKindSchema.options.map((kind) => exportSweep(folder, { sweepId, kind }, report)),
      exportSweepCell(folder, { sweepId, cell: 0, kind: 'trials' }, report),
    ]);
    for (const file of files) {
      expect(file.fileName).toContain(sweepId.replace('draft', 'wide-area'));
      const content = (await Array.fromAsync(file.open(), String)).join('');
      // The ID never changes, because it joins the tables of cells and trials.
      expect(content.replaceAll(sweepId, '')).not.toMatch(/draft/i);
    }
  });

  it('disappears from the list when deleted, and is restored intact', async () => {
    const log = await SweepLog.create(folder, sweepOf({ stop: { trials: 5 } }), '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    const undoToken = await deleteSweep(folder, log.sweepId);
    expect(await listSweeps(folder)).toEqual([]);
    await expect(deleteSweep(folder, log.sweepId)).rejects.toThrow(/There is no sweep/);
    await restoreSweep(folder, undoToken);
    expect(await loadSweep(folder, log.sweepId)).toEqual(log.data);
    await expect(restoreSweep(folder, undoToken)).rejects.toThrow(/That sweep is not in the trash/);
    await expect(restoreSweep(folder, '../x~1')).rejects.toThrow(/not in the trash/);
  });

  it('continues past a cell in which no leader lasts, and reports that cell', async () => {
    const sweep = sweepOf({
      axes: [{ parameter: 'heartbeat', values: '75,5000' }],
      stop: { trials: 10 },
    });
    const log = await SweepLog.create(folder, sweep, '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    expect(log.progress).toMatchObject({ state: 'done', cellsDone: 2, trialsDone: 10, trialsTotal: 10 });
    expect(log.cell(1)).toMatchObject({
      state: 'failed',
      problem: expect.stringContaining('No leader') as string,
    });
    expect((await loadSweep(folder, log.sweepId)).cells[1]).toEqual(log.cell(1));
    expect(await listSweeps(folder)).toMatchObject([{ complete: true, cellsDone: 2, cellsFailed: 1 }]);
  });

  it('keeps a cell’s trials up to the first that cannot be simulated', async () => {
    const sweep = sweepOf({ axes: [{ parameter: 'heartbeat', values: '260' }], stop: { trials: 100 } });
    const log = await SweepLog.create(folder, sweep, '1.2.3');
    await runSweep(log, { spawner: NO_NODES, signal: NEVER });
    const { state, summary } = log.cell(0);
    expect(state).toBe('failed');
    expect(summary.trials).toBeGreaterThan(0);
    expect(log.progress).toMatchObject({ trialsDone: summary.trials, trialsTotal: summary.trials });
    const trials = parseTrials(await readFile(join(log.folder, 'cells', 'cell-0000', 'trials.csv'), 'utf8'));
    expect(trials.map(({ trial }) => trial)).toEqual([...trials.keys()]);
    expect(trials).toHaveLength(summary.trials);
  });

  it('fails with a reason if its files can no longer be written', async () => {
    const log = await SweepLog.create(folder, sweepOf(), '1.2.3');
    await writeFile(join(log.folder, 'cells'), 'in the way');
    const reason = /^Cannot write to .*cell-\d{4} /;
    await expect(runSweep(log, { spawner: NO_NODES, signal: NEVER })).rejects.toThrow(reason);
    expect(log.progress).toMatchObject({ state: 'failed', problem: expect.stringMatching(reason) as string });
    expect(log.progress.remainingMs).toBeNull();
  });

  it('is refused before it starts if a cell cannot be run, naming that cell', async () => {
    const sweep = sweepOf({ axes: [{ parameter: 'nodes', values: '5,2' }] });
    await expect(SweepLog.create(folder, sweep, '1.2.3')).rejects.toThrow(
      /The cell with Nodes 2 is invalid: .*3 nodes/,
    );
    expect(await readdir(folder)).toEqual([]);
  });

  it.each([
    { halfWidth: 0.05, minTrials: 30, maxTrials: 400 },
    { downtime: 'p50', halfWidthMs: 8, minTrials: 30, maxTrials: 400 },
  ])('with a precision target has the same cells on any number of threads: %j', async (stop) => {
    const bytes = [1, 3].map(async (concurrency) => {
      const base = { engine: 'simulation', seed: 3, concurrency };
      const log = await SweepLog.create(folder, sweepOf({ base, stop }), '1.2.3');
      await runSweep(log, { spawner: NO_NODES, signal: NEVER });
      return bytesOf(log.folder);
    });
    const [one, three] = await Promise.all(bytes);
    expect(three).toEqual(one);
  });
});
