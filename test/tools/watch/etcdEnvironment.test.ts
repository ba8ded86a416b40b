import { expect, it } from 'vitest';
import { environmentIn, syncsOf, type MemberScrapes } from '../../../src/tools/watch/etcdEnvironment';
import { parseMetrics } from '../../../src/shared/delays/prometheus';
import { metricsPage } from './fakeEtcd';

const scrape = (page: string, uptimeMs: number | null = 10_000) => ({
  metrics: parseMetrics(page),
  uptimeMs,
});
const steady = (page: string, uptimeMs?: number | null): MemberScrapes => ({
  name: 'a',
  first: scrape(page, uptimeMs),
  last: scrape(page, uptimeMs),
});

it('the environment includes the member count and the delays from the members’ histograms', () => {
  expect(environmentIn([steady(metricsPage()), steady(metricsPage())], null)).toMatchObject({
    members: 3,
    fsyncMs: 2,
    fsyncP99Ms: 3.96,
    roundTripMs: 0.1,
    roundTripP99Ms: 0.198,
  });
  expect(environmentIn([steady('')], null)).toMatchObject({
    members: 1,
    fsyncMs: null,
    roundTripMs: null,
    persist: null,
    syncsPerSecond: null,
    leaderChanges: null,
  });
});

it('the environment has the disk of the slowest member, and names it', () => {
  const slow = { ...steady(metricsPage({ syncs: 100, slowSyncs: 20 })), name: 'b' };
  const { fsyncP99Ms, persist, notes } = environmentIn([steady(metricsPage({ syncs: 1e5 })), slow], null);
  expect(fsyncP99Ms).toBeGreaterThan(2048);
  expect(persist).toEqual(environmentIn([slow], null).persist);
  expect(notes.join()).toContain('only the slowest is used; series 2 (b)');
});

it('the environment keeps all buckets, even of a member that went down, with a per-member rate', () => {
  const gone = { first: scrape(metricsPage({ syncs: 298, slowSyncs: 2 }), 30_000), last: null };
  expect(environmentIn([steady(metricsPage()), gone], null)).toMatchObject({
    persist: {
      buckets: [
        { fromMs: 1, toMs: 2, count: 199 },
        { fromMs: 2, toMs: 4, count: 199 },
        { fromMs: 2048, toMs: 4096, count: 2 },
      ],
    },
    syncsPerSecond: 10,
  });
});

it('leader changes come from the longest-running member and exclude the first leader', () => {
  const oldest = {
    first: scrape(metricsPage({ changesSeen: 5 }), 50_000),
    last: scrape(metricsPage({ changesSeen: 8 }), 60_000),
  };
  expect(environmentIn([steady(metricsPage({ changesSeen: 2 })), oldest], null).leaderChanges).toEqual({
    sinceStartup: 7,
    uptimeMs: 60_000,
    whileWatching: 3,
  });
});

it('counters are not subtracted across a restart', () => {
  const restarted = {
    first: scrape(metricsPage({ changesSeen: 5 })),
    last: scrape(metricsPage({ startedAtMs: 2e12 })),
  };
  expect(environmentIn([restarted], null).leaderChanges).toMatchObject({ whileWatching: null });
  expect(syncsOf(restarted).before).toEqual([]);
});

it('members are counted from the member list, or else from the peers that have not left', () => {
  const peers = ['1b"} 1', '2c"} 0'].map((end) => `etcd_network_active_peers{Local="1a",Remote="${end}\n`);
  const member = steady(metricsPage() + peers.join(''));
  expect(environmentIn([member], null).members).toBe(2);
  expect(environmentIn([member], 5).members).toBe(5);
});

it('a malformed histogram is omitted and reported', () => {
  expect(environmentIn([steady(metricsPage({ slowSyncs: -1 }))], null)).toMatchObject({
    persist: null,
    roundTripMs: 0.1,
    notes: [expect.stringContaining('etcd_disk_wal_fsync_duration_seconds is malformed')],
  });
});
