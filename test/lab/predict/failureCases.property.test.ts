// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { ROUND_TRIP_FLAGS } from '../../../src/tools/advisor/cli/linkFlags';
import { GOAL_FLAGS } from '../../../src/tools/advisor/cli/questionFlags';
import { predict } from '../../../src/tools/advisor/cli/predict';
import { majorityOf, serverIds } from '../../../src/shared/basics/ids';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import { siteOf } from '../../../src/shared/delays/places';
import { ASSUMED_WRITE } from '../../../src/shared/experiment/chargedWrites';
import { DEFAULT_GOAL } from '../../../src/shared/predict/adviceRequest';
import { onBadDay } from '../../../src/shared/results/rangeRule';
import { experimentIn, raftLab } from '../../main/cli/raftLab';
import { IS_COUNT_GIVEN, seeds } from '../../seeds';
import { DRAWS, EXCLUDED, lossyOrSlowCluster, randomCluster } from './randomClusters';

/** The work of one simulation, in heartbeats and commands sent to a follower. */
const MESSAGES = IS_COUNT_GIVEN ? 80_000 : 8000;
const TRIALS = 2;
/** The chance below which a count of elections refutes the promised rate. */
const SIGNIFICANT = 1e-4;

const linesOf = (name) => readFileSync(`test/fixtures/predict/clusters/${name}`, 'utf8').trim().split('\n');
/** Clusters whose advice once failed on the core. */
const KNOWN = [
  ...linesOf('flags.txt'),
  ...linesOf('places.txt').map((sites) => `--places ${sites} --latency 0.3 --pre-vote --check-quorum`),
];

/** Returns the timing flags that `predict` stands behind, with their rate on a usual day; null if it warns instead. */
async function promiseFor(flags) {
  const { code, out, err } = await raftLab(`predict ${flags} --trials 1 --json`);
  expect(code, err).toBe(0);
  const { recommendation, spurious } = JSON.parse(out);
  if (recommendation === null) {
    const isWarned = spurious.perDay > DEFAULT_GOAL.spuriousPerDay || /not to keep a stable leader/.test(err);
    return isWarned ? null : { flags, perDay: spurious.perDay };
  }
  expect(recommendation.warnings).toEqual([]);
  const { minMs, maxMs, heartbeatMs, outlook } = recommendation.recommended;
  expect(heartbeatMs).toBeGreaterThanOrEqual(Math.min(50, minMs / 10));
  const cluster = flags.replaceAll(/--(election-timeout|heartbeat) \S+/g, '');
  return {
    flags: `${cluster} --election-timeout ${minMs}-${maxMs} --heartbeat ${heartbeatMs}`,
    perDay: outlook.spurious.perDay,
  };
}

/** Returns the experiment as it is, on a bad day, and after each loss that leaves a majority. */
function situationsOf(flags) {
  const load = flags.includes('--load') ? '' : '--load 10 --arrivals poisson';
  // The flags refuse leases in a simulation, which has no reads. Its core still keeps the leases' promises.
  const given = experimentIn(
    `--engine simulation --kind steady ${flags.replace('--lease-reads', '')} ${load}`,
  );
  const leaseReads = flags.includes('--lease-reads');
  const write = flags.includes('--persist') ? given.environment.persist : ASSUMED_WRITE;
  const usual = {
    ...given,
    cluster: { ...given.cluster, leaseReads },
    environment: { ...given.environment, persist: write },
  };
  const { cluster, conditions, environment } = usual;
  const running = serverIds(cluster.nodes).filter((node) => !conditions.down.includes(node));
  const siteAt = (node) => (cluster.places ? siteOf(cluster.places, node) : 'the only site');
  const without = (name, lost) => {
    const down = [...conditions.down, ...lost];
    const leader = lost.includes(conditions.leader) ? undefined : conditions.leader;
    const hasMajority = cluster.nodes - down.length >= majorityOf(cluster.nodes);
    return hasMajority ? [[name, { ...usual, conditions: { ...conditions, down, leader } }]] : [];
  };
  const losses = [...new Set(running.map(siteAt))].flatMap((site) => {
    const there = running.filter((node) => siteAt(node) === site);
    return [
      ...without(`without ${site}`, there),
      ...(there.length > 1 ? without(`without a node of ${site}`, there.slice(-1)) : []),
    ];
  });
  const { persist, ...links } = onBadDay({ ...cluster, persist: environment.persist });
  const badDay = { ...usual, cluster: { ...cluster, ...links }, environment: { ...environment, persist } };
  // An idle cluster has no replies to writes that make up for lost heartbeats.
  const idle = losses.slice(0, 1).map(([name, lost]) => [`${name}, idle`, idleLike(lost)]);
  return [
    ['healthy', usual],
    ['healthy, idle', idleLike(usual)],
    ['on a bad day', badDay],
    ...losses,
    ...idle,
  ];
}

const idleLike = (experiment) => ({
  ...experiment,
  cluster: { ...experiment.cluster, clientLoadPerSecond: 0 },
});

function chanceOfAtLeast(count, mean) {
  let [fewer, term] = [0, Math.exp(-mean)];
  for (let k = 0; k < count; k++) [fewer, term] = [fewer + term, (term * mean) / (k + 1)];
  return 1 - fewer;
}

/** Runs the Raft core, and names each situation in which elections are significantly more frequent than promised. */
function brokenPromises({ flags, perDay }) {
  return situationsOf(flags).flatMap(([name, experiment]) => {
    const { nodes, heartbeatMs, clientLoadPerSecond } = experiment.cluster;
    const perMs = (nodes - 1) * (1 / heartbeatMs + (2 * clientLoadPerSecond) / 1000);
    const observeMs = Math.min(3_600_000, Math.round(MESSAGES / perMs / TRIALS));
    const promised = name.startsWith('healthy') ? perDay : DEFAULT_GOAL.spuriousPerDay;
    try {
      const trials = [
        ...simulateTrials({ experiment: { ...experiment, trials: TRIALS, observeMs, seed: 1 } }),
      ];
      const elections = trials.reduce((sum, { trial }) => sum + trial.spuriousElections!, 0);
      const isRefuted =
        chanceOfAtLeast(elections, (promised * TRIALS * observeMs) / MS_PER_DAY) < SIGNIFICANT;
      return isRefuted ? `${name}: ${elections} elections in ${(TRIALS * observeMs) / 1000} s` : [];
    } catch (error) {
      return `${name}: ${error.message}`;
    }
  });
}

it('every flag of predict is drawn, or excluded with a reason', () => {
  // A round trip is another way to write the latency, and downtimeGoal.property.test.ts draws the goals.
  const others = { ...ROUND_TRIP_FLAGS, ...GOAL_FLAGS };
  expect(Object.keys({ ...DRAWS, ...EXCLUDED, ...others }).sort()).toEqual(Object.keys(predict.flags).sort());
});

it.each([
  ['--places us-east+london+singapore --nodes 5 --election-timeout 150-600', 'without london'],
  ['--nodes 3 --latency 1 --jitter 0.2 --loss 0.3%', 'without a node of the only site, idle'],
  ['--nodes 3 --persist lognormal:12:0.8 --load 10', 'without a node of the only site'],
])('the core refutes the usual minimum for %s', (flags, situation) => {
  expect(brokenPromises({ flags: `${flags} --pre-vote --check-quorum`, perDay: 1 })).toContainEqual(
    expect.stringContaining(`${situation}:`),
  );
});

it.each([...(IS_COUNT_GIVEN ? [] : KNOWN), ...seeds(2).map(randomCluster)])(
  'the advice holds on the Raft core: %s',
  async (flags) => {
    const promise = await promiseFor(flags);
    expect(promise === null ? [] : brokenPromises(promise), promise?.flags).toEqual([]);
  },
);

const IMPLEMENTATIONS = ['udp', 'tcp'].flatMap((transport) =>
  ['--no-blocking-writes', '--blocking-writes'].map((writes) => `--transport ${transport} ${writes}`),
);

it.each([
  ['--nodes 3 --latency 15 --loss 3% --election-timeout 150-450 --heartbeat 15', [2, 3]],
  ['--nodes 3 --latency 0.3 --persist 2+1%:400 --election-timeout 150-450', [1, 3]],
])('the core refutes a range that suits only the built-in nodes: %s', (flags, refuted) => {
  expect(
    IMPLEMENTATIONS.filter((traits) => brokenPromises({ flags: `${flags} ${traits}`, perDay: 1 }).length > 0),
  ).toEqual(refuted.map((at) => IMPLEMENTATIONS[at]));
});

it.each(seeds(20).map(lossyOrSlowCluster))(
  'advice for unstated traits holds on the Raft core with any of them: %s',
  async (cluster) => {
    const { flags } = (await promiseFor(cluster))!;
    for (const traits of IMPLEMENTATIONS) {
      const promise = { flags: `${flags} ${traits}`, perDay: DEFAULT_GOAL.spuriousPerDay };
      expect(brokenPromises(promise), promise.flags).toEqual([]);
    }
  },
);
