import { expect, it } from 'vitest';
import { commandInWords, shortCommand } from '../../../src/shared/cluster/commandWords';

it('shortCommand lists the voters and learners of a membership entry', () => {
  expect(shortCommand({ type: 'servers', voters: [1, 2, 3], learners: [4] })).toBe('ABC+D');
  expect(shortCommand({ type: 'servers', voters: [2], learners: [] })).toBe('B');
  expect(commandInWords({ type: 'servers', voters: [1, 2, 3], learners: [4] })).toBe(
    'A, B and C vote from this entry on, and D is a learner',
  );
  expect(commandInWords({ type: 'servers', voters: [2], learners: [] })).toBe('B votes from this entry on');
});
