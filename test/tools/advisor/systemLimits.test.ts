// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SYSTEMS, systemIdSchema } from '../../../src/shared/systems';
import { candidatesFor, DEFAULT_SHAPE, OTHER_SHAPES, timeoutOf } from '../../../src/tools/advisor/candidates';
import { changePlan } from '../../../src/tools/advisor/changePlan';
import { readConfiguration } from '../../../src/tools/advisor/configuration/readKeys';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { SystemJudge } from '../../../src/tools/advisor/systemJudge';
import type { Configuration, Problem } from '../../../src/shared/systems/system';
import { delay, requestFor, type Given } from './requests';
import { useSmallSamples } from './smallSamples';

/** A whole number, as all these systems want; otherwise NaN, which breaks every limit. */
const numberIn = (text, key) => Number(new RegExp(String.raw`${key}[ ="]+(\d+)(?![\d.e])`).exec(text)?.[1]);

function etcdLimits(at) {
  return {
    'a heartbeat interval': at('heartbeat-interval') >= 1,
    'five heartbeats per timeout': at('election-timeout') >= 5 * at('heartbeat-interval'),
    'at most 50 s': at('election-timeout') <= 50_000,
  };
}

const multiplierLimits = (at) => ({ '1 to 10': at('raft_multiplier') >= 1 && at('raft_multiplier') <= 10 });

/** From each system's source code, and deliberately not from the records under test. `other` reads the present text. */
const LIMITS = {
  etcd: etcdLimits,
  k3s: etcdLimits,
  consul: multiplierLimits,
  nomad: multiplierLimits,
  vault: (at) => ({ 'a multiplier': at('performance_multiplier') >= 1 }),
  'hashicorp-raft': (at) => ({
    'a lease of 5 ms': at('LeaderLeaseTimeout') >= 5,
    'the lease within the heartbeat timeout': at('LeaderLeaseTimeout') <= at('HeartbeatTimeout'),
    'the heartbeat timeout within the election timeout': at('HeartbeatTimeout') <= at('ElectionTimeout'),
  }),
  tikv(at, other) {
    const [tickMs, beats, ticks] = ['base-tick-interval', 'heartbeat-ticks', 'election-timeout-ticks'].map(
      (key) => at(`raft-${key}`),
    );
    return {
      'a heartbeat within the timeout': tickMs >= 1 && beats >= 1 && beats < ticks,
      'a minimum no lower than the timeout': at('min-election-timeout-ticks') >= ticks,
      'a maximum above the minimum': at('max-election-timeout-ticks') > at('min-election-timeout-ticks'),
      'a lease one tick under the timeout': at('max-leader-lease') <= (ticks - 1) * tickMs,
      'two heartbeats per keepalive': 2 * beats * tickMs <= other('grpc-keepalive-time', 10_000),
      'two timeouts per stale-state check':
        2 * ticks * tickMs <= other('stale-state-check-interval', 300_000),
    };
  },
  cockroachdb: (at, other) => ({
    'a support of 1 s': at('SUPPORT_DURATION') >= 1000,
    'a grace period as long as the support': at('GRACE_PERIOD') === at('SUPPORT_DURATION'),
    'a usable lease after one missed heartbeat':
      at('SUPPORT_DURATION') - other('max-offset', 500) >= 2 * at('HEARTBEAT_INTERVAL'),
    'no zero': at('HEARTBEAT_INTERVAL') * at('TICK_INTERVAL') * at('JITTER_TICKS') > 0,
  }),
  kafka: (at) => ({
    'two idle fetches per timeout': at('fetch.timeout.ms') >= 1000,
    'no zero': at('election.timeout.ms') > 0,
  }),
  nats: () => ({}),
  ovsdb: (at) => ({ '100 ms to 10 min': at('DATABASE') >= 100 && at('DATABASE') <= 600_000 }),
  redpanda: (at) => ({ 'no zero': at('election_timeout_ms') * at('raft_heartbeat_interval_ms') > 0 }),
  rabbitmq: (at) => ({ 'a heartbeat of aten per poll': at('poll_interval') > 100 }),
};

/** Limits on going from one setting to the next. */
const STEP_LIMITS = {
  ovsdb: (from, to) => ({ 'at most doubled': to('DATABASE') <= 2 * from('DATABASE') }),
};

const brokenOf = (limits, text) =>
  Object.entries(limits).flatMap(([name, holds]) => (holds ? [] : [`${name}: ${text}`]));
const reader = (text) => (key) => numberIn(text, key);

function brokenBy(id, present, { text }) {
  const other = (key, otherwise) => numberIn(present, key) || otherwise;
  return brokenOf(LIMITS[id](reader(text), other), text);
}

function brokenByRollout(id, present, from, steps) {
  return steps.flatMap(({ setting }, i) => [
    ...brokenBy(id, present, setting),
    ...brokenOf(
      STEP_LIMITS[id]?.(reader((steps[i - 1]?.setting ?? from).text), reader(setting.text)) ?? {},
      setting.text,
    ),
  ]);
}

/** Evenly over the orders of magnitude. */
const between = (min, max) =>
  fc.noBias(fc.integer({ min: 0, max: 1000 })).map((step) => min * (max / min) ** (step / 1000));
const wholeBetween = (min, max) => between(min, max).map(Math.round);
const optional = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 2 });
const lineOr = (arbitrary, line) => optional(arbitrary).map((ms) => (ms === undefined ? '' : line(ms)));

/** Options that are not advised, but move the limits. */
const OTHER_OPTIONS = {
  tikv: fc
    .tuple(
      lineOr(wholeBetween(20_000, 600_000), (ms) => `peer-stale-state-check-interval = "${ms}ms"`),
      lineOr(wholeBetween(2000, 60_000), (ms) => `[server]\ngrpc-keepalive-time = "${ms}ms"`),
    )
    .map((lines) => lines.join('\n')),
  cockroachdb: lineOr(wholeBetween(10, 5000), (ms) => `cockroach start --max-offset=${ms}ms`),
};

/** Texts that the system runs with. */
function presentTexts(id) {
  const timing = between(50, 25_000).map(
    (ms) => SYSTEMS[id].nearest({ timeoutMs: ms, widthMs: ms, heartbeatMs: ms / 5 }).text,
  );
  return fc
    .tuple(fc.oneof(fc.constant(''), timing), OTHER_OPTIONS[id] ?? fc.constant(''))
    .map((parts) => parts.join('\n'))
    .filter((text) => !('problem' in readConfiguration(id, text)));
}

describe.each(systemIdSchema.options.filter((id) => id !== 'nats'))('the limits of %s', (id) => {
  it('hold for the setting nearest to any timing', async () => {
    const ms = between(0.1, 10_000_000);
    const timings = fc.record({ timeoutMs: ms, widthMs: ms, heartbeatMs: ms, readLeaseMs: optional(ms) });
    const property = fc.property(
      presentTexts(id),
      fc.array(timings, { minLength: 30 }),
      (present, wanted) => {
        const { system } = readConfiguration(id, present) as Configuration;
        expect(wanted.flatMap((one) => brokenBy(id, present, system.nearest(one)))).toEqual([]);
      },
    );
    await fc.assert(property, { numRuns: 25, endOnFailure: true });
  });

  it('hold for every step towards any candidate', async () => {
    const shapes = fc.constantFrom(DEFAULT_SHAPE, ...OTHER_SHAPES);
    const property = fc.property(presentTexts(id), shapes, fc.noBias(fc.nat()), (present, shape, pick) => {
      const { system, setting } = readConfiguration(id, present) as Configuration;
      const candidates = candidatesFor(system, setting, shape);
      const judge = new SystemJudge(requestFor(id), setting);
      const steps = changePlan(system, setting, candidates[pick % candidates.length]!, judge);
      expect(brokenByRollout(id, present, setting, steps)).toEqual([]);
    });
    await fc.assert(property, { numRuns: 15, endOnFailure: true });
  });

  it('hold for the advice and its rollout', async () => {
    useSmallSamples(1000);
    const inputs: fc.Arbitrary<Given> = fc.record({
      present: presentTexts(id),
      nodes: fc.constantFrom(3, 5),
      goal: fc.oneof(fc.constant({}), fc.record({ p99DowntimeMs: between(20, 600_000) })),
      latency: between(0.05, 200).map((ms) => delay(`lognormal:${ms}:0.3`)),
      stall: optional(between(1, 3000).map((ms) => delay(`exponential:${ms}`))),
      observed: optional(fc.record({ perDay: between(0.01, 5000) })),
    });
    const property = fc.property(inputs, optional(between(10, 60_000)), (given, pauseMs) => {
      const { present, advised, change } = systemAdvice({ ...requestFor(id, given), pauseMs });
      const isKept = advised.setting.text === present.setting.text;
      expect([
        ...(isKept ? [] : brokenBy(id, given.present, advised.setting)),
        ...brokenByRollout(id, given.present, present.setting, change),
      ]).toEqual([]);
    });
    const examples: [Given, number | undefined][] = [
      [{ present: '', goal: { p99DowntimeMs: 700 } }, undefined],
      [{ present: '', observed: { perDay: 30 } }, undefined],
    ];
    await fc.assert(property, { numRuns: 5, examples, endOnFailure: true });
  });
});

describe('the advice for TiKV', () => {
  const SLOW_TICK = '[raftstore]\nraft-base-tick-interval = "2600ms"';
  const keepalive = (time) => `\n[server]\ngrpc-keepalive-time = "${time}"`;
  const adviceFor = (present) => systemAdvice(requestFor('tikv', { present, observed: { perDay: 30 } }));

  it('uses more ticks if longer ticks would exceed the keepalive', () => {
    const { advised } = adviceFor('');
    expect(advised.point.feasible).toBe(true);
    expect(advised.setting.elections.heartbeatMs).toBe(5000);
    expect(timeoutOf(advised.setting)).toBeGreaterThan(11 * 2500);
  });

  it('uses longer ticks if the keepalive is raised', () => {
    expect(adviceFor(keepalive('1m')).advised.setting.elections.heartbeatMs).toBeGreaterThan(5000);
  });

  it('rejects a long tick only if the configuration sets a keepalive that is too short', () => {
    expect((readConfiguration('tikv', SLOW_TICK + keepalive('10s')) as Problem).problem).toContain(
      'grpc-keepalive-time',
    );
    expect((readConfiguration('tikv', SLOW_TICK) as Configuration).origin.join()).toContain(
      'at least 10400 ms',
    );
    expect(
      (readConfiguration('tikv', SLOW_TICK + keepalive('11s')) as Configuration).origin.join(),
    ).not.toContain('at least');
  });

  it('ignores the keepalive of TiDB’s client, which is in seconds', () => {
    const { setting } = readConfiguration(
      'tikv',
      `${SLOW_TICK}\n[tikv-client]\ngrpc-keepalive-time = 10`,
    ) as Configuration;
    expect(setting.elections.heartbeatMs).toBe(5200);
  });
});

describe('the advice for CockroachDB', () => {
  const SHORT_SUPPORT =
    'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION=600ms\nCOCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL=200ms';
  const offset = (time) => `\ncockroach start --max-offset=${time}`;

  it('misses a downtime goal that needs a support duration under a second', () => {
    const advice = systemAdvice(requestFor('cockroachdb', { goal: { p99DowntimeMs: 700 } }));
    expect(advice).toMatchObject({
      verdict: 'relax-goals',
      change: [],
      advised: { point: { feasible: false } },
    });
    expect(advice.why.at(-1)).toContain('The shortest timeout within the limits of CockroachDB');
  });

  it('keeps ticks and heartbeats in proportion to the shortest support duration', () => {
    const { cockroachdb } = SYSTEMS;
    expect(candidatesFor(cockroachdb, cockroachdb.installed, DEFAULT_SHAPE)[0]!.inShort).toBe(
      'store support 1000 ms, heartbeat 250 ms, 4 jitter ticks of 172 ms',
    );
  });

  it('rejects a short support duration only if the configured --max-offset is too long', () => {
    const read = (flag: string) => readConfiguration('cockroachdb', SHORT_SUPPORT + flag);
    expect((read(offset('400ms')) as Problem).problem).toContain('--max-offset');
    expect((read(offset('$OFFSET')) as Configuration).origin.join()).toContain('below 400 ms');
    expect((read(offset('100ms')) as Configuration).origin.join()).not.toContain('below');
  });
});

it.each([
  ['tikv', '[raftstore]\nraft-base-tick-interval = "3s"\n[server]\ngrpc-keepalive-time = "20s"'],
  [
    'cockroachdb',
    'COCKROACH_STORE_LIVENESS_SUPPORT_DURATION=900ms COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL=450ms cockroach start --max-offset=100ms',
  ],
] as const)('a stable %s that relies on another option keeps its settings', (id, present) => {
  expect(systemAdvice(requestFor(id, { present, observed: { perDay: 0 } })).verdict).toBe('keep');
});
