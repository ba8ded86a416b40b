// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expectedSpurious } from '../../../src/lab/predict/expectedSpurious';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import { describeExperiment } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';

/** Too low a rate gives dangerous advice, and too high a rate only cautious advice. */
const [LOWEST, HIGHEST] = [0.5, 5];
/** A count of this many elections has a standard error of 16%. */
const COUNTABLE = 40;
/** A simulation stops early after this many elections. */
const ENOUGH = 100;
/** Below this mean term the cluster has no steady state, which the calculation assumes. */
const FEWEST_TIMEOUTS_PER_TERM = 10;

/** Counts the spurious elections of the Raft core, and calculates them for the time in which it had a leader. */
function elections(flags, { lossBursts = null, seconds = 60 } = {}) {
  const stated = experimentIn(
    `--engine simulation --kind steady --trials 10 --observe ${seconds}s --seed 1 --stalls-per-day 0 ${flags}`,
  );
  const experiment = { ...stated, environment: { ...stated.environment, lossBursts } };
  const found = { counted: 0, ledMs: 0, lost: 0, stalled: 0 };
  for (const { trial } of simulateTrials({ experiment })) {
    found.counted += trial.spuriousElections!;
    found.lost += trial.spuriousLostDatagrams!;
    found.stalled += trial.spuriousStall!;
    found.ledMs += trial.observedMs! - trial.downtimeMs!;
    if (found.counted >= ENOUGH) break;
  }
  // The nodes write only what the load sends, even if that is less than the assumed rate.
  const { clientLoadPerSecond } = stated.cluster;
  const asRun = {
    ...describeExperiment(stated),
    ...(clientLoadPerSecond > 0 && { writesPerSecond: clientLoadPerSecond }),
  };
  const { perDay } = expectedSpurious(asRun, null).rate!;
  const shortestTermMs = FEWEST_TIMEOUTS_PER_TERM * experiment.cluster.electionTimeoutMinMs;
  const isCountable = found.counted >= COUNTABLE && found.ledMs > shortestTermMs * found.counted;
  return { ...found, isCountable, perDay, ratio: (perDay * found.ledMs) / MS_PER_DAY / found.counted };
}

const timing = fc
  .tuple(
    fc.constantFrom(3, 4, 5),
    fc.integer({ min: 150, max: 300 }),
    fc.constantFrom(2, 3),
    fc.constantFrom(20, 35, 50),
  )
  .map(
    ([nodes, minMs, reach, percent]) =>
      `--nodes ${nodes} --election-timeout ${minMs}-${reach * minMs} --heartbeat ${percent}%`,
  );
const latency = fc
  .constantFrom('0.3', '5', '15', 'uniform:10:40', 'exponential:10')
  .map((delay) => `--latency ${delay}`);
const tcp = fc.constantFrom(3, 5, 8).map((percent) => `--transport tcp --loss ${percent}%`);
// The calculation takes no credit for commands that make up for heartbeats, so they are the rarer of the two here.
const blocking = fc
  .tuple(
    fc.constantFrom('2+3%:400', 'lognormal:25:1', 'lognormal:8:1.5', '1+5%:exponential:300'),
    fc.constantFrom(3, 6),
    fc.constantFrom('even', 'poisson'),
  )
  .map(
    ([delay, load, arrivals]) => `--blocking-writes --persist ${delay} --load ${load} --arrivals ${arrivals}`,
  );

describe.each([
  ['TCP', [tcp]],
  ['blocking writes', [blocking]],
  ['both traits', [tcp, blocking]],
])('with %s, the calculated rate is 0.5 to 5 times that of the Raft core', (_, traits) => {
  it.each([
    '--no-pre-vote --no-check-quorum',
    '--pre-vote --no-check-quorum',
    '--no-pre-vote --check-quorum',
    '--pre-vote --check-quorum',
  ])('%s', async (switches) => {
    let countable = 0;
    const clusters = fc.tuple(timing, latency, ...traits).map((flags) => flags.join(' '));
    const property = fc.property(clusters, (flags) => {
      const { isCountable, ratio } = elections(`${flags} ${switches}`);
      if (!isCountable) return;
      countable += 1;
      expect(ratio).toBeGreaterThan(LOWEST);
      expect(ratio).toBeLessThan(HIGHEST);
    });
    await fc.assert(property, { numRuns: 24, endOnFailure: true });
    expect(countable).toBeGreaterThanOrEqual(5);
  });
});

/** A lower count is too uncertain to set a limit. */
const FEW = 5;

const withNodeDown = fc
  .record({
    nodes: fc.constantFrom(3, 3, 5),
    heartbeatMs: fc.constantFrom(75, 150, 500),
    heartbeats: fc.constantFrom(2, 2.5, 3),
    link: fc.constantFrom('uniform:0.6:0.9', 'uniform:10:20', '2+3%:150'),
    lossPercent: fc.constantFrom(0, 1, 3, 5),
    slowWrite: fc.constantFrom(0.01, 0.25),
  })
  .map(({ nodes, heartbeatMs, heartbeats, link, lossPercent, slowWrite }) => {
    const minMs = Math.round(heartbeats * heartbeatMs);
    const timeouts = `--election-timeout ${minMs}-${2 * minMs} --heartbeat ${heartbeatMs}`;
    const delays = `--latency ${link} --loss ${lossPercent}% --persist 2+10%:exponential:${slowWrite * minMs}`;
    return {
      flags: `--nodes ${nodes} --down A --pre-vote --check-quorum ${timeouts} ${delays}`,
      heartbeatMs,
    };
  });

it.each(['tcp', 'udp'])(
  'so it is with a node down over %s, where the rate is also low if few are counted',
  async (transport) => {
    let [countable, quiet] = [0, 0];
    const property = fc.property(withNodeDown, ({ flags, heartbeatMs }) => {
      const under = (load) =>
        elections(`${flags} --transport ${transport} ${load}`, { seconds: heartbeatMs / 2 });
      const [idle, busy] = [under('--write-rate 0'), under(`--load ${500 / heartbeatMs} --arrivals poisson`)];
      // The rate for a load holds for every lower one too.
      const worse = idle.counted / idle.ledMs > busy.counted / busy.ledMs ? idle : busy;
      for (const [{ perDay }, { counted, ledMs, isCountable }] of [
        [idle, idle],
        [busy, worse],
      ]) {
        const calculated = (perDay * ledMs) / MS_PER_DAY;
        if (counted >= COUNTABLE && !isCountable) continue;
        expect(calculated).toBeLessThan(HIGHEST * Math.max(counted, FEW));
        if (isCountable) expect(calculated).toBeGreaterThan(LOWEST * counted);
        countable += Number(isCountable);
        quiet += Number(counted < FEW);
      }
    });
    await fc.assert(property, { numRuns: 36, endOnFailure: true });
    expect(Math.min(countable, quiet)).toBeGreaterThanOrEqual(5);
  },
);

it.each([
  '--latency 0.3 --blocking-writes --persist lognormal:16:0.8 --load 100',
  '--latency 0.3 --blocking-writes --persist lognormal:12:0.8 --load 100 --arrivals poisson --check-quorum',
  '--latency 15 --transport tcp --loss 2% --heartbeat 30 --load 200',
  '--latency 15 --transport tcp --loss 2% --heartbeat 30 --load 50 --down A --pre-vote --check-quorum',
  '--latency 2+3%:150 --transport tcp --persist 2+5%:160 --election-timeout 300-600 --heartbeat 50 --load 10 --arrivals poisson --down A --pre-vote --check-quorum',
  '--latency 1 --blocking-writes --persist uniform:0:60 --load 2 --down A --pre-vote --check-quorum',
])('so it is for three nodes with %s', (flags) => {
  const { counted, ratio } = elections(`--nodes 3 ${flags}`);
  expect(counted).toBeGreaterThanOrEqual(COUNTABLE / 2);
  expect(ratio).toBeGreaterThan(LOWEST);
  expect(ratio).toBeLessThan(HIGHEST);
});

describe.each(['--no-check-quorum', '--pre-vote --check-quorum'])(
  'an election has its true cause with %s',
  (switches) => {
    it('a loss that TCP repairs too late', () => {
      const { counted, lost } = elections(`--nodes 3 --latency 15 --transport tcp --loss 5% ${switches}`);
      expect(counted).toBeGreaterThan(COUNTABLE);
      expect(lost).toBe(counted);
    });

    it('a write that holds up heartbeats, even if they are under way by then', () => {
      const flags = '--nodes 3 --latency 30 --blocking-writes --persist lognormal:25:1 --load 5';
      const { counted, stalled } = elections(`${flags} ${switches}`);
      expect(counted).toBeGreaterThan(COUNTABLE);
      // In a term's first round trip, the slow write can also be that of the candidate's own vote.
      expect(stalled).toBeGreaterThan(0.95 * counted);
    });
  },
);

it('a burst of loss silences a TCP link for as long as it lasts', () => {
  const flags = '--nodes 3 --latency 1 --heartbeat 30';
  const lossBursts = { meanGapMs: 5000, meanLengthMs: 500, loss: 1 };
  expect(elections(`${flags} --transport tcp`, { lossBursts }).lost).toBeGreaterThan(
    0.8 * elections(flags, { lossBursts }).lost,
  );
});
