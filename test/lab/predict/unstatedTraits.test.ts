// @module-tag slow
import { expect, it } from 'vitest';
import { chooseRange, recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { stabilityIn } from '../../../src/lab/predict/choice/stability';
import { timeoutsOf, withTimeouts } from '../../../src/shared/predict/timeouts';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeExperiment } from '../../../src/shared/predict/description';
import { folderForSuite } from '../../folders';
import { experimentIn, raftLab } from '../../main/cli/raftLab';

const LOSSY = '--nodes 3 --latency 15 --loss 1%';
const SLOW = '--nodes 3 --latency 0.3 --persist lognormal:12:0.8';
const folder = folderForSuite();

const questionOf = (flags) => clusterQuestion(describeExperiment(experimentIn(flags)));
const recommendation = (flags) => recommendRange(questionOf(flags), { elections: 100, seed: 1 });

it.each([
  [LOSSY, ['transport']],
  [SLOW, ['blockingWrites']],
  [`${LOSSY} --persist lognormal:12:0.8`, ['transport', 'blockingWrites']],
  [`${LOSSY} --persist lognormal:12:0.8 --transport udp`, ['blockingWrites']],
])('%s names %j, and the range that its flags give', (flags, traits) => {
  const { recommended, withoutTraits, trade } = recommendation(flags);
  const named = trade.match(/--transport udp|--no-blocking-writes/g)!;
  const question = questionOf(`${flags} ${named.join(' ')}`);
  const stated = timeoutsOf(withTimeouts(question.cluster, chooseRange(question).recommended));
  expect(withoutTraits).toEqual({ ...stated, traits });
  expect(named).toHaveLength(traits.length);
  expect(recommended.minMs).toBeGreaterThan(2 * stated.minMs);
});

it.each([
  '--nodes 3 --latency 0.3 --persist 5',
  '--nodes 3 --latency 0.3 --persist lognormal:1:0.7',
  '--nodes 3 --latency lognormal:0.6:0.52',
  `${SLOW} --blocking-writes`,
  `${LOSSY} --transport tcp`,
])('%s names no trait', (flags) => {
  const { withoutTraits, trade } = recommendation(flags);
  expect([withoutTraits, /TCP|blocking|wait for writes/.test(trade)]).toEqual([null, false]);
});

it('a downtime goal that only the built-in nodes could meet is not reported as met', () => {
  const question = questionOf(SLOW);
  const goal = { ...question.goal, p99DowntimeMs: 900 };
  const { recommended, withoutTraits } = recommendRange({
    ...question,
    goal,
    statedGoals: ['p99DowntimeMs'],
  });
  expect([recommended.feasible, withoutTraits?.minMs]).toEqual([false, 150]);
});

it('a range is unstable for a trait only while that is unstated, and its remedy holds with the trait', () => {
  const { risk, traits, remedy } = stabilityIn(experimentIn(SLOW));
  expect([risk, traits]).toEqual(['unstable', ['blockingWrites']]);
  const { minMs, heartbeatMs } = remedy!;
  const timing = `--election-timeout ${minMs}-${2 * minMs} --heartbeat ${heartbeatMs}`;
  expect(stabilityIn(experimentIn(`${SLOW} --blocking-writes ${timing}`)).risk).toBeNull();
  expect(stabilityIn(experimentIn(`${SLOW} --no-blocking-writes`)).risk).toBeNull();
  expect(stabilityIn(experimentIn(`${SLOW} --blocking-writes`))).not.toHaveProperty('traits');
});

it('an answer without a recommendation names the trait, its flag and the remaining assumption', async () => {
  const { out } = await raftLab(`predict ${SLOW} --trials 0`);
  expect(out).toMatch(/if heartbeats wait for writes, .*\nThey are stable .* \(--no-blocking-writes\)/);
  expect(out.match(/no deadline shorter/g)).toHaveLength(1);
});

it('a run with a write rate says which trait makes its range unstable', async () => {
  const { out } = await raftLab(
    `measure --engine simulation ${SLOW} --write-rate 50 --trials 5 --out ${folder}`,
  );
  expect(out).toContain('not to keep a stable leader if heartbeats wait for writes');
});

const SIMULATED = `--engine simulation ${SLOW} --heartbeat 75 --trials 400 --seed 1`;
const ENOUGH = /\(--no-blocking-writes\), 150–(300|450) ms is enough/;

it.each([
  ['150-450,1500-3000', /1500-3000.*Recommended/],
  ['150-300,150-450', /No range is recommended: every range .* if heartbeats wait for writes/],
])('a sweep over %s says what would suffice', async (ranges, verdict) => {
  const { out } = await raftLab(`sweep ${SIMULATED} --vary election-timeout=${ranges} --out ${folder}`);
  expect(out).toMatch(verdict);
  expect(out).toMatch(ENOUGH);
});

it('a comparison of runs says what would suffice', async () => {
  const ids = [];
  for (const range of ['150-450', '1500-3000']) {
    const { out } = await raftLab(`measure ${SIMULATED} --election-timeout ${range} --out ${folder} --json`);
    ids.push(JSON.parse(out).runFolder);
  }
  const { out } = await raftLab(`compare ${ids.join(' ')} --runs ${folder}`);
  expect(out).toContain('1500–3000 ms is best');
  expect(out).toMatch(ENOUGH);
});
