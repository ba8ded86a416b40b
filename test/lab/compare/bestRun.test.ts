import { beforeEach, expect, it } from 'vitest';
import { compareRuns } from '../../../src/lab/compare/compareRuns';
import { differenceBlocks } from '../../../src/shared/blocks/comparisonBlocks';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { storeRun } from '../runs/storeRun';
import { trialWith } from '../trial/trials';
import { folderForTest } from '../../folders';

let runsFolder: string;
beforeEach(() => {
  runsFolder = folderForTest();
});

/** Stores a run whose downtimes spread over 100 ms from `fromMs`; from `dirtyFromMs` in its contaminated half, if any. */
async function stored(maxMs, fromMs: number, { trials = 400, cluster = {}, dirtyFromMs = 0, ...more } = {}) {
  const experiment = experimentSchema.parse({
    name: `run ${maxMs} ${fromMs}`,
    trials,
    cluster: { ...DEFAULT_SETTINGS, electionTimeoutMaxMs: maxMs, ...cluster },
    ...more,
  });
  const records = Array.from({ length: trials }, (_, trial) => {
    const contaminated = dirtyFromMs > 0 && trial % 2 === 0;
    const downtimeMs = (contaminated ? dirtyFromMs : fromMs) + (trial % 100);
    return trialWith({ trial, downtimeMs, clean: !contaminated });
  });
  return (await storeRun(runsFolder, experiment, records, '0.4.0')).runId;
}

async function compared(runIds, trials = 'all') {
  const comparison = await compareRuns(runsFolder, { runIds, baseline: runIds[0], trials });
  const lead = differenceBlocks(comparison).find(({ kind }) => kind === 'lead').value.text;
  return { ranges: comparison.ranges, lead };
}

it('runs that differ only in their range get the verdict of Live, whichever is the baseline', async () => {
  const [slow, fast] = [await stored(900, 600), await stored(300, 200)];
  const { ranges, lead } = await compared([slow, fast]);
  expect(lead).toBe('150–300 ms is best.');
  expect(ranges).toMatchObject({ best: [fast], losers: [slow] });
  expect(ranges.why).toMatch(/^A p99 downtime of \d+ ms against \d+ ms at 150–900 ms/);
  expect((await compared([fast, slow])).ranges).toEqual(ranges);
});

it('a faster but fragile range is not best, and ranges that measure alike tie', async () => {
  const usual = await stored(300, 200);
  expect((await compared([await stored(200, 160), usual])).lead).toBe('150–300 ms is best.');
  expect((await compared([await stored(320, 202), usual])).lead).toMatch(/ ties with /);
});

it('a comparison that leaves only a fragile range recommends none, and says why each loses', async () => {
  const runIds = [await stored(200, 160), await stored(900, 600)];
  const { ranges, lead } = await compared(runIds);
  expect([lead, ranges.best, ranges.losers]).toEqual(['No range is recommended.', [], runIds]);
  expect(ranges.why).toMatch(
    /^150–900 ms has a longer p99 downtime than 150–200 ms.* 150–200 ms is fragile.* Try a range/,
  );
});

it('a quicker range that fails without a site is not best, even if no other range holds', async () => {
  const regions = { places: parsePlaces('us-east+london+singapore'), preVote: true, checkQuorum: true };
  const from = (electionTimeoutMinMs) => ({ cluster: { ...regions, electionTimeoutMinMs } });
  const quick = await stored(600, 400, from(150));
  expect(await compared([quick, await stored(900, 700, from(300))])).toMatchObject({
    lead: '300–900 ms is best.',
    ranges: { unstable: [quick] },
  });
  const { ranges, lead } = await compared([quick, await stored(700, 500, from(200))]);
  expect([lead, ranges.best]).toEqual(['No range is recommended.', []]);
  expect(ranges.why).toMatch(/without london\. Try a minimum of 300 ms/);
});

it('designs get the verdict of Live: the best on the baseline’s hardware, and what other hardware gains', async () => {
  const [plain, preVote] = [await stored(300, 600), await stored(300, 400, { cluster: { preVote: true } })];
  const { ranges, lead } = await compared([
    plain,
    preVote,
    await stored(300, 200, { cluster: { nodes: 7 } }),
  ]);
  expect([lead, ranges.best, ranges.losers]).toEqual([
    '150–300 ms with PreVote is best for 5 nodes.',
    [preVote],
    [plain],
  ]);
  expect(ranges.why).toMatch(/ With 7 nodes and no PreVote: a p99 200 ms shorter, for two more servers\.$/);
});

it('a quicker run with other traits does not win, and the verdict says for which it holds', async () => {
  const blocking = { cluster: { blockingWrites: true } };
  const runIds = [await stored(900, 600, blocking), await stored(300, 400, blocking), await stored(300, 200)];
  const { ranges, lead } = await compared(runIds);
  expect([lead, ranges.best]).toEqual(['150–300 ms is best for blocking writes.', [runIds[1]]]);
});

it('runs whose ranges are all unstable are told so, however few their trials', async () => {
  const quick = { trials: 30, cluster: { electionTimeoutMinMs: 20, heartbeatMs: 10 } };
  const runIds = [await stored(60, 100, quick), await stored(90, 100, quick)];
  expect(await compared(runIds)).toMatchObject({
    lead: 'No range is recommended.',
    ranges: { losers: runIds },
  });
});

it('the verdict follows the choice of clean trials', async () => {
  const runIds = [await stored(300, 200, { trials: 800, dirtyFromMs: 2000 }), await stored(900, 600)];
  expect((await compared(runIds)).lead).toBe('150–900 ms is best, but in doubt.');
  expect((await compared(runIds, 'clean')).lead).toBe('150–300 ms is best.');
});

it.each([
  ['their network differs too', 900, { cluster: { loss: 0.01 } }],
  ['their transport differs', 900, { cluster: { transport: 'tcp' } }],
  ['their hardware differs', 900, { cluster: { nodes: 3 } }],
  ['one was simulated', 900, { engine: 'simulation' }],
  ['their ranges are equal', 300, {}],
  ['one has too few trials for a p99', 200, { trials: 3 }],
])('runs are only said to differ if %s', async (_, maxMs, more) => {
  const { ranges, lead } = await compared([
    await stored(300, 200),
    await stored(maxMs, more.trials ? 200 : 600, more),
  ]);
  expect(ranges).toBeNull();
  expect(lead).toMatch(/differs from|cannot be distinguished/);
});
