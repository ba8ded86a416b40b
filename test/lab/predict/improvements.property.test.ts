// @module-tag slow
import { expect, it } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { sitesOf } from '../../../src/shared/delays/places';
import { TAIL_SHARE } from '../../../src/shared/results/rangeRule';
import { experimentIn, raftLab } from '../../main/cli/raftLab';
import { IS_COUNT_GIVEN, seeds } from '../../seeds';
import { randomCluster } from './randomClusters';

const SEEDS = seeds(2, 8);
const TRIALS = 3000;

const WITH_OFFERS = [
  '--nodes 3 --latency 0.3',
  '--nodes 3 --latency 0.3 --persist lognormal:5:0.7 --load 10',
  '--nodes 4 --latency 15',
  '--nodes 4 --latency 1 --persist lognormal:12:0.8',
  '--nodes 6 --latency normal:40:5 --loss 1%',
  '--nodes 3 --latency 1 --persist 30 --pre-vote --check-quorum',
  '--places us-east+us-east+london+london --pre-vote --check-quorum',
];

/** Removes what makes a cluster immune to every change, or leaves it without a recommendation. */
const open = (flags) => flags.replaceAll(/--(pre-vote|lease-reads|node-timeout \S+)/g, '');

/** Lists the site of every node, including those that a change adds. */
function withSites(text, change) {
  if (!change?.sites) return text;
  return [...sitesOf({ sites: text.split('+') }, change.nodes - change.added), ...change.sites].join('+');
}

function flagsWith(flags, { minMs, maxMs, heartbeatMs }, change?) {
  const changed = {
    'pre-vote': '--pre-vote',
    'no-blocking-writes': '--no-blocking-writes',
    voter: `--nodes ${change?.nodes}`,
    disk: `--persist ${change?.writeMs}`,
  };
  const added = [
    `--election-timeout ${minMs}-${maxMs}`,
    `--heartbeat ${heartbeatMs}`,
    changed[change?.kind] ?? '',
  ];
  const kept = added.reduce(
    (rest, flag) => rest.replace(new RegExp(`${flag.split(' ')[0] || '--none'} \\S+`), ''),
    flags
      .replace('--blocking-writes', (flag) => (change?.kind === 'no-blocking-writes' ? '' : flag))
      .replace(/(?<=--places )[^@ ]+/, (sites) => withSites(sites, change)),
  );
  const write = /--persist|--durability/.test(flags) ? '' : '--persist 1';
  return [kept, write, ...added, change?.checkQuorum ? '--check-quorum' : ''].join(' ');
}

/** Runs the Raft core, which shares neither its simulator nor its random numbers with the prediction. */
function onCore(flags) {
  const experiment = experimentIn(`--engine simulation --trials ${TRIALS} --seed 77 ${flags}`);
  const trials = Array.from(simulateTrials({ experiment }), ({ trial }) => trial);
  const slowest = trials
    .map(({ downtimeMs }) => downtimeMs ?? Infinity)
    .sort((a, b) => b - a)
    .slice(0, TAIL_SHARE * TRIALS);
  return slowest.reduce((sum, ms) => sum + ms, 0) / slowest.length;
}

async function checkOffers(flags) {
  const { code, out, err } = await raftLab(`predict ${flags} --json`);
  expect(code, err).toBe(0);
  const { recommendation, improvements } = JSON.parse(out);
  if (improvements.length === 0) return 0;
  const beforeMs = onCore(flagsWith(flags, recommendation.recommended));
  for (const { change, recommended, text } of improvements) {
    const changed = flagsWith(flags, recommended, change);
    expect(onCore(changed), text).toBeLessThan(beforeMs);
    const next = JSON.parse((await raftLab(`predict ${changed} --trials 1 --json`)).out).recommendation;
    const { minMs, heartbeatMs } = recommended;
    expect(next, text).toMatchObject({ hardship: null, warnings: [], recommended: { minMs, heartbeatMs } });
  }
  return improvements.length;
}

it.each(WITH_OFFERS)(
  'an offered change shortens the slowest failovers on the Raft core: %s',
  async (flags) => {
    expect(await checkOffers(flags)).toBeGreaterThan(0);
  },
);

it.each(SEEDS.map((seed) => open(randomCluster(seed))))(
  'so does any for a random cluster: %s',
  async (flags) => {
    // The two default clusters have offers. About half of the others have none.
    expect(await checkOffers(flags)).toBeGreaterThanOrEqual(IS_COUNT_GIVEN ? 0 : 1);
  },
);
