import { expect, it } from 'vitest';
import { leaderStatus } from '../../../src/renderer/shell/leaderStatus';
import { repairAdvice } from '../../../src/renderer/state/cluster/repairAdvice';
import { serverIds } from '../../../src/shared/basics/ids';
import type { LinkSnapshot, NodeSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

interface Given {
  readonly nodes?: Record<number, Partial<NodeSnapshot>>;
  readonly links?: LinkSnapshot[];
  readonly loss?: number;
}

const crashed = { process: 'crashed' } as const;
const paused = { process: 'paused' } as const;
const learner = { isLearner: true } as const;
const deaf = (to: number): LinkSnapshot[] =>
  serverIds(6)
    .filter((from) => from !== to)
    .map((from) => ({ from, to, cut: true, conditions: null }));
const noMajority = (reachable: number, needed: number) => ({ kind: 'noMajority', reachable, needed });

const clusterWith = ({ nodes = {}, links = [], loss = 0 }: Given) => ({
  nodes: serverIds(6).map((id) => ({ id, process: 'running', currentTerm: 2, ...nodes[id] }) as NodeSnapshot),
  links,
  leader: 1,
  settings: { ...DEFAULT_SETTINGS, loss },
});

it.each<[string, Given, object]>([
  ['a minority down', { nodes: { 2: crashed, 3: crashed } }, { kind: 'leading', leader: 1, term: 2 }],
  [
    'a follower that is cut off at a later term',
    { links: deaf(2), nodes: { 2: { currentTerm: 28 } } },
    { kind: 'leading', leader: 1, term: 2 },
  ],
  [
    'a leader that hears nobody',
    { links: deaf(1), nodes: { 2: { currentTerm: 3 } } },
    { kind: 'electing', term: 3, cutOff: 1 },
  ],
  ['that and two crashes', { links: deaf(1), nodes: { 2: crashed, 3: crashed } }, noMajority(3, 4)],
  [
    'paused and starting nodes',
    { nodes: { 2: crashed, 3: { process: 'paused' }, 4: { process: 'starting' } } },
    noMajority(3, 4),
  ],
  [
    'learners, which do not count',
    { nodes: { 2: crashed, 3: crashed, 5: learner, 6: learner } },
    noMajority(2, 3),
  ],
  [
    'a leader that has not heard of the others’ later terms',
    { nodes: { 2: { currentTerm: 9 }, 3: { currentTerm: 8 }, 4: { currentTerm: 8 } } },
    { kind: 'electing', term: 9, cutOff: null },
  ],
  ['all messages lost', { loss: 1 }, noMajority(1, 4)],
])('the leader status is correct for six nodes with %s', (_what, given, status) => {
  expect(leaderStatus(clusterWith(given))).toEqual(status);
});

it.each<[string, Given]>([
  ['', { nodes: { 2: crashed } }],
  ['Restart B, C and D (R).', { nodes: { 2: crashed, 3: crashed, 4: crashed } }],
  ['Resume B, C and D in their menus.', { nodes: { 2: paused, 3: paused, 4: paused, 5: crashed } }],
  ['Heal the network (H).', { nodes: { 2: crashed }, links: [1, 2, 3].flatMap(deaf) }],
  [
    'Restart A, B and C (R) and heal the network (H).',
    { nodes: { 1: crashed, 2: crashed, 3: crashed }, links: [1, 2, 3].flatMap(deaf) },
  ],
  ['Restart B (R).', { nodes: { 2: crashed, 3: paused, 4: paused, 6: { ...crashed, ...learner } } }],
  ['Wait for D to start.', { nodes: { 2: crashed, 3: paused, 4: { process: 'starting' } } }],
  ['Lower the loss.', { nodes: { 2: paused }, loss: 1 }],
])('the advice “%s” names only what brings the majority back', (advice, given) => {
  expect(repairAdvice(clusterWith(given), (repaired) => leaderStatus(repaired).kind !== 'noMajority')).toBe(
    advice,
  );
});
