import { expect, it } from 'vitest';
import { leaderStatus } from '../../../src/renderer/shell/leaderStatus';
import { serverIds } from '../../../src/shared/basics/ids';
import type { LinkSnapshot, NodeSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';

interface Given {
  readonly nodes?: Record<number, Partial<NodeSnapshot>>;
  readonly links?: LinkSnapshot[];
  readonly loss?: number;
}

const crashed = { process: 'crashed' } as const;
const learner = { isLearner: true } as const;
const deaf = (to: number): LinkSnapshot[] =>
  serverIds(6)
    .filter((from) => from !== to)
    .map((from) => ({ from, to, cut: true, conditions: null }));
const noMajority = (reachable: number, needed: number) => ({ kind: 'noMajority', reachable, needed });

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
  ['all messages lost', { loss: 1 }, noMajority(1, 4)],
])(
  'the leader status is correct for six nodes with %s',
  (_what, { nodes = {}, links = [], loss = 0 }, status) => {
    const all = serverIds(6).map(
      (id) => ({ id, process: 'running', currentTerm: 2, ...nodes[id] }) as NodeSnapshot,
    );
    expect(leaderStatus({ nodes: all, links, leader: 1, settings: { ...DEFAULT_SETTINGS, loss } })).toEqual(
      status,
    );
  },
);
