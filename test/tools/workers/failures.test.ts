import { expect, it } from 'vitest';
import { Failures } from '../../../src/tools/workers/failures';

const failed = (machines: readonly string[], able: readonly string[]): boolean[] => {
  const failures = new Failures();
  return machines.map((machine) => failures.isEnough('job', machine, new Set(able)));
};

it('a job is abandoned after three failures once three machines, or all, have failed at it', () => {
  expect(failed(['a', 'a', 'a'], ['a'])).toEqual([false, false, true]);
  expect(failed(['a', 'a', 'a', 'a', 'b'], ['a', 'b'])).toEqual([false, false, false, false, true]);
  expect(failed(['a', 'b', 'a', 'c'], ['a', 'b', 'c', 'd'])).toEqual([false, false, false, true]);
});
