import { expect, it } from 'vitest';
import { progressOf } from '../../../src/shared/results/progress';

it('a run names no total until it knows which limit will end it', () => {
  const unstarted = { done: 0, total: 20_000, remainingMs: null };
  expect(progressOf(unstarted)).toEqual({ share: 0, words: 'starting' });
  expect(progressOf({ ...unstarted, total: 100, endsBy: 'trials' }).words).toBe('0 of 100');
});
