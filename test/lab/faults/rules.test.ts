import { describe, expect, it } from 'vitest';
import { isolateNode, NO_FAULTS } from '../../../src/lab/cluster/linkFaults';
import { firstFreeId, whyImpossible, type RuledCluster } from '../../../src/lab/faults/rules';
import { serverIds, type NodeId } from '../../../src/shared/basics/ids';
import type { ProcessState } from '../../../src/shared/cluster/clusterSnapshot';

/** test/processes/engines.test.ts has the cases that a schedule can reach on both engines. */

interface Given extends Partial<Omit<RuledCluster, 'membership'>> {
  readonly voters?: readonly NodeId[];
  readonly pending?: readonly [NodeId, 'add' | 'remove'][];
  readonly processes?: Readonly<Record<NodeId, ProcessState>>;
}

/** Three running nodes that A leads, but for what is given. */
function cluster({ servers = [1, 2, 3], voters = servers, pending = [], processes, ...given }: Given = {}) {
  return {
    servers,
    lastId: Math.max(...servers),
    processOf: (node: NodeId) => processes?.[node] ?? 'running',
    leader: 1,
    membership: { voters, pending: new Map(pending) },
    links: NO_FAULTS,
    ...given,
  };
}

describe('removing a node', () => {
  const removeB = { type: 'remove', node: 2 } as const;

  it.each<[string, Given]>([
    ['crashed', { processes: { 3: 'crashed' } }],
    ['paused', { processes: { 3: 'paused' } }],
    ['cut off', { links: isolateNode(NO_FAULTS, 3) }],
  ])('is refused when the remaining majority needs a node that is %s', (_, given) => {
    expect(whyImpossible(removeB, cluster(given))).toMatchObject({
      reason: 'noMajority',
      code: 'not-leader',
      message:
        'B cannot be removed: 2 of A and C must confirm it, and C cannot be reached. Restart, resume or reconnect it first.',
    });
  });

  it('is allowed for a dead node if the others then have a majority', () => {
    const half = cluster({ servers: [1, 2, 3, 4], processes: { 2: 'crashed', 3: 'crashed' } });
    expect(whyImpossible(removeB, half)).toBeNull();
  });

  it('is left to the next leader when the present one is cut off', () => {
    const cutOff = cluster({ servers: [1, 2, 3, 4, 5], links: isolateNode(NO_FAULTS, 1) });
    expect(whyImpossible(removeB, cutOff)).toBeNull();
    expect(whyImpossible(removeB, { ...cutOff, links: isolateNode(cutOff.links, 3) })?.reason).toBe(
      'noMajority',
    );
  });

  it('does not count on voters that are about to leave, or on learners', () => {
    const four = { servers: [1, 2, 3, 4], processes: { 3: 'crashed' } } as const;
    expect(whyImpossible(removeB, cluster(four))).toBeNull();
    expect(whyImpossible(removeB, cluster({ ...four, pending: [[4, 'remove']] }))?.reason).toBe('noMajority');
    expect(whyImpossible(removeB, cluster({ ...four, voters: [1, 2, 3] }))?.reason).toBe('noMajority');
  });

  it('leaves at least one voter', () => {
    const leaving = cluster({ servers: [1, 2], pending: [[1, 'remove']] });
    expect(whyImpossible(removeB, leaving)?.reason).toBe('lastVoter');
  });
});

it.each(['add', 'remove'] as const)('%s is refused while a change of that node is pending', (type) => {
  expect(whyImpossible({ type, node: 3 }, cluster({ pending: [[3, 'remove']] }))?.reason).toBe('changing');
});

it('a new node has the first free letter, leaves no gap, and is the 25th at most', () => {
  expect([[1, 2, 3], [1, 3, 5], [2]].map((servers) => firstFreeId({ servers }))).toEqual([4, 2, 1]);
  const gaps = cluster({ servers: [1, 3, 5] });
  expect(whyImpossible({ type: 'add', node: 4 }, gaps)).toBeNull();
  expect(whyImpossible({ type: 'add', node: 3 }, gaps)?.message).toBe('C is already in the cluster.');
  expect(whyImpossible({ type: 'add', node: 9 }, gaps)?.message).toContain('The next node is F');
  expect(whyImpossible({ type: 'add', node: null }, cluster({ servers: serverIds(24) }))).toBeNull();
  expect(whyImpossible({ type: 'add', node: null }, cluster({ servers: serverIds(25) }))?.message).toContain(
    'at most 25 nodes',
  );
});

it('a learner cannot be made the leader', () => {
  const learning = cluster({ voters: [1, 2] });
  expect(whyImpossible({ type: 'campaign', node: 3 }, learning)?.reason).toBe('learner');
  expect(whyImpossible({ type: 'transfer', to: 3 }, learning)?.reason).toBe('learner');
});
