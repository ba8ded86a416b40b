// @module-tag slow
import { expect, it } from 'vitest';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useApplying } from '../../../src/renderer/state/tuning/useApplying';
import { whatHelps } from '../../../src/lab/predict/choice/improvements';
import { recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { useMeasurementStore } from '../../../src/renderer/state/measurement/measurementStore';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { rangesTable } from '../../../src/shared/pools/tables';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { raftLab } from '../../main/cli/raftLab';
import { memoryStorage } from '../../service/memoryStorage';
import { storedRun } from './storedRun';
import { click, oneWindow, type } from '../support';

const { start, lastCall } = oneWindow();
const textOf = (label) =>
  document.querySelector(`[aria-label="${label}"]`).textContent.replaceAll(/\s+/g, ' ');
const answering = (answer) => (request) =>
  Promise.resolve(answer(clusterQuestion(describeCluster(request.settings), request.goals)));

const SLOW = {
  ...FIRST_SETTINGS,
  nodes: 3,
  latency: { kind: 'fixed', ms: 1 },
  electionTimeoutMinMs: 1000,
  electionTimeoutMaxMs: 2000,
  heartbeatMs: 100,
};

async function live(options = {}) {
  const open = await start({ settings: SLOW, recommend: answering(recommendRange), ...options });
  await open.pass(1500);
  const setGoal = async (text) => {
    await type(open.field('Downtime goal'), text);
    await open.pass(500);
  };
  return { ...open, setGoal };
}

it('“Keep” leads to the goal, which gets the range of `advise` and goes into the comparison', async () => {
  const { button, field, setGoal, press, pass } = await live();
  expect(textOf('Comparison')).toContain('Keep 1000–2000 ms');
  await click(button('set a downtime goal'));
  expect(document.activeElement).toBe(field('Downtime goal'));
  await setGoal('1000');
  const flags = '--nodes 3 --latency 1 --election-timeout 1000-2000 --heartbeat 100 --goal-p99 1000';
  const { timing } = JSON.parse((await raftLab(`advise ${flags} --json`)).out);
  expect(textOf('Comparison')).toMatch(
    `Recommended: ${timing.electionTimeoutMinMs}–${timing.electionTimeoutMaxMs} ms, heartbeat ${timing.heartbeatMs} ms Meets your goal with a p99 of 9`,
  );
  expect(textOf('Comparison')).not.toContain('set a downtime goal');
  await press('u');
  await pass(100);
  expect(lastCall('compareRanges')).toMatchObject({
    goals: { ...USUAL_GOALS, p99DowntimeMs: 1000 },
    ranges: [{ settings: SLOW }, { settings: timing }],
  });
});

it('Undo takes back a goal as a step of its own, and a restart keeps it', async () => {
  const storage = memoryStorage();
  const { field, setGoal, press, pass, window } = await live({ storage, recommend: undefined });
  await setGoal('1500');
  await type(field('Heartbeat'), '80');
  await setGoal('1000');
  const undo = async () => {
    await press('z', { ctrlKey: true });
    await pass(200);
    return [field('Downtime goal').value, field('Heartbeat').value];
  };
  expect([await undo(), await undo()]).toEqual([
    ['1500', '80'],
    ['1500', '100'],
  ]);
  window.unmount();
  expect((await live({ storage, recommend: undefined })).field('Downtime goal').value).toBe('1500');
});

it.each([
  ['settings are applied', () => useApplying().applyUndoably('Applied', { ...FIRST_SETTINGS, nodes: 7 })],
  ['a change is undone', () => useTuningStore().undo()],
])('a goal that is entered while %s stays', async (_, start) => {
  const { field, pass } = await live({ recommend: undefined });
  await type(field('Heartbeat'), '80');
  await pass(200);
  const started = start();
  useTuningStore().setGoals({ ...USUAL_GOALS, p99DowntimeMs: 1500 });
  await pass(1000);
  await started;
  expect(field('Downtime goal').value).toBe('1500');
});

it('a goal that no range meets is called so, with the nearest range and what would meet it', async () => {
  const { setGoal } = await live({ whatHelps: answering(whatHelps) });
  await setGoal('200');
  expect(textOf('Comparison')).toMatch(
    /No range meets your goal The nearest is \d+–\d+ ms, heartbeat \d+ ms, with a p99 of 2\d\d ms.*\. (Turn on|Use) .* to meet it, for /,
  );
  await setGoal('20');
  expect(textOf('Comparison')).toMatch(/No range meets your goal.*That would meet a goal of 2\d0 ms\./);
});

it('a view is calculated only while it is shown', async () => {
  const { button, setGoal, pass, lab } = await live();
  const asked = (name) => lab.calls.filter((call) => call.name === name).length;
  expect([asked('tradeOff'), asked('simulateCell'), asked('advise')]).toEqual([0, 0, 0]);
  button('Minimum').dispatchEvent(new MouseEvent('mousedown', { bubbles: true, button: 0 }));
  await pass(100);
  const curves = asked('predictCurve');
  await setGoal('1000');
  await expect.poll(() => textOf('Comparison')).toContain('spurious elections per day');
  expect(asked('predictCurve')).toBe(curves);
});

it('the enlarged panel asks for the whole answer with the goal, and says which inputs are assumed', async () => {
  const { button, setGoal, pass } = await live();
  await setGoal('1000');
  await click(button('Enlarge the comparison'));
  await pass(100);
  expect(lastCall('advise')).toMatchObject({
    goal: { p99DowntimeMs: 1000 },
    statedGoals: ['p99DowntimeMs'],
    current: { minMs: 1000, maxMs: 2000, heartbeatMs: 100 },
    evidence: { sources: { latency: 'entered', range: 'entered', persist: 'assumed', stalls: 'assumed' } },
  });
  expect(textOf('The whole prediction')).toMatch(/With other goals.*Assumptions/);
});

it.each([
  [460, 'It meets your goal of 500 ms, with a p99 of 460 ms.'],
  [600, 'It misses your goal of 500 ms, with a p99 of 600 ms.'],
])('a kept range whose measured p99 is %i ms is judged by that', async (p99Ms, expected) => {
  const settings = { ...FIRST_SETTINGS, electionTimeoutMaxMs: 500 };
  const { setGoal } = await live({ settings, runs: [storedRun(500, 10, 1000, p99Ms)] });
  await setGoal('500');
  expect(textOf('Comparison')).toContain(`Keep 150–500 ms ${expected}`);
});

it('the exported table has the goal, and says which rows meet it', async () => {
  const runs = [storedRun(300, 58, 1000, 700), storedRun(500, 10, 1000, 460)];
  const { setGoal } = await live({ settings: FIRST_SETTINGS, runs });
  await setGoal('500');
  const { columns, rows } = rangesTable((await useTableStore().obtain()).rows, useMeasurementStore().goals);
  const column = (name) => rows.map((row) => row[columns.indexOf(name)]);
  expect(['goal_downtime_p99_ms', 'all_goals_met', 'best_measured'].map(column)).toEqual([
    [500, 500],
    [false, true],
    [false, true],
  ]);
});

it('ranges per node get no recommendation, and the verdict says how to try them against the goal', async () => {
  const nodeTimeouts = [{ node: 1, range: { minMs: 500, maxMs: 800 } }];
  const { setGoal } = await live({ settings: { ...SLOW, nodeTimeouts } });
  await setGoal('1000');
  expect(textOf('Comparison')).toMatch(
    /no range is recommended\. Measure them .* whether they meet your goal/,
  );
});

it('Live’s default load changes no range for a goal, however near that is to fragile', () => {
  const settings = {
    ...SLOW,
    latency: { kind: 'fixed', ms: 0.3 },
    persist: { kind: 'fixed', ms: 5 },
    preVote: true,
  };
  const [onLive, withoutLoad] = [settings.clientLoadPerSecond, 0].map((clientLoadPerSecond) => {
    const cluster = describeCluster({ ...settings, clientLoadPerSecond });
    const { minMs, maxMs } = recommendRange(
      clusterQuestion(cluster, { ...USUAL_GOALS, p99DowntimeMs: 1000 }),
    ).recommended;
    return [minMs, maxMs];
  });
  expect(onLive).toEqual(withoutLoad);
});
