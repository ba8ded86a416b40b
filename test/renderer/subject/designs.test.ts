import { expect, it } from 'vitest';
import { useTableStore } from '../../../src/renderer/state/subject/tableStore';
import { wilson } from '../../../src/shared/basics/proportion';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { fakeRecommendation } from '../fakeAdvice';
import { click, oneWindow } from '../support';
import { storedRun } from './storedRun';

const { start, lastCall } = oneWindow();
const textOf = (selector) => document.querySelector(selector)?.textContent.replaceAll(/\s+/g, ' ').trim();
const verdict = () => textOf('.comparison .verdict');
const names = () =>
  [...document.querySelectorAll('table.ranges tbody th')].map((cell) => cell.textContent.trim());

/** A prediction that keeps the current range. */
function keeping(request) {
  const advice = fakeRecommendation(request);
  const tradeParts = { lead: 'Keep 150–300 ms', effect: 'it is good', proviso: '', isPlainKeep: true };
  return Promise.resolve({ ...advice, recommended: advice.current, tradeParts });
}

async function live(runs, settings = {}) {
  const open = await start({ settings: { ...FIRST_SETTINGS, ...settings }, runs, recommend: keeping });
  await open.pass(1500);
  return open;
}

const plain = storedRun(300, 58, 1000);
const preVote = storedRun(300, 5, 1000, 440, { seed: 2, preVote: true });
const seven = storedRun(300, 1, 1000, 300, { seed: 3, nodes: 7 });

it('the verdict names the best design on the same hardware, and the gain and cost of other hardware', async () => {
  const guarded = { checkQuorum: true };
  const runs = [
    storedRun(300, 58, 1000, undefined, guarded),
    storedRun(300, 5, 1000, 440, { ...guarded, seed: 2, preVote: true }),
    storedRun(300, 1, 1000, 300, { ...guarded, seed: 3, nodes: 7 }),
  ];
  const open = await live(runs, guarded);
  expect(names()).toEqual([
    '150–300 ms, no PreVote current',
    '150–300 ms, PreVote best',
    '150–300 ms, 7 nodes',
  ]);
  expect(verdict()).toBe(
    '150–300 ms with PreVote is best for 5 nodes 0.50% split votes against 5.8% at 150–300 ms without PreVote. The p99 gap is within chance. With 7 nodes and no PreVote: a p99 140 ms shorter, for two more servers.',
  );
  await click(open.button(/^Use PreVote/));
  await open.pass(1500);
  expect(open.lab.cluster!.settings).toMatchObject({ nodes: 5, preVote: true });
  expect(names()).toEqual([
    '150–300 ms, no PreVote',
    '150–300 ms, PreVote best current',
    '150–300 ms, 7 nodes',
  ]);
});

it('the histogram, the CSV and the report have the measured rows of the table', async () => {
  const spread = { ...plain.spread, trials: 1000, steps: [{ x: 200, y: 1 }] };
  const open = await live([plain, preVote, seven].map((run) => ({ ...run, spread })));
  expect(textOf('[aria-label="Downtime"] .key')).toContain('2 other rows of the table');
  await click(open.button('Options for Downtime'));
  await click(open.button(/^Enlarge$/));
  expect(textOf('[aria-label="Downtime"] .key')).toMatch(/5 nodes, PreVote, measured.*7 nodes, measured/);
  await open.press('Escape');
  const rows = (await useTableStore().obtain()).rows;
  expect(rows.map(({ id, standing }) => [id, standing])).toEqual([
    [plain.runId, 'loses'],
    [preVote.runId, 'best'],
    [seven.runId, undefined],
  ]);
  await click(open.button('More export options'));
  await click(
    [...document.querySelectorAll('[role=menuitem]')].findLast((item) => /Report/.test(item.textContent)),
  );
  await open.pass(200);
  expect(lastCall('compareRuns')).toMatchObject({
    runIds: rows.map(({ id }) => id),
    baseline: plain.runId,
  });
});

it('a label names each difference in hardware from the current design, even a usual value', async () => {
  await live([plain, seven], { persist: { kind: 'fixed', ms: 12 } });
  expect(names()).toEqual([
    '150–300 ms current',
    '150–300 ms, disk 1 ms (assumed)',
    '150–300 ms, 7 nodes, disk 1 ms (assumed)',
  ]);
});

it('a verdict on other switches does not pass for one on the current design', async () => {
  await live([plain, storedRun(500, 12, 1000, 455)], { checkQuorum: true });
  expect(verdict()).toMatch(/^Keep 150–300 ms/);
  expect(names()).toHaveLength(3);
});

it('nor does it after a few trials of the current design', async () => {
  const few = storedRun(300, 1, 20, null, { seed: 2, checkQuorum: true });
  few.summary.downtimeIntervals.p99 = { low: null, high: null };
  await live([plain, storedRun(500, 12, 1000, 455), few], { checkQuorum: true });
  expect(verdict()).toMatch(/^Keep 150–300 ms/);
});

it('a verdict that drops CheckQuorum says that crashes do not show its benefit', async () => {
  const guarded = storedRun(300, 58, 1000, 700, { seed: 2, checkQuorum: true });
  await live([plain, guarded], { checkQuorum: true });
  expect(verdict()).toMatch(
    /^150–300 ms without CheckQuorum is best .* Crashes do not show the benefit of CheckQuorum in a partition\.$/,
  );
});

it('a verdict for PreVote alone on five nodes says that it needs CheckQuorum', async () => {
  await live([plain, preVote]);
  expect(verdict()).toMatch(
    /^150–300 ms with PreVote is best .* Without CheckQuorum, a partial partition could then stop all commits\.$/,
  );
});

it('a switch that makes no difference does not ask for more trials', async () => {
  await live([plain, storedRun(300, 56, 1000, 460, { seed: 2, checkQuorum: true })], { checkQuorum: true });
  expect(textOf('.comparison .main')).toBe('Export comparison');
});

it('beside stated blocking writes, a run that left them unstated is a design without them', async () => {
  const open = await live([plain], { blockingWrites: true });
  await click(open.button('150–300 ms, no blocking writes'));
  await open.pass(500);
  expect(open.lab.cluster!.settings.blockingWrites).toBe(false);
});

it('the current design and the newest rows are in view, and the others follow', async () => {
  const runs = [400, 500, 600, 700, 800].map((maxMs, day) => ({
    ...storedRun(maxMs, 10, 50),
    startedAt: `2026-11-2${day}T08:00:00.000Z`,
  }));
  await live(runs);
  expect(useTableStore().rows.map(({ settings }) => settings.electionTimeoutMaxMs)).toEqual([
    300, 600, 700, 800, 400, 500,
  ]);
});

it('a row says in view that it pools several runs', async () => {
  await live([plain, storedRun(300, 50, 900, 460, { seed: 2 })]);
  expect(names()).toEqual(['150–300 ms 2 runs current']);
});

const busy = (run) => ({
  ...run,
  summary: {
    ...run.summary,
    clean: 400,
    cleanOnly: { ...run.summary.cleanOnly, splitVoteRate: wilson(20, 400) },
  },
});
const ADVICE = 'Close other programs, delete the run under Runs and measure again.';

it.each([
  ['confirms no prediction', [busy(plain)], /^Keep 150–300 ms Late timers/],
  [
    'marks a measured verdict',
    [busy(plain), preVote],
    /^150–300 ms with PreVote is best, but in doubt 150–300 ms without PreVote: Late/,
  ],
])('a run that the result card says to delete %s', async (_, runs, words) => {
  await live(runs);
  expect(textOf('[aria-label="Split-vote rate"]')).toContain(ADVICE);
  expect(verdict()).toMatch(words);
  expect(verdict()).toContain(ADVICE);
});

it('the result card also says that a run is worse than predicted', async () => {
  await live([storedRun(300, 300, 1000)]);
  for (const text of [verdict(), textOf('[aria-label="Split-vote rate"]')])
    expect(text).toContain('Real nodes split more votes than the predicted');
});
