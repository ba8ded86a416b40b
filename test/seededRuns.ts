import { configureGlobal, hash } from 'fast-check';
import { beforeEach, vi } from 'vitest';
import { seededRandom } from '../src/node/random';
import { firstSeed } from './seeds';

// A property that fails prints this seed.
configureGlobal({ seed: firstSeed() });

// `defaultSeed` draws a random seed for real nodes, and the tests' stand-ins for them compute their trials from it.
beforeEach(({ task }) => {
  const random = seededRandom(firstSeed(), hash(task.name));
  vi.spyOn(crypto, 'getRandomValues').mockImplementation((array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => 256 * random()));
    return array;
  });
});
