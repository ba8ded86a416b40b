// @module-tag slow
import { expect, it } from 'vitest';
import { isFragile } from '../../../src/lab/predict/choice/fragility';
import { modelOf } from '../../../src/lab/predict/clusterModel';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { seededRandom } from '../../../src/node/random';
import { wilson } from '../../../src/shared/basics/proportion';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';
import { oneWay } from '../../../src/shared/predict/adviceInputs';
import { describeExperiment } from '../../../src/shared/predict/description';
import { systemIdSchema } from '../../../src/shared/systems';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { experimentIn, raftLab } from '../../main/cli/raftLab';
import { seeds } from '../../seeds';
import { requestFor } from '../../tools/advisor/requests';
import { clusterWithGoal } from './randomClusters';

const CRASHES = 1500;

/** Expects that not significantly more than 1% of the downtimes exceed the goal. */
function expectMet(downtimesMs: readonly number[], goalMs: number, which: string) {
  const slow = downtimesMs.filter((ms) => ms > goalMs).length;
  expect(wilson(slow, downtimesMs.length).low, which).toBeLessThan(0.01);
}

const ZONES =
  '--nodes 3 --latency 0.6 --persist lognormal:3:0.6 --transport tcp --no-blocking-writes --write-rate 500 --stall 200 --stalls-per-day 5 --pre-vote --check-quorum --election-timeout 1000-2000';

/** Each has the pause that the best range survives, ms. */
const KNOWN = [
  [`${ZONES} --heartbeat 100 --goal-p99 1000`, 540],
  [`${ZONES} --heartbeat 500 --goal-p99 1000`, 300],
  [
    '--nodes 7 --latency 5 --write-rate 1000 --no-blocking-writes --pre-vote --check-quorum --election-timeout 1000-2000 --heartbeat 250 --goal-p99 600',
    275,
  ],
  [
    '--nodes 3 --latency 1 --persist 2 --write-rate 100 --election-timeout 3000-6000 --heartbeat 300 --goal-p99 2000',
    900,
  ],
] as const;
const DRAWN = seeds(8).map((seed) => [clusterWithGoal(seed), null] as const);

it.each([...KNOWN, ...DRAWN])('a goal is met on the Raft core, idle and busy: %s', async (flags, pauseMs) => {
  const {
    goal,
    writesPerSecond = 10,
    recommendation,
  } = JSON.parse((await raftLab(`predict ${flags} --json`)).out);
  const { minMs, maxMs, heartbeatMs, feasible, outlook } = recommendation.recommended;
  const cluster = `${flags.replaceAll(/--(election-timeout|heartbeat|goal-p99) \S+/g, '')} --election-timeout ${minMs}-${maxMs} --heartbeat ${heartbeatMs}`;
  const experimentAt = (load: number) =>
    experimentIn(`--engine simulation --trials ${CRASHES} --seed 7 --load ${load} ${cluster}`);
  const saysFragile = (recommendation.warnings as string[]).some((text) =>
    text.startsWith('Only a fragile range'),
  );
  expect(isFragile(describeExperiment(experimentAt(0))) && feasible).toBe(saysFragile);
  expect(outlook.forGoal.p99Ms <= goal.p99DowntimeMs).toBe(feasible);
  if (pauseMs !== null)
    expect([feasible, saysFragile, outlook.survivesPauseMs]).toEqual([true, false, pauseMs]);
  for (const load of feasible ? [0, Math.min(100, writesPerSecond)] : []) {
    const trials = [...simulateTrials({ experiment: experimentAt(load) })];
    expectMet(
      trials.map(({ trial }) => trial.downtimeMs ?? Infinity),
      goal.p99DowntimeMs,
      `${cluster} --load ${load}`,
    );
  }
});

const AT_THEIR_SHORTEST = ['nats', 'nomad'];

/** The Raft core does not follow another system's rules, so its own model checks the advice, on other random numbers. */
it.each(systemIdSchema.options.filter((id) => !AT_THEIR_SHORTEST.includes(id)))(
  'so is a goal for %s',
  (system) => {
    const random = seededRandom(system.length);
    const given = {
      nodes: random() < 0.5 ? 3 : 5,
      latency: { delay: oneWay(1 + 10 * random()) },
      writesPerSecond: 200,
    };
    const usualMs = systemAdvice(requestFor(system, given)).present.point.outlook.p99DowntimeMs!;
    const p99DowntimeMs = (0.7 + 0.3 * random()) * usualMs;
    const request = requestFor(system, { ...given, goal: { p99DowntimeMs } });
    const { point, setting } = systemAdvice(request).advised;
    expect(point.feasible).toBe(true);
    const model = modelOf({ ...describeAdvised(request), synchronisedHeartbeat: false });
    for (const clientLoadPerSecond of setting.elections.hasFailureDetector ? [0] : [0, 200]) {
      const { endedMs } = model
        .sample(setting.elections, 7, { clientLoadPerSecond })
        .take({ elections: 10_000, seed: 7 });
      expectMet(
        [...endedMs],
        p99DowntimeMs,
        `${setting.inShort} at ${clientLoadPerSecond} writes per second`,
      );
    }
  },
);
