import * as fc from 'fast-check';
import type { Configuration } from '../../src/node/raft/types';

/** Any configuration of servers 1 to 25. */
export const configurations: fc.Arbitrary<Configuration> = fc
  .array(fc.constantFrom('voter', 'learner', null), { minLength: 25, maxLength: 25 })
  .map((roles) => {
    const serversWith = (role: string): number[] => roles.flatMap((own, i) => (own === role ? [i + 1] : []));
    return { voters: serversWith('voter'), learners: serversWith('learner') };
  });
