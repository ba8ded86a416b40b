import { expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { stabilityOf } from '../../../src/lab/predict/choice/stability';
import { DEFAULT_OPTIONS } from '../../../src/renderer/state/measurement/options';
import { comparisonOf, offerOf } from '../../../src/renderer/state/subject/offer';
import { rangeColours } from '../../../src/renderer/state/subject/rangeColours';
import { tableRows } from '../../../src/renderer/state/subject/tableRows';
import { judge, type Evidence } from '../../../src/renderer/state/subject/verdict';
import { verdictInWords } from '../../../src/shared/verdict/verdictWords';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { poolsOf } from '../../../src/shared/pools/pool';
import { describeCluster } from '../../../src/shared/predict/description';
import { fakeRecommendation } from '../fakeAdvice';
import { storedRun } from './storedRun';

const upTo = (electionTimeoutMaxMs) => ({ ...FIRST_SETTINGS, electionTimeoutMaxMs });
function poolsFrom(runs, runningIds: string[] = []) {
  const where = { elsewhere: null, systemVersion: undefined };
  const results = runs.map((run) => ({ ...run, ...where, id: run.runId, of: { runId: run.runId } }));
  return poolsOf(results, runningIds, new Map());
}

/** The prediction recommends `recommendedMs`, with 1% split votes and a p99 of 450 ms. */
function evidenceOf(runs, currentMs = 300, recommendedMs = 500): Evidence {
  const settings = upTo(recommendedMs);
  const { outlook } = fakeRecommendation({ settings }).recommended;
  return {
    current: upTo(currentMs),
    kind: 'leader-crash',
    goals: USUAL_GOALS,
    recommendation: { settings, outlook, warnings: [], trade: '', reason: null },
    isPending: false,
    recommended: settings,
    recommendedP50Ms: outlook.p50DowntimeMs,
    pools: poolsFrom(runs),
    offered: [],
    isOwn: () => true,
    stabilityOf: (settings) => stabilityOf(describeCluster(settings)),
    forecastOf: () => undefined,
  };
}
const [usual, wider] = [storedRun(300, 58, 1000), storedRun(500, 12, 1000, 455)];
const tying = storedRun(500, 50, 1000);
const slow = {
  ...wider,
  summary: { ...wider.summary, downtimeMs: { ...wider.summary.downtimeMs, p50: 400 } },
};

it.each([
  ['nothing is measured', evidenceOf([]), 'compare', 'compare', 500],
  ['only the recommended range is measured', evidenceOf([wider]), 'measure', 'measure', 500],
  ['the recommended range is best', evidenceOf([usual, wider]), 'use', 'use', 500],
  ['the current range is best', evidenceOf([usual, wider], 500), 'export', 'settle', 500],
  ['the current range ties with the recommended one', evidenceOf([usual, tying]), 'measureMore', 'more', 500],
  ['the tie is a trade-off', evidenceOf([usual, slow]), 'use', 'use', 500],
  ['the recommended range of a trade-off is current', evidenceOf([usual, slow], 500), 'export', 'more', 500],
  ['the recommended range is current and ties', evidenceOf([usual, tying], 500), 'measureMore', 'more', 500],
  [
    'a measured range beats the prediction',
    evidenceOf([storedRun(300, 5, 1000, 300)]),
    'export',
    'settle',
    300,
  ],
  [
    'a faster range is fragile',
    evidenceOf([storedRun(200, 2, 1000, 176), storedRun(300, 0, 1000, 231)], 200, 200),
    'use',
    'use',
    300,
  ],
  [
    'the only other range is far slower than a kept, fragile one',
    evidenceOf([storedRun(200, 2, 1000, 176), storedRun(5000, 0, 1000, 3400)], 200, 200),
    'export',
    'settle',
    200,
  ],
])('if %s, the verdict leads to one action and advises one range', (_, evidence, step, kind, advisedMs) => {
  const judgement = judge(evidence);
  expect([judgement.step, offerOf(evidence, judgement).kind]).toEqual([step, kind]);
  expect(judgement.advised!.electionTimeoutMaxMs).toBe(advisedMs);
});

it('a tie that confirms the recommended range leads to that range instead of more trials', () => {
  const calm = storedRun(500, 25, 1000, 455);
  const runs = [
    usual,
    { ...calm, summary: { ...calm.summary, downtimeMs: { ...calm.summary.downtimeMs, p50: 262 } } },
  ];
  const predicting = (recommendedP50Ms) => judge({ ...evidenceOf(runs), recommendedP50Ms });
  expect(predicting(260)).toMatchObject({
    step: 'use',
    verdict: { reason: { kind: 'confirmed', against: { id: usual.runId } } },
  });
  const content = {
    current: upTo(300),
    pools: poolsFrom(runs),
    isRunning: () => false,
    offers: [],
    judgement: predicting(260),
  };
  expect(tableRows(content).map(({ isConfirmed }) => isConfirmed)).toEqual([false, true]);
  expect(predicting(233)).toMatchObject({ step: 'measureMore', verdict: { reason: { kind: 'undecided' } } });
});

it.each([
  ['tie', tying],
  ['have a best range', wider],
])('until the first prediction arrives, no range is advised although stored runs %s', (_, rival) => {
  const pending = { recommendation: null, recommended: null, recommendedP50Ms: null, isPending: true };
  expect(judge({ ...evidenceOf([usual, rival]), ...pending })).toMatchObject({
    advised: null,
    verdict: null,
  });
});

it.each([
  [[usual], [true, false]],
  [[storedRun(300, 9, 150)], [false, false]],
  [
    [usual, tying],
    [false, false],
  ],
])('a comparison %# skips a range with enough trials, unless both have them', (runs, skipped) => {
  const { ranges } = comparisonOf(evidenceOf(runs), [upTo(500)], DEFAULT_OPTIONS);
  expect(ranges.map(({ isMeasured }) => isMeasured)).toEqual(skipped);
});

it('a comparison that continues a stopped one has one row per range', () => {
  const stopped = [storedRun(300, 3, 34), storedRun(500, 0, 30)];
  const running = [storedRun(300, 6, 91, 460, { seed: 2 }), storedRun(500, 2, 89, 460, { seed: 2 })];
  const ids = running.map(({ runId }) => runId);
  const content = {
    current: upTo(300),
    pools: poolsFrom([...running, ...stopped], ids),
    isRunning: (pool) => ids.includes(pool?.id),
    judgement: judge(evidenceOf(stopped)),
    offers: [],
  };
  expect(tableRows(content)).toMatchObject([
    { id: 'run-300-2', isRunning: true, isCurrent: true, earlierTrials: 34 },
    { id: 'run-500-2', isRunning: true, isRecommended: true, earlierTrials: 30 },
  ]);
});

it('a range keeps its colour while others come and go', () => {
  const first = rangeColours(new Map(), ['a', 'b']);
  const later = rangeColours(first, ['c', 'b']);
  expect(later.get('b')).toBe(first.get('b'));
  expect(new Set(rangeColours(later, ['a', 'b', 'c']).values()).size).toBe(3);
});

it('Use applies a predicted design as its row shows it, with the PreVote that the advisor added', () => {
  const current = { electionTimeoutMinMs: 10, electionTimeoutMaxMs: 18, heartbeatMs: 2, preVote: false };
  const advised = { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1900, heartbeatMs: 100, preVote: true };
  const judgement = { step: 'use', verdict: null, advised, compared: [], judged: [] };
  const [own, other] = [current, advised].map((timing) => ({ ...FIRST_SETTINGS, ...timing }));
  const rows = tableRows({
    current: own,
    pools: [],
    isRunning: () => false,
    offers: [],
    judgement: { ...judgement, advised: other },
  });
  expect(rows[1]).toMatchObject({ label: '1000–1900 ms', differences: ['PreVote'], isRecommended: true });
  expect(offerOf({ current }, judgement).settings).toEqual(advised);
});

it('a range with fewer split votes and a p99 that is predicted to lose is one end of a trade-off', () => {
  const evidence = evidenceOf([usual, storedRun(600, 7, 1000, 470)]);
  const forecastOf = ({ experiment }) => ({
    usual: { p99DowntimeMs: experiment.cluster.electionTimeoutMaxMs === 600 ? 509 : 472 },
  });
  const known = { ...evidence, recommendation: null, recommended: null };
  expect(judge(known).verdict?.best).toHaveLength(1);
  const verdict = judge({ ...known, forecastOf }).verdict!;
  expect(verdictInWords(verdict)).toEqual({
    headline: 'A trade-off between 2 ranges',
    why: 'Take 150–300 ms for a shorter p99 (predicted: 472 ms against 509 ms), or 150–600 ms for fewer split votes.',
  });
});

it('with a downtime goal, measured ranges are judged only once their predictions have arrived', () => {
  const evidence = { ...evidenceOf([usual, wider]), goals: { ...USUAL_GOALS, p99DowntimeMs: 500 } };
  expect(judge({ ...evidence, isForecastPending: true })).toMatchObject({ verdict: null, judged: [] });
  expect(judge(evidence).judged).toHaveLength(2);
});
