import { expect, it } from 'vitest';
import type { EtcdEnvironment } from '../../../src/tools/watch/etcdEnvironment';
import type { Watched } from '../../../src/tools/watch/watchEtcd';
import { adviseCommandOf } from '../../../src/tools/watch/watchAdvice';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { raftLab } from '../../main/cli/raftLab';

const DAY_MS = 86_400_000;

/** Ten quiet minutes of a cluster that has run for 100 days. */
function watched(changes: Partial<Watched> = {}, environment: Partial<EtcdEnvironment> = {}): Watched {
  return {
    watchedMs: 600_000,
    everyMs: 100,
    metricsEveryMs: 1000,
    events: [],
    stillWaitingMs: null,
    endpoints: ['3.5.16', '3.4.23', '3.4.9'].map((version, i) => ({
      endpoint: `127.0.0.1:${i}`,
      source: 'status',
      problem: null,
      id: String(i),
      clusterId: '1',
      version,
    })),
    pauses: [],
    environment: {
      members: 3,
      roundTripMs: 0.4,
      roundTripP99Ms: 0.8,
      fsyncMs: 1,
      fsyncP99Ms: 2,
      persist: parseDistribution('histogram:0-1:200000000/1-2:59000000/64-128:40'),
      syncsPerSecond: 10,
      leaderChanges: { sinceStartup: 2, uptimeMs: 100 * DAY_MS, whileWatching: 0 },
      notes: [],
      ...environment,
    },
    ...changes,
  };
}

const elections = (length: number): Watched['events'] =>
  Array.from({ length }, (_, term) => ({ type: 'elected', leader: 'A', term, waitedMs: 1000, at: '' }));

async function verdictOf(seen: Watched): Promise<unknown> {
  const { out } = await raftLab(adviseCommandOf(seen).command.replace('raft-lab ', ''), '--json');
  return (JSON.parse(out) as { verdict: unknown }).verdict;
}

it('a healthy cluster keeps its settings', async () => {
  expect(adviseCommandOf(watched()).command).toBe(
    'raft-lab advise --for etcd --present etcd:3.4.9 --nodes 3 --round-trip 0.4 ' +
      '--persist histogram:0-1:200000000/1-2:59000000/64-128:40 --write-rate 10 ' +
      '--elections-per-day 0.02 --observed-for 8640000s',
  );
  expect(await verdictOf(watched())).toBe('keep');
});

it('a long quiet uptime does not hide elections that have just begun', async () => {
  const deposed = watched({ events: elections(7) });
  expect(adviseCommandOf(deposed).command).toContain('--elections-per-day 1008 --observed-for 600s');
  expect(await verdictOf(deposed)).toBe('raise');
});

it('with no more elections than a rolling restart causes, the rate is taken since startup', () => {
  const leaderChanges = { sinceStartup: 5, uptimeMs: 100 * DAY_MS, whileWatching: 3 };
  expect(adviseCommandOf(watched({ events: elections(3) }, { leaderChanges })).command).toContain(
    '--elections-per-day 0.05 --observed-for 8640000s',
  );
});

it('elections between two polls count too', () => {
  const leaderChanges = { sinceStartup: 9, uptimeMs: 100 * DAY_MS, whileWatching: 7 };
  expect(adviseCommandOf(watched({ events: elections(2) }, { leaderChanges })).command).toContain(
    '--elections-per-day 1008 ',
  );
});

it('the advise command passes pauses as a rate per node, without those counted elsewhere', () => {
  const pause = { member: 'A', at: '' };
  const pauses = [
    { ...pause, ms: 1500, excluded: null },
    { ...pause, ms: 2500, excluded: 'slow-sync' },
    { ...pause, ms: 400, excluded: null },
  ] as const;
  const { command, notes } = adviseCommandOf(watched({ pauses }));
  expect(command).toContain('--stall empirical:400/1500 --stalls-per-day 96 ');
  expect(notes).toContainEqual(expect.stringMatching(/^1 pause excluded: .* WAL sync/));
});

it('the advise command warns that round trips of recently started members may be too low', () => {
  const leaderChanges = { sinceStartup: 0, uptimeMs: 60_000, whileWatching: 0 };
  expect(adviseCommandOf(watched({}, { leaderChanges })).notes.join()).toContain('too low');
  expect(adviseCommandOf(watched()).notes.join()).not.toContain('too low');
});

it('the advisor reads the version, and the configuration that the note suggests', async () => {
  const [, present = ''] = /"(.*)"/.exec(adviseCommandOf(watched()).notes.join()) ?? [];
  expect((await raftLab('advise --for etcd --present etcd:3.4.9')).out).toContain('PreVote is off, inferred');
  expect((await raftLab('advise --for etcd --present', present)).out).toContain(
    'Current  election-timeout 5000 ms, heartbeat-interval 500 ms\n',
  );
});
