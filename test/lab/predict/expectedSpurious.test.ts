import { describe, expect, it } from 'vitest';
import { SpuriousModel } from '../../../src/lab/predict/spurious/spuriousModel';
import { ASSUMED_STALLS } from '../../../src/shared/cluster/machineSettings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { expectedSpurious, expectedSpuriousPerDay } from '../../../src/lab/predict/expectedSpurious';
import type { RunningCluster } from '../../../src/lab/predict/machineModel';
import { ASSUMED_WRITE } from '../../../src/shared/experiment/chargedWrites';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { usualSettings } from '../../../src/shared/systems/measured';
import { labElections } from '../../../src/shared/systems/elections';
import { describeCluster } from '../../../src/shared/predict/description';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';
import { serverIds } from '../../../src/shared/basics/ids';

const clusterWith = (further) => describeCluster({ ...DEFAULT_SETTINGS, ...further });
const rateOf = (further: Partial<ClusterSettings>, running: RunningCluster | null = null) =>
  expectedSpurious(clusterWith(further), running).rate!;
const running = (roundTripP99Ms: number | null): RunningCluster => ({
  settings: DEFAULT_SETTINGS,
  measured: { roundTripMs: 0.4, roundTripP99Ms, persistMs: null },
});

describe('expected spurious elections', () => {
  it('match the advisor’s calculation for the same links and its default stalls', () => {
    const latency = { kind: 'lognormal', medianMs: 20, sigma: 1 } as const;
    const options = { persist: ASSUMED_WRITE, stalls: ASSUMED_STALLS, preVote: false, checkQuorum: false };
    const environment = { nodes: 5, latency, loss: 0.02, ...options };
    const model = new SpuriousModel(describeAdvised({ environment }));
    expect(rateOf({ latency, loss: 0.02 })).toEqual(model.rate(labElections(DEFAULT_SETTINGS)));
  });

  it('increase with every shorter range, even on links that are never late', () => {
    const perDay = [400, 200, 100, 50, 25].map(
      (minMs) =>
        rateOf({
          electionTimeoutMinMs: minMs,
          electionTimeoutMaxMs: 2 * minMs,
          heartbeatMs: minMs / 2,
          latency: { kind: 'fixed', ms: 5 },
        }).perDay,
    );
    expect(perDay).toEqual(perDay.toSorted((a, b) => a - b));
    expect(perDay[0]).toBeLessThan(0.01);
    expect(perDay.at(-1)).toBeGreaterThan(10);
  });

  it('increase with a longer tail of the running cluster’s round trips, on any links', () => {
    const tight = { electionTimeoutMinMs: 80, electionTimeoutMaxMs: 100 };
    const [calm, busy] = [1, 20].map((p99Ms) => rateOf(tight, running(p99Ms)).network);
    expect(busy).toBeGreaterThan(10 * calm!);
    const slowLink = { ...tight, latency: { kind: 'fixed', ms: 15 } } as const;
    expect(rateOf(slowLink, running(20)).network).toBe(busy);
  });

  it('are unknown, with a reason, until the running cluster has measured heartbeat lateness', () => {
    expect(expectedSpurious(clusterWith({}), running(null))).toMatchObject({
      rate: null,
      basis: [expect.stringContaining('Too few heartbeats have been answered')],
    });
    expect(expectedSpurious(clusterWith({ loss: 1 }), null)).toMatchObject({
      rate: null,
      basis: [expect.stringContaining('every message is lost')],
    });
  });

  it('count only the servers that are running, unless those are no majority', () => {
    const withAbsent = (absent: number) =>
      expectedSpurious(clusterWith({ loss: 0.1, down: serverIds(absent) }), running(2));
    expect(withAbsent(1).rate!.network / withAbsent(0).rate!.network).toBeCloseTo(3 / 4);
    expect(withAbsent(1).basis.join(' ')).not.toContain('all servers are running');
    expect(withAbsent(3).basis.join(' ')).toContain('This assumes that all servers are running.');
  });

  describe('with one distant node, PreVote and CheckQuorum', () => {
    const distant = (sites: string, more: Partial<ClusterSettings> = {}) => {
      const places = parsePlaces(sites)!;
      return rateOf({ nodes: places.sites.length, places, preVote: true, checkQuorum: true, ...more })
        .network;
    };
    const FIVE = 'frankfurt+frankfurt+amsterdam+amsterdam+singapore';

    it('are none while a majority is near', () => {
      expect(distant(FIVE)).toBe(0);
    });

    it('are frequent if the majority needs that node, or that node is preferred', () => {
      const needed = expectedSpurious(
        clusterWith({ places: parsePlaces(FIVE), preVote: true, checkQuorum: true, down: [1, 2] }),
        null,
      );
      expect(needed.rate!.network).toBeGreaterThan(1440);
      const nodeTimeouts = [{ node: 5, range: { minMs: 150, maxMs: 160 } }];
      expect(distant(FIVE, { nodeTimeouts })).toBeGreaterThan(1440);
    });
  });

  it('are unknown if links differ, as a constantly slow link would look like late heartbeats', () => {
    const links = [{ from: 1, to: 2, cut: false, delay: parseDistribution('40') }];
    expect(expectedSpurious(clusterWith({ links }), running(2))).toEqual({
      rate: null,
      basis: ['Known only when all nodes and links are identical. Here: A→B latency 40 ms.'],
    });
  });

  it('include the stalls that the running cluster measured, and say so', () => {
    const settings = clusterWith({ electionTimeoutMinMs: 40, electionTimeoutMaxMs: 80, heartbeatMs: 20 });
    const stalls = { observedMs: 60_000, lateHeartbeats: [{ lateMs: 100, intervalMs: 20, count: 3 }] };
    const calm = running(2);
    const assumed = expectedSpurious(settings, calm);
    const measured = expectedSpurious(settings, { ...calm, measured: { ...calm.measured, stalls } });
    // Each of three stalls a minute outlasts every timeout.
    expect(measured.rate!.perDay - assumed.rate!.perDay).toBeCloseTo(3 * 24 * 60);
    expect(measured.basis).toContain(
      'Stalls (measured for 60 s: 3 heartbeats late by up to 100 ms): > 1440 per day.',
    );
    expect([measured.stallsObservedMs, assumed.stallsObservedMs]).toEqual([60_000, undefined]);
  });

  it('are zero for a single node', () => {
    expect(rateOf({ nodes: 1 }).perDay).toBe(0);
  });
});

describe('the expected spurious elections of an experiment', () => {
  const perDayOf = (input: object) => expectedSpuriousPerDay(experimentSchema.parse(input));

  it('include the delays that its machine adds to the links', () => {
    const cluster = { ...DEFAULT_SETTINGS, electionTimeoutMinMs: 80 };
    const ownLatency = { kind: 'exponential', meanMs: 5 };
    const calm = perDayOf({ engine: 'simulation', cluster });
    expect(perDayOf({ engine: 'simulation', cluster, environment: { ownLatency } })).toBeGreaterThan(calm!);
  });

  it('are those of the shortest range if nodes have their own', () => {
    const nodeTimeouts = [{ node: 1, range: { minMs: 100, maxMs: 200 } }];
    const cluster = { ...DEFAULT_SETTINGS, electionTimeoutMinMs: 100, electionTimeoutMaxMs: 200 };
    expect(perDayOf({ conditions: { nodeTimeouts } })).toBe(perDayOf({ cluster }));
  });

  it('are unknown if single links have their own settings, or loss is bursty', () => {
    expect(perDayOf({ conditions: { links: [{ from: 1, to: 2, loss: 0.5 }] } })).toBeNull();
    const lossBursts = { meanGapMs: 1000, meanLengthMs: 20 };
    expect(perDayOf({ engine: 'simulation', environment: { lossBursts } })).toBeNull();
    expect(perDayOf({})).toBeGreaterThan(0);
  });
});

it('a cell of a sweep over etcd uses etcd’s rules: one tick of the timeout may have elapsed', () => {
  const keys = { ...usualSettings('etcd'), electionTimeoutMinMs: 200, heartbeatMs: 40 };
  const etcd = experimentSchema.parse({ system: 'etcd', cluster: keys });
  const { cluster } = etcd;
  expect(expectedSpuriousPerDay(etcd)).toBeGreaterThan(
    expectedSpuriousPerDay(experimentSchema.parse({ cluster }))!,
  );
  expect(expectedSpuriousPerDay({ ...etcd, cluster: { ...cluster, loss: 0.01 } })).toBeGreaterThan(
    expectedSpuriousPerDay(etcd)!,
  );
});

it('a cell of a sweep over etcd counts slow syncs at its write rate', () => {
  const cluster = { ...usualSettings('etcd'), clientLoadPerSecond: 10 };
  const environment = { persist: parseDistribution('0+0.1%:2500') };
  expect(
    expectedSpuriousPerDay(experimentSchema.parse({ system: 'etcd', cluster, environment })),
  ).toBeCloseTo(864);
});
