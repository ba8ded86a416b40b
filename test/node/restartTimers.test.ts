import { expect, it } from 'vitest';
import { Driver } from '../../src/node/driver';
import { KeyValueStore } from '../../src/node/kv/store';
import { RaftCore } from '../../src/node/raft/core';
import type { Message } from '../../src/node/raft/types';
import { seededRandom } from '../../src/node/random';
import { restartTimers } from '../../src/node/restartTimers';
import { openMemory } from '../../src/node/storage/storage';
import { DEFAULT_SETTINGS, timingOf } from '../../src/shared/cluster/settings';
import { ManualClock, Recorder } from './fakes';

const timing = timingOf({ ...DEFAULT_SETTINGS, preVote: false, checkQuorum: true });
const FROZEN_MS = 30_000;
const GRACE_MS = 1000;

/** Two servers, of which the first leads. Their link takes `delayMs`. */
function pair(delayMs: number) {
  const clock = new ManualClock();
  const observer = new Recorder();
  const nodeOf = (id: number) => {
    const core = new RaftCore(
      { id, servers: [1, 2], timing, random: seededRandom(id), maxAppendBytes: 8000 },
      null,
      clock.now,
    );
    const driver: Driver = new Driver({
      core,
      clock,
      observer,
      storage: openMemory((sequence) => {
        driver.durable(sequence);
      }),
      store: new KeyValueStore(),
      answer: observer.answer,
      send: ({ message }) => {
        clock.runAt(clock.now + delayMs, () => {
          deliver(message);
        });
      },
    });
    return { core, driver };
  };
  const nodes = [nodeOf(1), nodeOf(2)] as const;
  const deliver = (message: Message): void => {
    nodes[message.to - 1]!.driver.step({ type: 'message', message });
  };
  const pass = (ms: number): void => {
    for (let left = ms; left > 0; left -= 1) clock.reach(clock.now + 1);
  };
  nodes[0].driver.step({ type: 'campaign' });
  pass(500);
  expect(nodes[0].core.role).toBe('leader');
  observer.facts.length = 0;
  return { clock, observer, nodes, pass };
}

it('after a freeze, a CheckQuorum leader and its follower keep their roles, and no timer is late', () => {
  const { clock, observer, nodes, pass } = pair(5);
  clock.now += FROZEN_MS;
  for (const node of nodes) restartTimers(node, clock, { timing, graceMs: GRACE_MS });
  pass(2000);
  expect(nodes.map(({ core }) => [core.role, core.currentTerm])).toEqual([
    ['leader', 1],
    ['follower', 1],
  ]);
  expect(observer.facts.filter((fact) => fact.type === 'timerFired' && fact.lateMs > 1)).toEqual([]);
});

it('a heartbeat from before the freeze does not cancel a follower’s grace', () => {
  const {
    clock,
    nodes: [leader, follower],
  } = pair(40);
  leader.driver.step({ type: 'heartbeat' });
  clock.now += FROZEN_MS;
  restartTimers(follower, clock, { timing, graceMs: GRACE_MS });
  clock.reach(clock.now);
  expect(follower.core.electionDeadlineMs).toBeGreaterThan(clock.now + GRACE_MS);
});
