import { expect, it } from 'vitest';
import { requireQuorum } from '../../../src/lab/trial/requireQuorum';
import { seededRandom } from '../../../src/node/random';
import { whyNoSurvival } from '../../../src/renderer/state/measurement/options';
import { participationOf } from '../../../src/renderer/widgets/measurement/participation';
import { majorityOf, serverIds } from '../../../src/shared/basics/ids';
import { conditionsSchema, type Conditions } from '../../../src/shared/experiment/conditions';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { participants } from '../../../src/shared/experiment/participants';

const withCuts = (isCut: (from: number, to: number) => boolean, nodes = 5, down: number[] = []) =>
  conditionsSchema.parse({
    down,
    links: serverIds(nodes).flatMap((from) =>
      serverIds(nodes).flatMap((to) => (from !== to && isCut(from, to) ? [{ from, to, cut: true }] : [])),
    ),
  });

/** Lists every leader with every majority that can vote for it, by trying all subsets of the nodes. */
function quorumsOf(nodes: number, { down, links }: Conditions) {
  const subsets = Array.from({ length: 2 ** nodes }, (_, bits) =>
    serverIds(nodes).filter((id) => (bits >> (id - 1)) & 1),
  );
  return subsets
    .filter((voters) => voters.length >= majorityOf(nodes) && !voters.some((id) => down.includes(id)))
    .flatMap((voters) => voters.map((leader) => ({ leader, voters })))
    .filter(({ leader, voters }) =>
      links.every(
        ({ from, to }) =>
          !(from === leader && voters.includes(to)) && !(to === leader && voters.includes(from)),
      ),
    );
}

it('three nodes take part with the partition AB | CDE and C→D cut', () => {
  const conditions = withCuts((from, to) => from < 3 !== to < 3 || (from === 3 && to === 4));
  expect(participationOf('leader-crash', conditions, 5)).toEqual({
    inShort: '3 of 5 take part',
    inFull: 'A, B are down or cut off: without the leader, at most 2 of 5 are left to vote in each trial.',
  });
  expect(whyNoSurvival(5, conditions)).toContain('cannot survive a crash: only 3 of 5 nodes take part');
  expect(() => {
    requireQuorum(experimentSchema.parse({ kind: 'steady', conditions }));
  }).toThrow(
    '3 of 5 nodes take part, but only 1 can exchange messages with a majority. This measurement needs 3',
  );
});

it('who takes part, and whether a crash is survived, agree with a search of all quorums under random cuts', () => {
  const random = seededRandom(1);
  const verdicts = new Set<string>();
  for (let round = 0; round < 1000; round += 1) {
    const nodes = 3 + (round % 5);
    const share = 0.5 * random();
    const down = serverIds(nodes).filter((id) => id > 1 && random() < 0.08);
    const conditions = withCuts(() => random() < share, nodes, down);
    const quorums = quorumsOf(nodes, conditions);
    const taking = serverIds(nodes).filter((id) => quorums.some(({ voters }) => voters.includes(id)));
    expect(participants(nodes, conditions)).toEqual(taking);

    const survives = quorums.map(({ leader }) => quorums.some(({ voters }) => !voters.includes(leader)));
    let verdict = 'survives';
    if (quorums.length === 0) verdict = 'No node reaches a majority';
    else if (!survives.includes(true)) verdict = 'cannot survive';
    else if (survives.includes(false)) verdict = 'may not survive';
    expect(whyNoSurvival(nodes, conditions) ?? 'survives').toContain(verdict);
    verdicts.add(verdict);
  }
  expect(verdicts.size).toBe(4);
});
