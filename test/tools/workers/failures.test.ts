import { expect, it } from 'vitest';
import { Failures } from '../../../src/tools/workers/failures';

const failed = (machines: readonly string[], able: readonly string[]): boolean[] => {
  const failures = new Failures();
  return machines.map((machine) => failures.isEnough('job', machine, new Set(able)));
};

it('a job is given up when three machines have failed at it, or all that there are', () => {
  expect(failed(['a', 'a', 'a'], ['a'])).toEqual([false, false, true]);
  expect(failed(['a', 'a', 'a', 'a', 'b'], ['a', 'b'])).toEqual([false, false, false, false, true]);
  expect(failed(['a', 'b', 'a', 'c'], ['a', 'b', 'c', 'd'])).toEqual([false, false, false, true]);
});
