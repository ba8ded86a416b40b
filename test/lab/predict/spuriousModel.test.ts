// @module-tag slow
import { describe, expect, it } from 'vitest';
import { SpuriousModel } from '../../../src/lab/predict/spurious/spuriousModel';
import { RaftCore } from '../../../src/node/raft/core';
import { seededRandom } from '../../../src/node/random';
import { drawDelayMs } from '../../../src/node/transport/delay';
import { VirtualCluster } from '../../../src/lab/simulation/virtualCluster';
import type { SpuriousRate } from '../../../src/shared/predict/advice';
import type { AdviceEnvironment } from '../../../src/shared/predict/adviceRequest';
import { NO_DELAY, parseDistribution } from '../../../src/shared/delays/distribution';
import { serverIds } from '../../../src/shared/basics/ids';
import { measuredElectionsPerDay } from '../../../src/lab/predict/spurious/stallModel';
import { normalTail } from '../../../src/shared/delays/delayTail';
import { labElections } from '../../../src/shared/systems/elections';
import { describeAdvised } from '../../../src/shared/predict/adviceEnvironment';

const QUIET: AdviceEnvironment = {
  nodes: 5,
  latency: { kind: 'fixed', ms: 1 },
  persist: NO_DELAY,
  loss: 0,
  stalls: { perDay: 0, duration: NO_DELAY },
  preVote: false,
  checkQuorum: false,
};
const modelOf = (given) => new SpuriousModel(describeAdvised({ environment: { ...QUIET, ...given } }));
const TIMING = { minMs: 150, widthMs: 150, heartbeatMs: 50 };
function rulesOf({ minMs, widthMs, heartbeatMs }: typeof TIMING, { preVote, checkQuorum } = QUIET) {
  const range = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: minMs + widthMs };
  return labElections({ ...range, heartbeatMs, preVote, checkQuorum });
}
function rateIn(given: Partial<AdviceEnvironment>, timing = TIMING): SpuriousRate {
  const environment = { ...QUIET, ...given };
  return modelOf(environment).rate(rulesOf(timing, environment));
}
const perDay = (environment: Partial<AdviceEnvironment>, timing = TIMING): number =>
  rateIn(environment, timing).perDay;

const SETTLING_MS = 1000;

/** Elections a day against a leader, of the real core in virtual time: the cluster starts anew after each. */
function simulatedPerDay(environment: AdviceEnvironment, elections: number, seed = 1): number {
  const random = seededRandom(seed, 0);
  const { latency, loss, preVote, checkQuorum } = environment;
  const servers = serverIds(environment.nodes);
  let leader: number | null = null;
  let term = 0;
  let leaderSinceMs = 0;
  let healthyMs = 0;
  let counted = 0;
  const cluster = new VirtualCluster(
    {
      messageDelayMs: () => (random() < loss ? Infinity : drawDelayMs(latency, random)),
      reactionMs: () => 0,
      persistDelayMs: () => 0,
      timerLateMs: () => 0,
    },
    {
      fact: ({ atMs, node, fact }) => {
        if (fact.type !== 'roleChanged') return;
        if (fact.role === 'leader') {
          leader = node;
          term = fact.term;
          leaderSinceMs = atMs;
        } else if (leader !== null && (fact.term > term || node === leader)) {
          // What is still under way from the election before is not of this leader's making.
          const settledMs = atMs - leaderSinceMs - SETTLING_MS;
          if (settledMs > 0) {
            healthyMs += settledMs;
            counted += 1;
          }
          leader = null;
        }
      },
    },
  );
  const timing = {
    electionTimeoutMinMs: TIMING.minMs,
    electionTimeoutMaxMs: TIMING.minMs + TIMING.widthMs,
    heartbeatMs: TIMING.heartbeatMs,
    preVote,
    checkQuorum,
  };
  for (const id of servers) {
    cluster.start(new RaftCore({ id, servers, timing, random, maxAppendBytes: 1200 }, null, 0));
  }
  while (counted < elections) cluster.advance();
  return (86_400_000 * counted) / healthyMs;
}

describe('spurious elections', () => {
  it('are zero if every heartbeat is on time and no node stalls', () => {
    expect(perDay({})).toBe(0);
    expect(perDay({ latency: { kind: 'uniform', minMs: 1, maxMs: 40 } })).toBe(0);
  });

  it('are zero for a single node', () => {
    expect(perDay({ nodes: 1, loss: 0.1, stalls: { perDay: 24, duration: parseDistribution('500') } })).toBe(
      0,
    );
  });

  it('end every term at its first quorum check if a round trip exceeds the minimum timeout', () => {
    const guarded = { preVote: true, checkQuorum: true };
    expect(perDay({ ...guarded, latency: parseDistribution('80') })).toBeCloseTo(86_400_000 / TIMING.minMs);
    expect(perDay({ ...guarded, latency: parseDistribution('70') })).toBe(0);
  });

  it('need as many lost heartbeats in a row as fit into the timeout', () => {
    // Timeouts of exactly 160 ms, heartbeats every 50 ms that take 1 ms: three of them must be lost, p³ of each arrival.
    const loss = 0.01;
    const arrivalsPerDay = ((1 - loss) * 86_400_000) / 50;
    expect(perDay({ loss }, { ...TIMING, minMs: 160, widthMs: 0 })).toBeCloseTo(
      4 * arrivalsPerDay * loss ** 3,
      6,
    );
    expect(perDay({ loss }, { ...TIMING, minMs: 210, widthMs: 0 })).toBeCloseTo(
      4 * arrivalsPerDay * loss ** 4,
      8,
    );
  });

  it('become rarer with longer timeouts, more heartbeats and a guard against single followers', () => {
    const lossy = { loss: 0.05, latency: { kind: 'lognormal', medianMs: 5, sigma: 0.5 } as const };
    const base = perDay(lossy);
    expect(perDay(lossy, { ...TIMING, minMs: 300 })).toBeLessThan(base / 10);
    expect(perDay(lossy, { ...TIMING, heartbeatMs: 25 })).toBeLessThan(base / 10);
    expect(perDay({ ...lossy, preVote: true, checkQuorum: true })).toBeLessThan(base / 10);
    // PreVote alone only delays a candidate by a round trip: voters do not remember their leader.
    expect(perDay({ ...lossy, preVote: true })).toBeLessThan(base);
    expect(perDay({ ...lossy, preVote: true })).toBeGreaterThan(base / 3);
  });

  it('keep their precision at rates far too low to count', () => {
    const rate = perDay(
      { latency: { kind: 'normal', meanMs: 10, sdMs: 2 } },
      { ...TIMING, minMs: 90, widthMs: 0 },
    );
    expect(rate).toBeGreaterThan(0);
    expect(rate).toBeLessThan(1e-20);
  });

  // Each rate is exact. For loss p: followers × heartbeats a day × the sum over n of (1 − p) pⁿ × the share of timeouts
  // that n lost heartbeats exceed. For jitter: the next heartbeat is later by 5 ÷ 6 ms on average, of a width of 700 ms.
  it.each([
    [{ latency: parseDistribution('uniform:0:5') }, { minMs: 300, widthMs: 700, heartbeatMs: 300 }, 686],
    [{ loss: 0.1 }, { minMs: 150, widthMs: 15_000, heartbeatMs: 75 }, 115],
    [{ loss: 0.1 }, { minMs: 150, widthMs: 59_850, heartbeatMs: 75 }, 28.9],
    [{ loss: 0.05 }, { minMs: 50, widthMs: 1500, heartbeatMs: 16 }, 12.7],
  ])('include those of the shortest timeouts of a wide range: %j, %j', (environment, timing, expected) => {
    expect(perDay({ ...environment, nodes: 3 }, timing) / expected).toBeCloseTo(1, 1);
  });

  it.each([false, true])('include those that begin with a very early heartbeat, TCP: %s', (retransmits) => {
    // Two normal delays with a deviation of 5 ms must differ by 40 ms.
    const model = modelOf({ nodes: 2, latency: parseDistribution('normal:50:5') });
    const { perDay: rate } = model.rate({
      ...rulesOf({ minMs: 140, widthMs: 0, heartbeatMs: 100 }),
      retransmits,
    });
    expect(rate / (864_000 * normalTail(40 / (5 * Math.SQRT2)))).toBeCloseTo(1, 1);
  });

  it('include a loss of quorum that is possible only in a short part of the heartbeat interval', () => {
    // For 1 ms of each interval, the last 149 ms hold two heartbeats instead of three.
    const unanswered = 1 - 0.99 ** 2;
    const guarded = { nodes: 3, loss: 0.01, preVote: true, checkQuorum: true };
    expect(perDay(guarded, { ...TIMING, minMs: 149 }) / (1_728_000 * unanswered ** 4)).toBeCloseTo(1, 1);
  });

  it('need three losses over TCP if the minimum outlasts a heartbeat interval and two retransmissions', () => {
    const twoOfThree = { nodes: 3, down: [1], preVote: true, checkQuorum: true, loss: 0.001 };
    const environment = { ...QUIET, ...twoOfThree, persist: parseDistribution('lognormal:3:0.8') };
    const model = new SpuriousModel({ ...describeAdvised({ environment }), ...twoOfThree });
    const rules = rulesOf({ minMs: 1000, widthMs: 1000, heartbeatMs: 500 }, environment);
    const { network, disk } = model.rate({ ...rules, retransmits: true });
    // Three losses on one of the two legs are 806 ms, and two on one leg and one on the other are 606 ms.
    expect(network / (172_800 * 4 * 0.001 ** 3)).toBeCloseTo(1, 1);
    expect(disk).toBeLessThan(network / 2);
  });

  it.each(['15', 'uniform:0:40', 'lognormal:5:0.7'])(
    'fall with each step of the minimum, at latency %s',
    (text) => {
      const environment = { loss: 0.05, latency: parseDistribution(text) };
      const rates = Array.from({ length: 60 }, (_, i) =>
        perDay(environment, { minMs: 100 + 2 * i, widthMs: 5000, heartbeatMs: 50 }),
      );
      expect(rates).toEqual(rates.toSorted((a, b) => b - a));
    },
  );

  it.each([
    ['loss', { loss: 0.2 }],
    ['loss, three nodes', { loss: 0.2, nodes: 3 }],
    ['PreVote alone', { loss: 0.3, preVote: true, latency: parseDistribution('uniform:10:30') }],
    ['late heartbeats', { latency: { kind: 'lognormal', medianMs: 20, sigma: 1 } as const, loss: 0.02 }],
    [
      'delays that vary by more than a heartbeat',
      { latency: { kind: 'exponential', meanMs: 30 } as const, loss: 0.05 },
    ],
  ])('are as many as the simulation counts: %s', (_, environment) => {
    const simulated = simulatedPerDay({ ...QUIET, ...environment }, 300);
    expect(perDay(environment) / simulated).toBeGreaterThan(0.85);
    expect(perDay(environment) / simulated).toBeLessThan(1.25);
  });

  it.each([
    ['five nodes', { loss: 0.3 }],
    ['three nodes', { loss: 0.2, nodes: 3 }],
  ])(
    'with PreVote and CheckQuorum are at least as many as the simulation counts, and not many more: %s',
    (_, more) => {
      const environment = { ...QUIET, ...more, preVote: true, checkQuorum: true };
      const simulated = simulatedPerDay(environment, 300);
      expect(perDay(environment) / simulated).toBeGreaterThan(0.9);
      expect(perDay(environment) / simulated).toBeLessThan(2);
    },
  );
});

describe('stalls', () => {
  const stalls = { perDay: 100, duration: { kind: 'exponential', meanMs: 40 } as const };

  /** Lease reads guard a leader as CheckQuorum does, but it never steps down by itself. */
  const leased = (timing) => ({
    ...rulesOf(timing, { ...QUIET, preVote: true, checkQuorum: true }),
    stepsDown: null,
  });

  it.each([
    ['the first timeout of a follower', leased(TIMING), TIMING.widthMs],
    ['the minimum, with CheckQuorum', rulesOf(TIMING, { ...QUIET, preVote: true, checkQuorum: true }), 0],
  ])('of the leader end in an election when they outlast %s', (_, rules, widthMs) => {
    const random = seededRandom(7, 1);
    const draws = 400_000;
    let outlasted = 0;
    for (let i = 0; i < draws; i++) {
      const stallMs = drawDelayMs(stalls.duration, random);
      const first = Math.min(...Array.from({ length: 4 }, () => TIMING.minMs + random() * widthMs));
      if (random() * TIMING.heartbeatMs + stallMs > first) outlasted += 1;
    }
    const guarded = modelOf({ stalls }).rate(rules).perDay;
    expect(guarded / ((stalls.perDay * outlasted) / draws)).toBeCloseTo(1, 1);
  });

  it('of followers also count if nothing guards against a single disruptive follower', () => {
    expect(perDay({ stalls })).toBeGreaterThan(1.5 * modelOf({ stalls }).rate(leased(TIMING)).perDay);
  });

  it('that barely outlast the minimum of a wide range count, whether assumed or measured', () => {
    // A stall of 105 ms exceeds 150 ms in a tenth of all phases, by 2.5 ms on average, and four followers wait.
    const timing = { ...TIMING, widthMs: 50_000 };
    const share = (0.1 * 4 * 2.5) / timing.widthMs;
    const assumed = modelOf({ stalls: { perDay: 1, duration: parseDistribution('105') } });
    expect(assumed.rate(leased(timing)).perDay / share).toBeCloseTo(1, 1);
    const measured = { observedMs: 86_400_000, lateHeartbeats: [{ lateMs: 102.5, intervalMs: 5, count: 1 }] };
    expect(measuredElectionsPerDay(rulesOf(timing), 4, measured) / share).toBeCloseTo(1, 1);
    const checked = rulesOf(timing, { ...QUIET, checkQuorum: true });
    expect(measuredElectionsPerDay(checked, 4, measured)).toBeCloseTo(0.1, 2);
  });

  it('are a cause of their own', () => {
    const { perDay: all, network, stalls: part } = rateIn({ loss: 0.1, stalls });
    expect(all).toBe(network + part);
    expect(Math.min(network, part)).toBeGreaterThan(0);
  });
});
