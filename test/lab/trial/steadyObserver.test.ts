import { beforeEach, describe, expect, it } from 'vitest';
import { SteadyObserver } from '../../../src/lab/trial/steadyObserver';
import type { RoleReason, StampedFact } from '../../../src/shared/cluster/facts';
import type { SpuriousCause } from '../../../src/shared/results/trialRecord';
import { became, leads, recognised, stands } from './clusterScript';

const SERVERS = [1, 2, 3, 4, 5];
const FOLLOWERS = [2, 3, 4, 5];

let voters: number[];
let dead: Set<number>;
let cutOff: Set<number>;
let cause: SpuriousCause | null;
let causeOfGivingUp: SpuriousCause | null;
let watch: SteadyObserver;

/** A cluster that 1 leads in term 1, observed from 1000 ms on. */
beforeEach(() => {
  voters = SERVERS;
  dead = new Set();
  cutOff = new Set();
  cause = 'lateHeartbeat';
  causeOfGivingUp = 'lostDatagrams';
  watch = new SteadyObserver(SERVERS, {
    voters: () => voters,
    lives: (node) => !dead.has(node),
    connected: (a, b) => !cutOff.has(a) && !cutOff.has(b),
    exchangesMessages: (a, b) => a === b || (!cutOff.has(a) && !cutOff.has(b)),
    causeOfMissedHeartbeat: () => cause,
    causeOfQuorumLoss: (leader, atMs) => (leader === 1 && atMs === 2000 ? causeOfGivingUp : null),
  });
  watch.begin(1000);
  see(leads(10, 1, 1, FOLLOWERS));
});

function see(facts: readonly StampedFact[]): void {
  for (const fact of facts) watch.observe(fact);
}

/** `leader` wins `term`, and 1 ms later all others follow it. */
function replaces(atMs: number, leader: number, term: number): StampedFact[] {
  const others = SERVERS.filter((node) => node !== leader);
  return [
    became(atMs, leader, 'leader', term),
    ...others.flatMap((node) => [
      became(atMs + 1, node, 'follower', term),
      recognised(atMs + 1, node, leader, term),
    ]),
  ];
}

const because = (atMs: number, node: number, reason: RoleReason, term = 1): StampedFact => ({
  atMs,
  node,
  fact: { type: 'roleChanged', role: reason === 'quorumLost' ? 'follower' : 'candidate', term, reason },
});
const counted = (): number => watch.end(10_000).spuriousElections;

describe('a spurious election: a term above the leader’s that begins while it lives and reaches a majority', () => {
  it('is counted with its cause', () => {
    see(stands(2000, 2, 2));
    expect(watch.end(10_000)).toMatchObject({ spuriousElections: 1, causes: { lateHeartbeat: 1, stall: 0 } });
  });

  it('is counted without a cause if that cannot be determined', () => {
    cause = null;
    see(stands(2000, 2, 2));
    expect(watch.end(10_000)).toMatchObject({ spuriousElections: 1, causes: { lateHeartbeat: 0 } });
  });

  it('is counted once for each leader: the terms after it are its consequence', () => {
    see([...stands(2000, 2, 2), ...stands(2300, 3, 3)]);
    expect(counted()).toBe(1);
    see([...replaces(2310, 3, 3), ...stands(4000, 4, 4)]);
    expect(counted()).toBe(2);
  });

  it('is not counted before the observation begins, or if it was requested', () => {
    see([...stands(900, 2, 2), ...leads(910, 1, 3, FOLLOWERS)]);
    expect(counted()).toBe(0);
    see([because(2000, 2, 'campaignRequested', 9)]);
    expect(counted()).toBe(0);
  });

  it('is counted with PreVote only once a real candidacy begins', () => {
    see([became(1000, 2, 'preCandidate', 2)]);
    expect(counted()).toBe(0);
    see([because(1000, 2, 'preVoteWon', 2)]);
    expect(counted()).toBe(1);
  });

  it('is not counted in the leader’s own term', () => {
    see(stands(2000, 2, 1));
    expect(counted()).toBe(0);
  });

  it('is not counted if the leader is dead or reaches too few servers', () => {
    dead.add(1);
    see(stands(2000, 2, 2));
    expect(counted()).toBe(0);
    dead.clear();
    cutOff = new Set([3, 4, 5]);
    see(stands(2300, 3, 3));
    expect(counted()).toBe(0);
    cutOff = new Set([4, 5]);
    see(stands(2600, 3, 4));
    expect(counted()).toBe(1);
  });

  it('is counted after a CheckQuorum step-down, with the cause of the missing replies', () => {
    see([because(2000, 1, 'quorumLost'), ...stands(2200, 2, 2), ...stands(2500, 3, 3)]);
    expect(watch.end(10_000)).toMatchObject({
      spuriousElections: 1,
      causes: { lateHeartbeat: 0, lostDatagrams: 1 },
    });
  });

  it('is counted after a step-down even if others die, and its cause is not reused later', () => {
    see([because(2000, 1, 'quorumLost')]);
    watch.crashed(5, 2100);
    see([...stands(2200, 2, 2), ...replaces(2250, 2, 2), ...stands(4000, 4, 3)]);
    expect(watch.end(10_000)).toMatchObject({
      spuriousElections: 2,
      causes: { lostDatagrams: 1, lateHeartbeat: 1 },
    });
  });

  it('is not counted again for a leader that gave up earlier, when its successor is deposed', () => {
    see([because(2000, 1, 'quorumLost'), ...stands(2200, 2, 2), ...replaces(2250, 2, 2)]);
    see([...stands(4000, 4, 3), became(4010, 2, 'follower', 3), ...stands(4200, 5, 4)]);
    expect(counted()).toBe(2);
  });

  it('has no cause after a step-down whose cause cannot be determined', () => {
    causeOfGivingUp = null;
    see([because(2000, 1, 'quorumLost'), ...stands(2200, 2, 2)]);
    const { spuriousElections, causes } = watch.end(10_000);
    expect(spuriousElections).toBe(1);
    expect(Object.values(causes).every((count) => count === 0)).toBe(true);
  });

  it('is not counted after a step-down if that leader was cut off or has died', () => {
    see([because(2000, 1, 'quorumLost')]);
    cutOff.add(1);
    see(stands(2200, 2, 2));
    cutOff.clear();
    watch.crashed(1, 2300);
    see(stands(2500, 3, 3));
    expect(counted()).toBe(0);
  });
});

describe('time without a leader', () => {
  it('runs while no majority follows one leader, within the observation', () => {
    see([became(1500, 4, 'candidate', 2), became(1600, 5, 'preCandidate', 1)]);
    expect(watch.followed).toEqual({ leader: 1, term: 1 });
    see([became(2000, 3, 'candidate', 2)]);
    expect(watch.followed).toBeNull();
    see(replaces(2150, 3, 2));
    expect(watch.end(10_000)).toMatchObject({ observedMs: 9000, leaderlessMs: 151 });
  });

  it('ends when a majority has heard the leader, and restarts when one learns of a later term', () => {
    see([became(2000, 3, 'leader', 2), became(2001, 1, 'follower', 2), became(2001, 2, 'follower', 2)]);
    see([recognised(2010, 1, 3, 2), recognised(2020, 2, 3, 2)]);
    expect(watch.end(3000).leaderlessMs).toBe(20);
    see([{ atMs: 4000, node: 2, fact: { type: 'termAdvanced', term: 3 } }]);
    expect(watch.end(4005).leaderlessMs).toBe(25);
  });

  it('runs from the fault that cuts the leader off, although all still follow it', () => {
    cutOff.add(1);
    watch.faultsChanged(2000);
    expect(watch.followed).toBeNull();
    cutOff.clear();
    watch.faultsChanged(2100);
    expect(watch.end(10_000)).toMatchObject({
      leaderlessMs: 100,
      leaderless: [{ fromMs: 2000, untilMs: 2100 }],
    });
  });

  it('does not count a leader whose removal is committed towards its own majority', () => {
    see([became(1500, 3, 'candidate', 2)]);
    voters = [1, 2, 3];
    expect(watch.followed).toEqual({ leader: 1, term: 1 });
    voters = [2, 3];
    expect(watch.followed).toBeNull();
    voters = [2];
    expect(watch.followed).toEqual({ leader: 1, term: 1 });
  });

  it('is the whole observation if there was never a leader', () => {
    const alone = new SteadyObserver(SERVERS, {
      voters: () => SERVERS,
      lives: () => true,
      connected: () => true,
      exchangesMessages: () => true,
      causeOfMissedHeartbeat: () => null,
      causeOfQuorumLoss: () => null,
    });
    alone.begin(1000);
    expect(alone.end(1500)).toMatchObject({ observedMs: 500, leaderlessMs: 500 });
  });

  it('counts only from the start of the observation', () => {
    see(stands(900, 2, 2));
    see(stands(910, 3, 2));
    see(stands(920, 4, 2));
    expect(watch.end(1250).leaderlessMs).toBe(250);
  });

  it('begins when too many servers are down', () => {
    watch.crashed(4, 3000);
    watch.crashed(5, 3000);
    expect(watch.followed).toEqual({ leader: 1, term: 1 });
    watch.crashed(3, 3000);
    expect(watch.end(3500).leaderlessMs).toBe(500);
  });
});

it('each campaign of a follower counts while a majority follows the leader', () => {
  for (const term of [2, 3, 4]) see(stands(1000 * term, 5, term));
  expect(watch.end(9000)).toMatchObject({ spuriousElections: 3, leaderlessMs: 0 });
});

it('the further campaigns of a follower have the cause of its first', () => {
  cause = 'stall';
  see(stands(2000, 5, 2));
  cause = 'lateHeartbeat';
  see(stands(2200, 5, 3));
  expect(watch.end(9000).causes).toMatchObject({ stall: 2, lateHeartbeat: 0 });
});
