import { expect, it } from 'vitest';
import { planCells } from '../../../src/lab/sweep/plan';
import type { Sweep } from '../../../src/shared/sweep/sweep';
import { withFlags } from '../../../src/terminal/flags/sweep';
import { sweepIn } from './raftLab';

const downIn = (sweep: Sweep) =>
  planCells(sweep).map(({ experiment }) => experiment.conditions.down.join('+'));

it.each([
  ['--down 1 --vary leader=1,2,3', ['2', '1', '1']],
  ['--down 2 --nodes 7 --vary leader=elected,1,2,3', ['1+2', '2+3', '1+3', '1+2']],
  ['--down 1 --vary nodes=5,7 --vary leader=1..2/1', ['2', '1', '2', '1']],
])('a number of nodes that are down skips the leader of each cell: %s', (line, down) => {
  expect(downIn(sweepIn(line))).toEqual(down);
});

it('--down skips each leader of a sweep file too', () => {
  expect(downIn(withFlags(sweepIn('--vary leader=1,2'), { down: '1' }))).toEqual(['2', '1']);
});

it('--down adds no axis if no leader is in its way', () => {
  expect(sweepIn('--down 1 --vary leader=2,3').axes).toHaveLength(1);
});

it('a node that is down by name cannot lead a cell', () => {
  expect(() => sweepIn('--down A --vary leader=1,2')).toThrow('node 1 is down');
});
