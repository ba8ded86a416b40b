import { expect, it } from 'vitest';
import { requirePausable } from '../../../src/lab/cluster/pauseGuard';

const refusal = (...given: Parameters<typeof requirePausable>) =>
  expect(() => {
    requirePausable(...given);
  });

it('Windows can pause the built-in nodes, but not the members of another system', () => {
  refusal(undefined, 'win32').not.toThrow();
  refusal('etcd', 'darwin').not.toThrow();
  refusal('etcd', 'win32').toThrow('Only built-in nodes can be paused on Windows');
});
