import { expect, it } from 'vitest';
import { OpenJobs } from '../../../src/tools/workers/openJobs';

it('OpenJobs tracks the outstanding trials across partial and duplicate results', () => {
  const open = new OpenJobs();
  const id = open.open('run', [
    { cell: 0, from: 0, to: 10 },
    { cell: 1, from: 5, to: 8 },
  ]);
  expect(open.trials).toBe(13);
  expect(open.answered(0, 0, 4)).toBe(true);
  expect(open.answered(0, 0, 4), 'twice').toBe(false);
  expect(open.answered(0, 4, 11), 'more than was asked for').toBe(false);
  expect(open.answered(1, 5, 8)).toBe(true);
  expect(open.trials).toBe(6);
  expect(open.close(id)).toEqual([{ cell: 0, from: 4, to: 10 }]);
  expect(open.size).toBe(0);
});

it('OpenJobs closes a job when it can yield no more results', () => {
  const open = new OpenJobs();
  open.open('run', [{ cell: 0, from: 0, to: 10 }]);
  open.open('run', [{ cell: 1, from: 0, to: 10 }]);
  expect(open.answered(0, 0, Infinity)).toBe(true);
  open.forget((cell) => cell === 1);
  expect(open.size).toBe(0);
});
