// @module-tag slow
import { describe, expect, it } from 'vitest';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { predictSystem } from '../../../src/lab/predict/predictSystem';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import { systemFigures } from '../../../src/shared/predict/adviceFigures';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { settingsWith } from '../../../src/shared/systems/measured';
import { describeCluster } from '../../../src/shared/predict/description';
import { delay, requestFor, type Given } from './requests';

const adviceFor = (system: SystemId, given?: Given) => systemAdvice(requestFor(system, given));
const spuriousOf = (system: SystemId, given: Given) =>
  adviceFor(system, given).present.point.outlook.spurious;
const SLOW_DISK = { persist: delay('2+0.1%:2500') };
const TEN_MINUTES_MS = 600_000;

describe('the advisor keeps', () => {
  it.each(systemIdSchema.options)(
    'the defaults of %s without goals or evidence, and claims no stability',
    (system) => {
      const { verdict, advised, change, warnings } = adviceFor(system);
      expect({ verdict, change }).toEqual({ verdict: 'keep', change: [] });
      expect(advised.setting.text).toBe(SYSTEMS[system].installed.text);
      expect(warnings.join()).toContain('does not show that the cluster is stable');
    },
  );

  it.each([
    ['etcd', 'heartbeat-interval=370 election-timeout=6110'],
    ['consul', 'raft_multiplier = 1'],
  ] as const)('settings of %s that meet the goals: %s', (system, present) => {
    expect(adviceFor(system, { present, goal: { p99DowntimeMs: 40_000 } }).verdict).toBe('keep');
  });

  it('a timeout under a second only if a goal needs it or an observation supports it', () => {
    const present = 'heartbeat-interval=12 election-timeout=264';
    const timeoutWith = (given: Given): number =>
      timeoutOf(adviceFor('etcd', { present, ...given }).advised.setting);
    expect(timeoutWith({})).toBe(1000);
    expect(timeoutWith({ observed: { perDay: 0, forMs: TEN_MINUTES_MS } })).toBe(1000);
    expect(timeoutWith({ observed: { perDay: 0 } })).toBe(264);
    expect(timeoutWith({ goal: { p99DowntimeMs: 600 } })).toBe(264);
  });

  it('the timeout where PreVote meets the goal', () => {
    const { verdict, advised } = adviceFor('etcd', {
      present: '--pre-vote=false',
      goal: { splitVotes: 0.01 },
    });
    expect(verdict).toBe('adjust');
    expect(advised.setting.text).toBe('--heartbeat-interval=100 --election-timeout=1000 --pre-vote=true');
  });
});

describe('the advisor lowers', () => {
  it.each(['etcd', 'k3s', 'tikv', 'cockroachdb', 'redpanda'] as const)(
    'the timeout of %s no further than the stated goal needs, and names the cost',
    (system) => {
      const { verdict, advised, why } = adviceFor(system, { nodes: 5, goal: { p99DowntimeMs: 1400 } });
      expect(verdict).toBe('lower');
      expect(advised.point.outlook.p99DowntimeMs).toBeLessThanOrEqual(1400);
      expect(advised.point.outlook.p99DowntimeMs).toBeGreaterThan(0.85 * 1400);
      expect(why.join()).toMatch(
        /The cost: the leader survives a pause of \d+ ms instead of \d+ ms, if no heartbeat is lost/,
      );
    },
  );

  it.each(['etcd', 'tikv', 'cockroachdb', 'redpanda'] as const)(
    'the timeout of %s to meet both goals with a 30 ms round trip',
    (system) => {
      const given = {
        nodes: 5,
        latency: delay('lognormal:15:0.3'),
        goal: { p99DowntimeMs: 3500, splitVotes: 0.01 },
      };
      expect(adviceFor(system, given).advised.point.feasible).toBe(true);
    },
  );

  it('nothing where the goal is out of reach', () => {
    const { verdict, advised, change, why } = adviceFor('consul', { goal: { p99DowntimeMs: 500 } });
    expect({ verdict, change }).toEqual({ verdict: 'relax-goals', change: [] });
    expect(timeoutOf(advised.setting)).toBe(5000);
    expect(why.join()).toMatch(/p99 downtime of 2\d{3} ms/);
  });
});

describe('a slow disk', () => {
  it('deposes an etcd leader once per long sync, at the write rate', () => {
    expect(spuriousOf('etcd', SLOW_DISK).disk).toBeCloseTo(864);
    expect(spuriousOf('etcd', { ...SLOW_DISK, writesPerSecond: 1 }).disk).toBeCloseTo(86.4);
  });

  it('deposes the leader just above the pause that the setting survives, and not below', () => {
    expect(adviceFor('etcd').present.point.outlook.survivesPauseMs).toBe(800);
    expect(spuriousOf('etcd', { persist: delay('2+1%:800') }).disk).toBe(0);
    expect(spuriousOf('etcd', { persist: delay('2+1%:805') }).disk).toBeGreaterThan(0);
  });

  it('deposes etcd leaders only until the followers have drawn timeouts that outlast it', () => {
    // About one term in four survives 1.4 s, so a few elections follow each restart, however frequent the syncs are.
    const perDay = (percent: number) => spuriousOf('etcd', { persist: delay(`2+${percent}%:1400`) }).disk;
    expect(perDay(0.1)).toBeGreaterThan(2);
    expect(perDay(1)).toBeLessThan(6);
    expect(
      adviceFor('etcd', { persist: delay('2+1%:1400') }).advised.point.outlook.survivesPauseMs,
    ).toBeGreaterThan(1400);
  });

  it('is mentioned where it outlasts only the shortest timeouts', () => {
    const { verdict, warnings } = adviceFor('etcd', { persist: delay('2+1%:950') });
    expect(verdict).toBe('keep');
    expect(warnings.join()).toContain('Some stalls outlast the 800 ms');
  });

  it('gets a timeout that outlasts its syncs', () => {
    const { verdict, advised, why } = adviceFor('etcd', SLOW_DISK);
    expect(verdict).toBe('raise');
    expect(advised.point.outlook.survivesPauseMs).toBeGreaterThan(2500);
    expect(timeoutOf(advised.setting)).toBeLessThanOrEqual(5000);
    expect(why.join()).toContain('The main cause is slow disk syncs');
  });

  it('must be fixed first where the downtime goal forbids such a timeout', () => {
    expect(adviceFor('etcd', { ...SLOW_DISK, goal: { p99DowntimeMs: 3000 } })).toMatchObject({
      verdict: 'fix-disk',
      change: [],
    });
  });

  it.each(systemIdSchema.options)('is called slow for %s, even if it causes no elections', (system) => {
    const { headline, warnings } = adviceFor(system, { persist: delay('40') });
    expect(headline).toBe('Fix the slow disk, and keep the defaults');
    expect(warnings[0]).toMatch(/^The disk is slow: its syncs take 40 ms at p99.*faster or dedicated disk/);
    expect(warnings.join()).not.toContain('slow disk syncs are a common cause');
  });

  it.each([
    ['9', false],
    ['2+0.5%:60', false],
    ['2+2%:30', false],
    ['2+2%:60', true],
    ['12', true],
  ])('is judged by its median and p99: %s', (persist, isSlow) => {
    const { warnings } = adviceFor('etcd', { persist: delay(persist) });
    expect(warnings.join().includes('The disk is slow')).toBe(isSlow);
  });

  it('is reported even if heartbeats do not wait for the disk', () => {
    expect(spuriousOf('nomad', SLOW_DISK).disk).toBe(0);
    expect(adviceFor('nomad', SLOW_DISK)).toMatchObject({ verdict: 'fix-disk', change: [] });
  });
});

it('a lossy network must be fixed first where no timeout within the goal helps', () => {
  expect(adviceFor('etcd', { loss: 0.25, goal: { p99DowntimeMs: 5000 } }).verdict).toBe('fix-network');
});

it('a leader of hashicorp/raft that stalls for its lease steps down, though no follower has timed out', () => {
  const stalls = { stall: delay('600'), stallsPerDay: 10 };
  expect(spuriousOf('hashicorp-raft', stalls).stalls).toBeCloseTo(10);
  expect(
    spuriousOf('hashicorp-raft', { ...stalls, present: 'LeaderLeaseTimeout = time.Second * 1' }).stalls,
  ).toBe(0);
});

describe('observed elections', () => {
  it('override a model that predicts few, and the extrapolation is labelled as assumed', () => {
    const advice = adviceFor('etcd', { observed: { perDay: 12 } });
    const spurious = (of: 'present' | 'advised') =>
      systemFigures(advice, advice[of]).find(({ name }) => name === 'spuriousPerDay');
    expect(advice.verdict).toBe('raise');
    expect(spurious('present')).toMatchObject({ value: '12 per day', basis: 'observed' });
    expect(spurious('advised')?.basis).toContain('assumed stall length');
  });

  it('get a caveat about unknown stall lengths only if none are known', () => {
    const caveatOf = (given: Given, pauseMs?: number) =>
      systemAdvice({ ...requestFor('etcd', { observed: { perDay: 12 }, ...given }), pauseMs }).warnings.find(
        (warning) => warning.includes('times fewer elections'),
      );
    expect(caveatOf({})).toContain('does not show how long the stalls were');
    for (const caveat of [caveatOf({ stall: delay('300') }), caveatOf({}, 1200)]) {
      expect(caveat).toContain('extrapolated from the observed rate');
      expect(caveat).not.toContain('how long the stalls were');
    }
  });

  it('override a model that predicts many, with a note', () => {
    const { verdict, warnings } = adviceFor('etcd', { ...SLOW_DISK, observed: { perDay: 0 } });
    expect(verdict).toBe('keep');
    expect(warnings.join()).toContain('The observation overrides it');
  });

  it('prove nothing in ten quiet minutes', () => {
    const observed = { perDay: 0, forMs: TEN_MINUTES_MS };
    expect(adviceFor('etcd', { observed }).warnings.join()).toContain(
      'does not rule out 532 elections per day',
    );
    expect(adviceFor('etcd', { ...SLOW_DISK, observed }).verdict).toBe('raise');
  });

  it('raise no alarm if one rolling restart explains them', () => {
    const { verdict, warnings } = adviceFor('etcd', { observed: { perDay: 288, forMs: TEN_MINUTES_MS } });
    expect(verdict).toBe('keep');
    expect(warnings.join()).toContain('rolling restart');
  });

  it('are blamed on the disk where it explains them within the model’s error', () => {
    expect(adviceFor('etcd', { ...SLOW_DISK, observed: { perDay: 2000 } }).why.join()).toContain(
      'slow disk syncs',
    );
  });

  it('lead to the verdict find-cause if the system has no timeouts to set', () => {
    expect(adviceFor('nats', { observed: { perDay: 9 } })).toMatchObject({
      verdict: 'find-cause',
      change: [],
    });
  });
});

it('advice to change warns if the current timeouts are only assumed', () => {
  const warns = (present?: string): boolean =>
    adviceFor('etcd', { ...SLOW_DISK, ...(present !== undefined && { present }) })
      .warnings.join()
      .includes('No timeouts were given');
  expect([warns(), warns('etcd:3.5.30'), warns('election-timeout=1000')]).toEqual([true, true, false]);
});

it('a configuration that cannot be read is an error, never the defaults', () => {
  expect(() => adviceFor('etcd', { present: 'election-timeout=100' })).toThrow(/at least 5 heartbeat/);
});

it('the pause that a setting survives assumes that no heartbeat is lost', () => {
  const advice = adviceFor('etcd', { loss: 0.05 });
  expect(systemFigures(advice, advice.present)[0]).toMatchObject({
    value: 'up to 800 ms',
    basis: 'from the settings, if no heartbeat is lost',
  });
});

it('a term that times out while its votes are in flight is no split vote, in advice and in predictions', () => {
  const latency = delay('60');
  const { present } = adviceFor('etcd', {
    present: 'heartbeat-interval=10 election-timeout=100',
    latency,
    persist: delay('0'),
  });
  const settings = {
    ...settingsWith('etcd', present.setting),
    nodes: 3,
    latency: latency.delay,
    persist: delay('0').delay,
    clientLoadPerSecond: 0,
  };
  const { summary, lostTermRate } = predictSystem(
    'etcd',
    { cluster: describeCluster({ ...settings, system: 'etcd' }), elections: 4000, seed: 1 },
    null,
    Infinity,
  ).simulated!;
  expect(present.lostTermRate).toBe(lostTermRate!.value);
  expect(present.point.outlook.splitVotes).toBe(summary.splitVoteRate.value);
  expect(summary.splitVoteRate.high).toBeLessThan(lostTermRate!.low);
  expect(summary.failedTerms.preempted).toBeGreaterThanOrEqual(
    lostTermRate!.successes - summary.splitVoteRate.successes,
  );
});

it('a site’s downtime follows the system’s own rules', () => {
  const request = requestFor('nomad');
  const { leaders } = systemAdvice({
    ...request,
    environment: { ...request.environment, places: parsePlaces('a+a+b@2') },
  });
  expect(leaders).toHaveLength(2);
  // The second timeout decides. By the lab's own rules the first would, after about 1400 ms.
  for (const { p50DowntimeMs } of leaders) expect(p50DowntimeMs).toBeGreaterThan(1900);
});

it.each(['etcd', 'ovsdb', 'nats'] as const)('predict and advise agree on %s under loss', (system) => {
  const { present } = adviceFor(system, { loss: 0.05, latency: delay('1'), persist: delay('0') });
  const settings = {
    ...settingsWith(system, present.setting),
    loss: 0.05,
    latency: delay('1').delay,
    persist: delay('0').delay,
    clientLoadPerSecond: 0,
  };
  const { simulated, spurious } = predictSystem(
    system,
    { cluster: describeCluster({ ...settings, system }), elections: 4000, seed: 1 },
    null,
    Infinity,
  );
  expect(present.point.outlook).toMatchObject({
    splitVotes: simulated?.summary.splitVoteRate.value,
    p99DowntimeMs: simulated?.summary.downtimeMs.p99,
  });
  expect(present.point.outlook.spurious.perDay).toBeCloseTo(spurious.rate!.perDay);
});
