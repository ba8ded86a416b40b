import { describe, expect, it } from 'vitest';
import { faultsAsSentence, namedFailures } from '../../../src/renderer/screens/live/faultSentence';
import { partitionInWords } from '../../../src/shared/cluster/partition';
import { faultsOfFailure } from '../../../src/shared/contract/playedFailures';
import type { OwnConditions } from '../../../src/shared/experiment/ownConditions';
import { faultsInWords } from '../../../src/shared/experiment/faultWords';
import { NO_FAULTS } from '../../../src/shared/pools/setup';
import { actionInWords } from '../../../src/tools/scenarios/words';

const idsOf = (letters: string) => letters.split('').map((letter) => letter.charCodeAt(0) - 64);
const sidesOf = (sides: string) => sides.split(' ').map(idsOf);
const NODES = idsOf('ABCDE');
const SITES = [
  { name: 'us-east', nodes: idsOf('AD') },
  { name: 'london', nodes: idsOf('BE') },
  { name: 'singapore', nodes: idsOf('C') },
];

function cuts(sides: string) {
  const all = sidesOf(sides).flat();
  return sidesOf(sides).flatMap((side) =>
    side.flatMap((from) => all.filter((to) => !side.includes(to)).map((to) => ({ from, to, cut: true }))),
  );
}

it.each([
  ['E is down.', { down: [5] }],
  ['A is isolated. B and C are down.', { links: cuts('A BCDE'), down: [2, 3] }],
  ['Partition AB / CDE. C→D cut.', { links: [...cuts('AB CDE'), { from: 3, to: 4, cut: true }] }],
  [
    'E is down. C writes in 50 ms.',
    { slowDisks: [{ node: 3, delay: { kind: 'fixed', ms: 50 } }], down: [5] },
  ],
  ['Partition ACD / BE: site london is cut off.', { links: cuts('ACD BE') }],
  ['C is isolated: site singapore is cut off. A is down.', { links: cuts('C ABDE'), down: [1] }],
  ['C is isolated. Partition AD / BE.', { links: cuts('AD BE C') }],
])('the box under the ring says “%s”', (words, faults) => {
  expect(faultsAsSentence({ ...NO_FAULTS, ...faults }, NODES, SITES)).toBe(words);
});

it.each([
  ['EDC BA', 'partition AB / CDE'],
  ['ABDE C', 'C isolated'],
  ['DE A CB', 'A isolated, partition BC / DE'],
])('the sides %s read “%s” in events, conditions and scenarios', (sides, words) => {
  expect(partitionInWords(sidesOf(sides))).toBe(words);
  expect(faultsInWords({ ...NO_FAULTS, links: cuts(sides) }, NODES)).toBe(words);
  expect(actionInWords({ type: 'partition', groups: sidesOf(sides).slice(1) }, 5)).toBe(words);
});

it('a removed node belongs to no side', () => {
  expect(faultsInWords({ ...NO_FAULTS, links: cuts('AC DE'), down: [5] }, idsOf('ACDE'))).toBe(
    'partition AC / DE, E down',
  );
});

describe('a played failure', () => {
  const deaf = { name: 'leader-deaf', leader: 1, follower: 2 } as const;
  const deafness = faultsOfFailure(deaf, NODES);
  const named = (own: OwnConditions, leader: number | null = 1) =>
    namedFailures(own, NODES, { failures: [deaf], leader });

  it('is named in place of its cuts, beside faults of another kind', () => {
    expect(named({ ...deafness, down: [5] })).toEqual({
      sentences: ['Deaf leader: A sends but receives nothing.'],
      others: { ...NO_FAULTS, down: [5] },
    });
  });

  it.each([3, null])('says that its leader is deposed once the leader is %s', (leader) => {
    expect(named(deafness, leader).sentences).toEqual(['Deaf ex-leader: A sends but receives nothing.']);
  });

  it.each([
    ['further cuts', cuts('A BCDE')],
    ['as many other cuts', faultsOfFailure({ ...deaf, leader: 3 }, NODES).links],
  ])('is not named with %s, which belie its words', (_, links) => {
    const own = { ...NO_FAULTS, links };
    expect(named(own)).toEqual({ sentences: [], others: own });
  });
});
