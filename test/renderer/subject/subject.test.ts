// @module-tag slow
import { describe, expect, it } from 'vitest';
import { SafetyOfRun } from '../../../src/lab/processes/runSafety';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { percent } from '../../../src/shared/basics/format';
import { sweepSchema } from '../../../src/shared/sweep/sweep';
import { usualSettings } from '../../../src/shared/systems/measured';
import { perform } from '../../../src/renderer/actions/action';
import { useActions } from '../../../src/renderer/actions/useActions';
import { useSweepStore } from '../../../src/renderer/state/experiments/sweepStore';
import { memoryStorage } from '../../service/memoryStorage';
import type { FakeOptions } from '../fakeLab';
import { choose, click, oneWindow, showDetails, type, type OpenWindow, showMoreSettings } from '../support';

const { start, opened, lastCall } = oneWindow();

async function live(options: FakeOptions = {}): Promise<OpenWindow> {
  const open = await start({ settings: FIRST_SETTINGS, ...options });
  // No test here reads the Advisor's chart, whose simulations would take a third of this file's time.
  open.lab.adviseTradeOff = () => new Promise(() => undefined);
  await open.pass(1500);
  return open;
}

async function retune(maxMs: number): Promise<void> {
  await type(opened().field('to'), String(maxMs));
  await opened().pass(200);
}

async function measure(trials: number, request = {}) {
  const { lab, pass } = opened();
  const before = lab.runs.length;
  await lab.measure({ trials, crash: 'kill', seed: 1, ...request });
  while (lab.runs.length === before) await pass(1000);
  await pass(200);
  return lab.runs.at(-1)!;
}

async function exportTrials(): Promise<void> {
  await press('More export options');
  await press(/^Trials CSV/);
}

async function press(name: string | RegExp): Promise<void> {
  await click(opened().button(name));
  await opened().pass(500);
}

const textOf = (selector: string) => document.querySelector(selector)?.textContent.trim();
const rates = () => [
  textOf('[aria-label="Predicted and measured"] td:nth-of-type(2)'),
  textOf('[aria-label="Split-vote rate"]:has(.measured) .figure strong'),
];
const rows = () => [
  ...document.querySelectorAll<HTMLElement>('[aria-label="Ranges"] tbody tr:not(.predicted) button'),
];
const points = () => rows().map((row) => row.textContent.trim());

async function openSweep(base: object, cell?: number): Promise<string> {
  const { lab, pass } = opened();
  const { sweepId } = await lab.startSweep(
    sweepSchema.parse({ base, axes: [{ parameter: 'nodes', values: '3,7' }], stop: { trials: 10 } }),
  );
  await press('Experiments');
  await useSweepStore().show(cell === undefined ? [sweepId] : [sweepId, String(cell)]);
  await pass(100);
  return sweepId;
}

it('a measurement’s safety violation opens the answer for its settings, and its page under Runs', async () => {
  const { lab } = await live();
  const violations = [{ property: 'oneVote', text: 'B voted for A and for C in term 4', trace: '' }];
  lab.runSafety = { ...new SafetyOfRun().result, violations };
  await measure(4);
  const stated = /^Safety violated: B voted for A and for C in term 4\./;
  expect(textOf('[aria-label="Split-vote rate"]')).toMatch(stated);
  await retune(400);
  expect(textOf('[aria-label="Split-vote rate"]')).not.toContain('Safety');
  await press('Runs');
  await click(document.querySelector('tbody tr .name'));
  await opened().pass(200);
  expect(textOf('[aria-label="Run details"] .blocks')).toMatch(stated);
});

describe('the table, charts and Export', () => {
  it('return to the run of 150–300 ms when the range does', async () => {
    const window = await live();
    const wide = await measure(4);
    await retune(170);
    await showDetails();
    expect(rates()).toEqual(['n/a', undefined]);
    await window.press('e');
    expect(lastCall('exportRun')).toBeUndefined();
    expect(opened().lab.exports.files.at(-1)!.text!).toContain('\n150-300 ms,');
    const narrow = await measure(5);
    expect(narrow.summary.splitVoteRate.value).not.toBe(wide.summary.splitVoteRate.value);
    await retune(300);
    const rate = percent(wide.summary.splitVoteRate.value);
    expect(rates()).toEqual([rate, rate]);
    await exportTrials();
    expect(lastCall('exportRun')).toEqual({ runId: wide.runId, kind: 'trials' });
  });

  it('pool all runs with the same settings and crash kind, so a stopped run replaces none', async () => {
    const window = await live();
    const [whole, short] = [await measure(5), await measure(2, { seed: 2 })];
    expect(window.text()).toMatch(/\d of 7 leader crashes/);
    expect(document.querySelector('[aria-label^="Downtime after 7 leader crashes"]')).not.toBeNull();
    expect(points()).toEqual(['150–300 ms']);
    await window.press('e');
    expect(lastCall('exportPool')).toEqual({
      parts: [{ runId: whole.runId }, { runId: short.runId }],
      kind: 'compact',
    });
  });

  it('describe the same trials in rate and downtime during a second measurement', async () => {
    const { lab, pass, text } = await live();
    await measure(5);
    await lab.measure({ trials: 50, crash: 'kill', seed: 2 });
    await pass(3000);
    const [, n] = /\d+ of (\d+) leader crash/.exec(textOf('[aria-label="Split-vote rate"]')!)!;
    expect(Number(n)).toBe(lab.frame().measure!.done);
    expect(document.querySelector(`[aria-label^="Downtime after ${n} leader crash"]`)).not.toBeNull();
    expect(text()).toContain('5 earlier ones join at the end');
  });

  it('do not count a run that repeats the seed of a longer one', async () => {
    const window = await live();
    await measure(3);
    await measure(2);
    expect(window.text()).toMatch(/\d of 3 leader crashes.*1 run with a repeated seed not counted/);
  });

  it('use the last chosen CSV format, also in the next window', async () => {
    const storage = memoryStorage();
    const { lab, window } = await live({ storage });
    const { runId } = await measure(2);
    await press('More export options');
    await press('Trials CSV');
    window.unmount();
    const next = await live({ storage, runs: lab.runs });
    await next.press('e');
    expect(lastCall('exportRun')).toEqual({ runId, kind: 'trials' });
    const sweepId = await openSweep({ engine: 'simulation' });
    await next.press('e');
    expect(lastCall('exportSweep')).toEqual({ sweepId, kind: 'cells' });
  });

  it('follow the choice among kinds of crash, and forget a deleted run', async () => {
    const window = await live();
    const [older, newer] = [await measure(2), await measure(3, { fast: true })];
    await click(rows().find((row) => row.closest('th')!.textContent.includes('kill'))!);
    await window.pass(100);
    await exportTrials();
    expect(lastCall('exportRun')).toMatchObject({ runId: older.runId });
    for (const { runId } of [older, newer]) await window.lab.deleteRun(runId);
    await press('Runs');
    await press('Live');
    await showDetails();
    expect([points(), rates()]).toEqual([[], ['n/a', undefined]]);
  });

  it('act on the older run while it is open under Runs, as do Report and Timelines', async () => {
    const window = await live();
    const { runId } = await measure(2);
    await measure(3);
    await press('Runs');
    expect(window.text()).not.toContain('Export CSV');
    expect(textOf('thead')).toContain('latency');
    await click(document.querySelector('tbody tr:last-child .name')!);
    expect(textOf('[aria-label="Run details"] footer')).toBe('Timelines');
    await press('Export CSV');
    expect(lastCall('exportRun')).toEqual({ runId, kind: 'compact' });
    await press('More export options');
    await press('Report HTML');
    expect(lastCall('exportRun')).toEqual({ runId, kind: 'report' });
    await window.press('t');
    expect(lastCall('traceTrial')).toMatchObject({ runId });
  });

  it('act on the open sweep, or its open cell', async () => {
    const window = await live();
    await measure(2);
    const sweepId = await openSweep({ engine: 'simulation' });
    await window.press('e');
    expect(lastCall('exportSweep')).toEqual({ sweepId, kind: 'compact' });
    await useSweepStore().showCell(1);
    await window.press('e');
    expect(lastCall('exportSweepCell')).toEqual({ sweepId, cell: 1, kind: 'compact' });
    expect(lastCall('exportRun')).toBeUndefined();
  });

  it('show no prediction for a fault that the model does not cover', async () => {
    const { lab, pass, text } = await live();
    await lab.act({ type: 'slowDisk', node: 3, delay: { kind: 'fixed', ms: 40 } });
    await pass(500);
    expect(text()).toMatch(/Split votes at 150–300 ms, with C writes in 40 ms ?No prediction with/);
  });
});

describe('the live cluster', () => {
  it('is restarted before another system is measured', async () => {
    const { lab } = await live();
    await showMoreSettings();
    await choose('System', 'etcd');
    await press('Restart and measure');
    expect(lab.frame().measure?.experiment).toMatchObject({ system: 'etcd', cluster: { nodes: 3 } });
  });

  it('adopts a sweep cell’s nodes and load, and Undo restores its own', async () => {
    const { lab } = await live();
    await openSweep({ engine: 'simulation' }, 1);
    await press('Apply to the live cluster');
    expect(lab.cluster!.settings).toMatchObject({ nodes: 7, clientLoadPerSecond: 0 });
    await press('Undo');
    expect(lab.cluster!.settings).toEqual(FIRST_SETTINGS);
  });

  it('adopts a sweep cell’s faults, and reports those that it cannot apply', async () => {
    const { text } = await live();
    await openSweep(
      { engine: 'simulation', conditions: { down: [2] }, environment: { timerQuantumMs: 5 } },
      1,
    );
    await press('Apply to the live cluster');
    expect(lastCall('act')).toEqual({ type: 'crash', node: 2 });
    expect(text()).toMatch(/now uses the settings of this cell, except: .*5 ms/);
  });

  it('replaces a scenario only when the user agrees, and never inherits its timeouts', async () => {
    const { lab, text } = await live();
    await lab.startCluster({
      ...FIRST_SETTINGS,
      nodes: 3,
      electionTimeoutMinMs: 60_000,
      electionTimeoutMaxMs: 60_000,
    });
    await lab.openScenario({ id: 'figure-8' });
    await openSweep({ engine: 'simulation' }, 0);
    await press('Apply to the live cluster');
    expect(text()).toContain('Stop the scenario');
    await press('Cancel');
    expect([lastCall('retune'), lab.cluster!.settings.electionTimeoutMinMs]).toEqual([undefined, 60_000]);
    await press('Apply to the live cluster');
    await press('Stop it and continue');
    expect(lab.cluster!.settings).toMatchObject({ nodes: 3, electionTimeoutMinMs: 150 });
    await press('Undo');
    expect(lab.cluster!.settings).toEqual(FIRST_SETTINGS);
  });

  it.each([
    ['Advisor', ['etcd', 'Try it live']],
    ['Options for Tuning curve', ['Measure the curve']],
  ])('of etcd is not stopped by %s without confirmation', async (first, then) => {
    const { lab, pass, text } = await live();
    await lab.startCluster({ ...usualSettings('etcd'), system: 'etcd' });
    await pass(500);
    await press(first);
    for (const button of then) await press(button);
    expect(text()).toContain('Stop the running etcd cluster?');
    await press('Cancel');
    expect([lab.cluster!.snapshot().system, lastCall('startSweep')]).toEqual(['etcd', undefined]);
  });
});

describe('the tuning curve', () => {
  it('gets a point per width of a sweep; a click restores its settings and its cell', async () => {
    const window = await live();
    await measure(2);
    await window.press('w');
    await window.pass(500);
    expect(lastCall('startSweep')).toMatchObject({
      base: { engine: 'processes', fast: true, flush: false, cluster: FIRST_SETTINGS },
      stop: { trials: 400 },
    });
    await window.pass(3000);
    expect(points().sort()).toEqual([210, 270, 300, 360, 480, 500, 630].map((maxMs) => `150–${maxMs} ms`));
    await press('150–210 ms');
    expect(window.lab.cluster!.settings.electionTimeoutMaxMs).toBe(210);
    await exportTrials();
    expect(lastCall('exportSweepCell')).toMatchObject({ cell: 0 });
    await press(/^Export$/);
    expect(
      opened()
        .lab.exports.files.at(-1)!
        .text!.match(/(?<=(true|false),)\d+,\d+/g)
        ?.slice(0, 4),
    ).toEqual(['60,400', '120,400', '150,2', '210,400']);
    await showMoreSettings();
    await type(window.field('Loss'), '1');
    expect(points()).toEqual([]);
  });

  it('is not simulated during a measurement', async () => {
    const { lab, pass } = await live();
    await lab.measure({ trials: 100, crash: 'kill', seed: 1 });
    await pass(33);
    lab.calls.length = 0;
    await pass(3000);
    expect(lastCall('predict')).toBeUndefined();
  });
});

it('manual elections with the settings on screen are marked in the histogram, and exported', async () => {
  const window = await live();
  const election = { at: '2026-11-21T08:00:00.000Z', cause: 'crash', reachable: 4, leader: 2, term: 2 };
  window.lab.manual.push(
    { ...election, cluster: FIRST_SETTINGS, downtimeMs: 231.5 },
    { ...election, cluster: FIRST_SETTINGS, downtimeMs: 500, reachable: 3 },
    { ...election, cluster: { ...FIRST_SETTINGS, electionTimeoutMaxMs: 180 }, downtimeMs: 900 },
  );
  await window.pass(100);
  expect(textOf('[aria-label="Downtime"] .key li:last-child')).toBe('150–300 ms, 1 manual election');
  await window.press('e');
  expect(opened().lab.exports.files[0]!.text!.match(/crash,[\d.]+,B/g)).toEqual([
    'crash,231.5,B',
    'crash,500,B',
  ]);
});

describe('after a restart', () => {
  it('the advisor’s inputs and an unfinished sweep form are as they were left, until they are reset', async () => {
    const storage = memoryStorage();
    const first = await live({ storage });
    await press('Advisor');
    await press('etcd');
    await type(first.field('Downtime goal'), '750');
    await press('Experiments');
    await type(first.field('Name'), '');
    await first.pass(500);
    first.window.unmount();

    const second = await live({ storage });
    expect(second.field('Name').value).toBe('');
    await press('Reset');
    expect(second.field('Name').value).toBe('My sweep');
    await press('Advisor');
    expect(lastCall('advise')).toMatchObject({
      system: 'etcd',
      statedGoals: ['p99DowntimeMs'],
      goal: { p99DowntimeMs: 750 },
    });
  });

  it('a saved preset applies all of its settings, and Reset restores the defaults', async () => {
    const cluster = { ...FIRST_SETTINGS, nodes: 3, clientLoadPerSecond: 5 };
    const { lab } = await live({ storage: memoryStorage({ presets: [{ name: '<b>mine</b>', cluster }] }) });
    await press('Presets');
    await press('<b>mine</b>');
    expect(lab.cluster!.settings).toEqual(cluster);
    await press('Presets');
    await press('Reset to defaults');
    expect(lab.cluster!.settings).toEqual(FIRST_SETTINGS);
  });
});

describe('Show a split vote', () => {
  const blocked = () => useActions().splitVoteTimeline.blocked();

  it('says why there is no split vote to show', async () => {
    const { press, pass } = await live();
    expect(blocked()).toBe('These settings have not been measured: press M.');
    await measure(2);
    expect(blocked()).toBe('No trial with a saved timeline had a split vote.');
    await press('m');
    await pass(3000);
    expect(blocked()).toBe('A measurement is running.');
  });

  it('finds the split votes of an older run in the pool', async () => {
    const { lab, pass, text } = await live();
    const { runId } = await measure(3);
    lab.splitVotes.set(runId, [1, 2]);
    await measure(2, { seed: 2 });
    perform(useActions().splitVoteTimeline);
    await pass(100);
    expect(lastCall('traceTrial')).toEqual({ runId, trial: 1 });
    expect(text()).toContain('split votes, 1 of 2');
  });

  it('says how many of the split votes were traced', async () => {
    const { lab, pass, text } = await live();
    await retune(160);
    const { runId, summary } = await measure(12, { fast: true });
    const { successes } = summary.splitVoteRate;
    expect(successes).toBeGreaterThan(2);
    lab.splitVotes.set(runId, [1, 2]);
    await retune(400);
    await retune(160);
    perform(useActions().splitVoteTimeline);
    await pass(100);
    expect(text()).toContain(`1 of 2 (2 of the ${successes} split votes were traced)`);
  });

  it('finds the split votes of a run from disk, and forgets them with other settings', async () => {
    const { lab, window } = await live();
    const { runId } = await measure(3);
    window.unmount();
    const next = await start({
      settings: FIRST_SETTINGS,
      runs: lab.runs,
      splitVotes: new Map([[runId, [2]]]),
    });
    await next.pass(1500);
    perform(useActions().splitVoteTimeline);
    await next.pass(100);
    expect(lastCall('traceTrial')).toEqual({ runId, trial: 2 });
    await click(next.button('Close'));
    await retune(400);
    await measure(2);
    expect(blocked()).toBe('No trial with a saved timeline had a split vote.');
  });
});
