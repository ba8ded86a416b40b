import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import type { ResolvedFault } from '../../src/lab/faults/resolveTargets';
import { ImpossibleFault } from '../../src/lab/faults/rules';
import { RealNodes } from '../../src/tools/scenarios/realNodes';
import type { SteppedCluster } from '../../src/tools/scenarios/steppedCluster';
import { VirtualNodes } from '../../src/tools/scenarios/virtualNodes';
import { seededRandom } from '../../src/node/random';
import { serverIds } from '../../src/shared/basics/ids';
import { faultActionSchema } from '../../src/shared/experiment/faultSchedule';
import type { SkipReason } from '../../src/shared/experiment/skippedFaults';
import { startingSettings } from '../../src/shared/scenario/scenario';
import { parseScenario } from '../../src/tools/scenarios/scenarioFile';
import { seeds } from '../seeds';
import { drawFault } from './randomFaults';
import { startCluster } from './support';

/**
 * Gives the same faults to real nodes and to a virtual cluster, one at a time. Elections come only when a fault asks
 * for one, so both must refuse the same faults, for the same reason, and come to rest in the same state.
 */

const HEARTBEAT_MS = 20;
/** Of virtual time, in which every consequence of a fault is over. */
const REST_MS = 1000;
const TYPES = faultActionSchema.options.map(({ shape }) => shape.type.value);

async function stateOf(cluster: SteppedCluster): Promise<string[]> {
  return (await cluster.look()).map(({ id, process, status }) => {
    if (process !== 'running') return `${id} ${process}`;
    const { role, currentTerm, votedFor, lastLogIndex, commitIndex, membership } = status;
    const voters = role === 'leader' ? ` of ${membership?.voters.toSorted().join('')}` : '';
    return `${id} ${role}${voters}, term ${currentTerm}, vote ${votedFor}, log ${commitIndex}/${lastLogIndex}`;
  });
}

async function outcomeOf(
  cluster: SteppedCluster,
  fault: ResolvedFault,
): Promise<[SkipReason | 'done', string]> {
  try {
    await cluster.perform(fault);
    return ['done', ''];
  } catch (error) {
    if (error instanceof ImpossibleFault) return [error.reason, error.message];
    throw error;
  }
}

async function bothEngines(nodes: number, durability: string) {
  const cluster = { nodes, durability, heartbeatMs: HEARTBEAT_MS };
  const scenario = parseScenario(
    JSON.stringify({ name: 'x', about: 'x', cluster, steps: [{ say: 'x' }] }),
    'x',
  );
  const virtual = new VirtualNodes(scenario);
  const real = new RealNodes((await startCluster(startingSettings(scenario), { timersHeld: true })).cluster);
  onTestFinished(() => {
    real.end();
  });
  const history: string[] = [];
  return async (fault: ResolvedFault) => {
    history.push(JSON.stringify(fault));
    const outcome = await outcomeOf(virtual, fault);
    expect(await outcomeOf(real, fault), history.join('\n')).toEqual(outcome);
    for (const untilMs = virtual.nowMs + REST_MS; virtual.nowMs < untilMs;) await virtual.changed(untilMs);
    const state = await stateOf(virtual);
    const agree = () =>
      expect.poll(() => stateOf(real), { interval: 10, message: history.join('\n') }).toEqual(state);
    await agree();
    if (outcome[0] === 'done') {
      // Real nodes may pass through that state before their messages have arrived.
      await sleep(5 * HEARTBEAT_MS);
      await agree();
    }
    return { outcome: outcome[0], state: state.join('; ') };
  };
}

/** One after another on three nodes: a fault, its outcome, and what is then part of the state. */
const CASES: readonly (readonly [ResolvedFault, SkipReason | 'done', string?])[] = [
  [{ type: 'remove', node: 3 }, 'noLeader'],
  [{ type: 'transfer', to: 2 }, 'noLeader'],
  [{ type: 'campaign', node: 1 }, 'done', '1 leader of 123, term 1'],
  [{ type: 'transfer', to: 1 }, 'noChange'],
  [{ type: 'transfer', to: 2 }, 'done', '2 leader of 123, term 2'],
  [{ type: 'restart', node: 3 }, 'notCrashed'],
  [{ type: 'resume', node: 3 }, 'notPaused'],
  [{ type: 'pause', node: 3 }, 'done', '3 paused'],
  [{ type: 'pause', node: 3 }, 'notRunning'],
  [{ type: 'campaign', node: 3 }, 'notRunning'],
  [{ type: 'resume', node: 3 }, 'done', '3 follower'],
  [{ type: 'crash', node: 3 }, 'done', '3 crashed'],
  [{ type: 'crash', node: 3 }, 'notRunning'],
  [{ type: 'pause', node: 3 }, 'notRunning'],
  [{ type: 'transfer', to: 3 }, 'notRunning'],
  [{ type: 'remove', node: 1 }, 'noMajority'],
  [{ type: 'restart', node: 3 }, 'done', '2 leader of 123'],
  [{ type: 'rejoin', node: 3 }, 'noChange'],
  [{ type: 'isolate', node: 3 }, 'done'],
  [{ type: 'isolate', node: 3 }, 'noChange'],
  [{ type: 'cut', from: 1, to: 3, both: true }, 'done'],
  [{ type: 'rejoin', node: 3 }, 'done'],
  [{ type: 'cut', from: 1, to: 3, both: true }, 'noChange'],
  [{ type: 'mend', from: 1, to: 3, both: true }, 'done'],
  [{ type: 'cut', from: 1, to: 1, both: true }, 'invalid'],
  [{ type: 'mend', from: 1, to: 3, both: false }, 'noChange'],
  [{ type: 'cut', from: 1, to: 3, both: false }, 'done'],
  [{ type: 'mend', from: 1, to: 3, both: false }, 'done'],
  [{ type: 'partition', groups: [[1, 2], [2]] }, 'invalid'],
  [{ type: 'partition', groups: [[1]] }, 'done'],
  [{ type: 'campaign', node: 1 }, 'done', '1 candidate, term 3'],
  [{ type: 'heal' }, 'done', '2 follower, term 3'],
  [{ type: 'heal' }, 'done'],
  [{ type: 'slowDisk', node: 1, delay: { kind: 'fixed', ms: 5 } }, 'done'],
  [{ type: 'campaign', node: 1 }, 'done', '1 leader of 123, term 4'],
  [{ type: 'add', node: 3 }, 'present'],
  [{ type: 'remove', node: 3 }, 'done', '1 leader of 12,'],
  [{ type: 'remove', node: 3 }, 'absent'],
  [{ type: 'restart', node: 3 }, 'absent'],
  [{ type: 'isolate', node: 3 }, 'absent'],
  [{ type: 'slowDisk', node: 3, delay: null }, 'absent'],
  [{ type: 'partition', groups: [[1, 3]] }, 'absent'],
  [{ type: 'pause', node: 2 }, 'done'],
  [{ type: 'add', node: 3 }, 'noMajority'],
  [{ type: 'resume', node: 2 }, 'done'],
  [{ type: 'remove', node: 1 }, 'done', '2 leader of 2,'],
  [{ type: 'remove', node: 2 }, 'lastVoter'],
  [{ type: 'add', node: 3 }, 'done', '2 leader of 23,'],
];

it('the test cases cover every scheduled fault, both applied and refused', () => {
  const typesOf = (isDone: boolean) =>
    new Set(CASES.filter(([, outcome]) => (outcome === 'done') === isDone).map(([{ type }]) => type));
  expect(typesOf(true)).toEqual(new Set(TYPES));
  expect(typesOf(false)).toEqual(new Set(TYPES.filter((type) => type !== 'heal')));
});

it('every fault has the same outcome on both engines', async () => {
  const perform = await bothEngines(3, 'os');
  for (const [fault, outcome, part = ''] of CASES) {
    const found = await perform(fault);
    expect(found.outcome, JSON.stringify(fault)).toBe(outcome);
    expect(found.state).toContain(part);
  }
});

it.each([
  ['memory', '3 follower, term 0, vote null, log 0/0'],
  ['os', '3 follower, term 1, vote 1, log 0/1'],
])('with durability %s a restarted node is %s', async (durability, expected) => {
  const perform = await bothEngines(3, durability);
  await perform({ type: 'campaign', node: 1 });
  await perform({ type: 'isolate', node: 3 });
  await perform({ type: 'crash', node: 3 });
  expect((await perform({ type: 'restart', node: 3 })).state).toContain(expected);
});

it('a node that is told to give up a committed entry dies on both engines', async () => {
  const perform = await bothEngines(3, 'memory');
  await perform({ type: 'isolate', node: 3 });
  await perform({ type: 'campaign', node: 1 });
  await perform({ type: 'isolate', node: 1 });
  await perform({ type: 'crash', node: 2 });
  await perform({ type: 'restart', node: 2 });
  await perform({ type: 'rejoin', node: 3 });
  await perform({ type: 'cut', from: 2, to: 3, both: true });
  await perform({ type: 'campaign', node: 3 });
  await perform({ type: 'mend', from: 2, to: 3, both: true });
  await perform({ type: 'campaign', node: 3 });
  expect((await perform({ type: 'heal' })).state).toContain('1 crashed');
});

it.each(seeds(6))('random faults of seed %i have the same outcomes on both engines', async (seed) => {
  const random = seededRandom(seed);
  const nodes = serverIds(3 + (seed % 3));
  const perform = await bothEngines(nodes.length, 'os');
  const types = [...TYPES, 'campaign', 'campaign', 'restart', 'resume', 'add'] as const;
  const outcomes = new Set<string>();
  let { state } = await perform({ type: 'campaign', node: 1 });
  for (let step = 0; step < 50; step += 1) {
    const fault = drawFault(random, types, nodes);
    // A removed leader hands over to whoever answered first.
    if (fault.type === 'remove' && state.includes(`${fault.node} leader`)) continue;
    const found = await perform(fault);
    outcomes.add(found.outcome);
    ({ state } = found);
  }
  expect(outcomes.size).toBeGreaterThan(3);
});
