import { describe, expect, it } from 'vitest';
import {
  FaultHistory,
  canCommunicate,
  liveServers,
  type FaultState,
} from '../../../src/lab/trial/faultHistory';

const SERVERS = [1, 2, 3, 4, 5];

function faultState(given: Partial<FaultState> = {}): FaultState {
  return {
    fromMs: 0,
    up: new Set(SERVERS),
    paused: new Set(),
    voters: SERVERS,
    leaving: [],
    isCut: () => false,
    ...given,
  };
}

/** Nobody in the group hears anybody outside it, nor the other way round. */
const apart =
  (group: readonly number[]) =>
  (a: number, b: number): boolean =>
    group.includes(a) !== group.includes(b);

describe('the live servers', () => {
  it('are all running servers if no link is cut', () => {
    const now = faultState({ up: new Set([1, 2, 3, 4]), paused: new Set([4]) });
    expect(liveServers(now)).toEqual([1, 2, 3]);
  });

  it('are the majority side of a partition', () => {
    expect(liveServers(faultState({ isCut: apart([1, 2]) }))).toEqual([3, 4, 5]);
  });

  it('are none if no side has a majority', () => {
    const now = faultState({ up: new Set([1, 2, 3, 4]), isCut: apart([1, 2]) });
    expect(liveServers(now)).toEqual([]);
  });

  it('need a majority of the current voters, excluding those about to leave', () => {
    expect(liveServers(faultState({ up: new Set([1, 2, 4]), voters: [1, 2, 3] }))).toEqual([1, 2]);
    expect(liveServers(faultState({ leaving: [1] }))).toEqual([2, 3, 4, 5]);
  });

  it('must be connected by links that work in both directions', () => {
    const oneWay = faultState({ isCut: (from, to) => from === 1 && to > 2 });
    expect(liveServers(oneWay)).toEqual([2, 3, 4, 5]);
  });
});

it('two servers can communicate while both run and neither direction is cut', () => {
  const now = faultState({
    up: new Set([1, 2, 3, 4]),
    paused: new Set([4]),
    isCut: (from, to) => from === 3 && to === 1,
  });
  const contactOf = (node: number) => SERVERS.filter((other) => canCommunicate(now, node, other));
  expect(SERVERS.map(contactOf)).toEqual([[1, 2], [1, 2, 3], [2, 3], [], []]);
});

describe('the fault states of a trial', () => {
  const log = new FaultHistory(faultState());
  log.add(faultState({ fromMs: 100, paused: new Set([1]) }));
  log.add(faultState({ fromMs: 200 }));

  it('hold from one change to the next', () => {
    expect([99, 100, 199, 200].map((ms) => log.at(ms).paused.size)).toEqual([0, 1, 1, 0]);
  });

  it('during a span include every state that held at some point in it', () => {
    expect(log.during(150, 160).map(({ fromMs }) => fromMs)).toEqual([100]);
    expect(log.during(50, 200).map(({ fromMs }) => fromMs)).toEqual([-Infinity, 100, 200]);
  });

  it('dated before the previous change are moved to the time of that change', () => {
    const late = new FaultHistory(faultState());
    for (const fromMs of [100, 200, 150]) late.add(faultState({ fromMs }));
    expect(late.states.map(({ fromMs }) => fromMs)).toEqual([-Infinity, 100, 200, 200]);
  });
});
