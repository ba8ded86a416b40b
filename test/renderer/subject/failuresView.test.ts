// @module-tag slow
import { getActivePinia } from 'pinia';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createApp, h } from 'vue';
import { TooltipProvider } from 'reka-ui';
import { failuresCommand } from '../../../src/lab/report/failuresCommand';
import { simulateSweep } from '../../../src/lab/sweep/simulateSweep';
import { SweepLog } from '../../../src/lab/sweep/sweepLog';
import { draftOf, readDraft } from '../../../src/renderer/state/experiments/draft';
import { FAILURES_QUESTION, sweepFor } from '../../../src/renderer/state/experiments/sweepPresets';
import { useFailuresStore } from '../../../src/renderer/state/subject/failuresStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import FailuresView from '../../../src/renderer/widgets/tuning/FailuresView.vue';
import { LabError } from '../../../src/shared/basics/errors';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { describeCluster } from '../../../src/shared/predict/description';
import { TOO_COSTLY } from '../../../src/shared/predict/prediction';
import { failureTable } from '../../../src/shared/sweep/failureTable';
import { folderForTest } from '../../folders';
import { sweepIn } from '../../main/cli/raftLab';
import { FakeLab } from '../fakeLab';
import { click, oneWindow, settle } from '../support';

const { start, opened } = oneWindow();
const THREE = { ...FIRST_SETTINGS, nodes: 3 };

const textsOf = (selector) =>
  [...document.querySelectorAll(`.failures-view ${selector}`)].map((one) => one.textContent.trim());
const buttonOf = (name) =>
  [...document.querySelectorAll('.failures-view button')].find((one) => one.textContent.trim() === name)!;
const asked = () => vi.mocked(opened().lab.simulateCell).mock.calls.flat();
const untilComplete = () => expect.poll(() => textsOf('td')).not.toContain('…');

async function show(settings, simulateCell?) {
  const lab = new FakeLab({ settings });
  Object.assign(lab, { simulateCell: vi.fn(simulateCell ?? lab.simulateCell) });
  await (await start({ lab })).pass(1500);
  expect(asked()).toEqual([]);
  const app = createApp(() => h(TooltipProvider, () => h(FailuresView))).use(getActivePinia()!);
  app.mount(document.body.appendChild(document.createElement('div')));
  await settle();
  return app;
}

async function outcomesOfSweep(sweep) {
  const log = await SweepLog.create(folderForTest(), sweep, 'test');
  onTestFinished(() => log.close());
  await simulateSweep(log, { signal: new AbortController().signal });
  return failureTable(log.sweep)!.designs.map(({ cells }) =>
    cells.map((cell) => outcomeOf(log.cell(cell!).summary)),
  );
}
const outcomeOf = ({ availability, clients }) => ({ availability, downtimeMs: clients.downtimeMs });

it.each([
  ['the first cluster', {}],
  [
    'a slow disk over TCP',
    {
      ...{ persist: parseDistribution('lognormal:3:0.6'), transport: 'tcp', blockingWrites: false },
      ...{ writesPerSecond: 500, preVote: true, checkQuorum: true },
      ...{ electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 2000, heartbeatMs: 100 },
    },
  ],
  ['a range per node', { nodeTimeouts: [{ node: 1, range: { minMs: 100, maxMs: 140 } }], heartbeatMs: 40 }],
  ['lease reads', { leaseReads: true }],
])(
  'for %s, the cells are those of the prepared question and of the command that predict prints',
  async (_, own) => {
    await show({ ...THREE, ...own });
    await untilComplete();
    const { designs, summaryOf } = useFailuresStore();
    const shown = designs.map(({ cells }) => cells.map((cell) => outcomeOf(summaryOf(cell))));
    expect(shown.flat()).toHaveLength(28);
    const { wanted } = useTuningStore();
    expect(shown).toEqual(
      await outcomesOfSweep(readDraft(draftOf(sweepFor(FAILURES_QUESTION, wanted))).sweep),
    );
    const command = failuresCommand(describeCluster(wanted), [], null);
    expect(shown).toEqual(
      await outcomesOfSweep(sweepIn(command.replace('raft-lab sweep ', '').replaceAll("'", ''))),
    );
  },
);

it('the current column is marked and simulated first, and a click applies another as one step that keeps the cells', async () => {
  await show({ ...THREE, preVote: true });
  await untilComplete();
  expect(textsOf('thead th')).toEqual(['failure', 'neither', 'CheckQuorum', 'PreVote', 'both']);
  expect(textsOf('th.current')).toEqual(['PreVote']);
  expect(asked()[0].axes.map(({ values }) => values)).toEqual([['leader-crash'], ['on'], ['off']]);
  expect(textsOf('tbody tr:nth-child(3) > *').join()).toMatch(/^Deaf leader,stuck,\d+ ms,stuck,\d+ ms$/);

  await click(buttonOf('CheckQuorum'));
  await opened().pass(1500);
  expect(opened().lab.cluster!.settings).toMatchObject({ preVote: false, checkQuorum: true });
  expect(textsOf('th.current')).toEqual(['CheckQuorum']);
  await useTuningStore().undo();
  await opened().pass(1500);
  expect(textsOf('th.current')).toEqual(['PreVote']);
  expect(asked()).toHaveLength(28);
});

it('a click on a failure plays it, and a measurement blocks that and hides the cells of other settings', async () => {
  await show(THREE);
  await untilComplete();
  await click(buttonOf('Deaf leader'));
  expect(opened().lab.calls.findLast(({ name }) => name === 'playFailure')?.argument).toBe('leader-deaf');
  await opened().pass(500);
  await click(opened().button(/^Heal/));
  await opened().pass(500);

  const tuning = useTuningStore();
  tuning.drag({ ...tuning.entered, electionTimeoutMaxMs: 400 });
  await settle();
  expect(new Set(textsOf('td'))).toEqual(new Set(['…']));
  tuning.drag({ ...tuning.entered, electionTimeoutMaxMs: 300 });
  await tuning.commit(tuning.entered);
  await opened().press('m');
  await opened().pass(200);
  expect(buttonOf('Deaf leader').getAttribute('aria-disabled')).toBe('true');
  expect(asked()).toHaveLength(28);
});

it('a hidden view simulates nothing', async () => {
  const app = await show(THREE);
  await untilComplete();
  app.unmount();
  await useTuningStore().change({ electionTimeoutMaxMs: 400 });
  await opened().pass(1500);
  expect(asked()).toHaveLength(28);
});

it.each([
  [{ nodes: 2 }, /Use at least 3 nodes/],
  [{ latency: parseDistribution('400') }, /No (node|candidate|leader)/],
])('with %j, the view gives a reason in place of the table', async (own, reason) => {
  await show({ ...THREE, ...own });
  expect(textsOf('p').join()).toMatch(reason);
  expect(asked()).toEqual([]);
});

it('for another system, the view names the question that measures it', async () => {
  await show({ ...THREE, nodes: 2 });
  useTuningStore().planSystem('etcd');
  await settle();
  expect(textsOf('p').join()).toMatch(/To measure etcd, open “Which failures does my design survive\?”/);
});

it('if the lab refuses every cell, the view gives its reason', async () => {
  await show(THREE, () => Promise.reject(new LabError('unsupported', TOO_COSTLY)));
  await untilComplete();
  expect(new Set(textsOf('td'))).toEqual(new Set(['no result']));
  expect(textsOf('p')).toEqual([TOO_COSTLY]);
});
