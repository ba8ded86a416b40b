// @module-tag slow
import { describe, expect, it } from 'vitest';
import { crashExperiment } from '../../../src/lab/predict/failovers/crashExperiment';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { p99Of } from '../../../src/shared/delays/delayTail';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';
import { timeoutsOf } from '../../../src/shared/predict/timeouts';
import { raftLab } from '../../main/cli/raftLab';
import { useSmallSamples } from './smallSamples';

const PACIFIC = 'advise --places tokyo+us-west+sydney';
const json = async (line: string) => JSON.parse((await raftLab(`${line} --json`)).out);

describe('the spread between sites', () => {
  it('leads to a range at which the simulated leader lasts an hour, unlike a range that just suits constant links', async () => {
    const varied = await json(`${PACIFIC} --round-trip 140 --round-trip-p99 400`);
    expect(p99Of(varied.environment.places.roundTrips.tokyo['us-west'])).toBeCloseTo(109 + 260, 0);
    const electionsAt = ({ timing }): number => {
      const cluster = describeAdvised({ environment: varied.environment, current: timeoutsOf(timing) });
      const crashes = crashExperiment(cluster, { trials: 1, seed: 1 });
      const experiment = experimentSchema.parse({ ...crashes, kind: 'steady', observeMs: 3_600_000 });
      return [...simulateTrials({ experiment })][0]!.trial.spuriousElections!;
    };
    expect(electionsAt(varied)).toBe(0);
    const tight = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 900, heartbeatMs: 75 };
    expect(electionsAt({ timing: { ...varied.timing, ...tight } })).toBeGreaterThan(100);
    expect(varied.timing.electionTimeoutMinMs).toBeGreaterThan(
      (await json(PACIFIC)).timing.electionTimeoutMinMs,
    );
  });

  it('is named in the assumptions, with the median that applies to no link', async () => {
    useSmallSamples();
    const { out } = await raftLab(`${PACIFIC} --for etcd --round-trip 140 --round-trip-p99 400`);
    expect(out).toMatch(/its p99 is 260 ms longer \(entered\)\. The median .* 140 ms applies to no link/);
    expect(out).toContain('tokyo–us-west 109 ms with p99 369 ms');
    expect(out).not.toMatch(/assumed constant|within a site/);
  });

  it.each(['', '--for etcd'])('is not taken from an assumed tail: advise %s', async (system) => {
    useSmallSamples();
    const { out } = await raftLab(`${PACIFIC} --round-trip 140 ${system}`);
    expect(out).toContain('The latency that you gave has no effect');
    expect(out).toMatch(/round trips between sites are assumed constant[^]*--round-trip-p99/);
    expect(out).not.toContain('entered');
  });

  it('is said to be missing for just the pairs that are constant', async () => {
    useSmallSamples();
    const { out } = await raftLab('advise --for etcd --places a+b+c@a:b=uniform:5:9@a:c=7@b:c=8');
    expect(out).toContain('The round trips a–c and b–c are assumed constant');
  });
});

describe('advise --jitter', () => {
  it.each(['--latency 15', '--round-trip 30'])('varies the constant link of %s', async (flag) => {
    useSmallSamples();
    const { environment } = await json(`advise --for etcd ${flag} --jitter 5`);
    expect(environment.latency).toEqual({ kind: 'uniform', minMs: 10, maxMs: 20 });
  });

  it('varies each direction between sites by that much', async () => {
    useSmallSamples();
    const { environment } = await json('advise --for etcd --places a+a+b+c@30 --latency 1 --jitter 5');
    expect(environment.places.roundTrips.a.b).toEqual({ kind: 'uniform', minMs: 20, maxMs: 40 });
    expect(environment.latency).toEqual({ kind: 'uniform', minMs: 0, maxMs: 2 });
  });

  it.each([
    ['', /set a latency too/],
    ['--for etcd', /add --latency, --round-trip or --places/],
    ['--latency 2', /jitter of 5 ms exceeds the latency/],
    ['--latency uniform:10:20', /varies already/],
    ['--for etcd --places a+b+c@30 --latency uniform:10:20', /varies already/],
    ['--round-trip 30 --round-trip-p99 60', /both set the spread/],
  ])('is refused with "%s"', async (flags, message) => {
    const { code, err } = await raftLab(`advise --jitter 5 ${flags}`);
    expect(code).toBe(2);
    expect(err).toMatch(message);
  });
});

describe('the loss of a site', () => {
  it.each(['', '--for etcd'])('is the first warning if it takes the majority: advise %s', async (system) => {
    useSmallSamples();
    const { out } = await raftLab(`advise --places north+north+south@north:south=12 ${system}`);
    expect(out.trim()).toMatch(/^Losing the site north loses the majority/);
    expect(out.match(/Losing the site/g)).toHaveLength(1);
    expect(out).toMatch(/north \(A, B\) +lost\n +south \(C\) +kept .* ms at north +outage/);
  });

  it.each(['', '--for etcd'])('is simulated with all of its nodes down: advise %s', async (system) => {
    const { leaders, why } = await json(`advise --places a+a+b+b+c@a:b=20@a:c=60@b:c=100 ${system}`);
    const { a, b, c } = Object.fromEntries(leaders.map((leader) => [leader.site, leader]));
    expect(why.join()).not.toContain('majority');
    expect([a, b, c].map(({ ifLost }) => ifLost.spareNodes)).toEqual([0, 0, 1]);
    expect(a.ifLost.splitVotes).toBeGreaterThan(1.5 * a.splitVotes);
    expect(c.ifLost.p99DowntimeMs).toBe(c.p99DowntimeMs);
    // Every remaining node is needed, so a commit takes the longest remaining round trip and a write.
    expect(a.ifLost.commitMs - 100).toBeGreaterThan(0);
    expect(b.ifLost.commitMs - 60).toBeGreaterThan(0);
    expect(b.ifLost.commitMs - 60).toBeLessThan(5);
    expect(c.ifLost.commitMs).toBeLessThan(25);
  });

  it('leaves the commits to the remaining site that is closest to a majority', async () => {
    useSmallSamples();
    const { leaders } = await json('advise --for etcd --places sydney+tokyo+london+paris+ireland');
    const { ifLost } = leaders.find(({ site }) => site === 'tokyo');
    expect(ifLost.bestSite).toBe('london');
    expect(ifLost.commitMs).toBeLessThan(20);
  });
});
