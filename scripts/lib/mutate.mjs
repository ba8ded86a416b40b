import { join, normalize } from 'node:path';
import { MUTANTS } from '../../test/node/raft/mutants.mjs';
import { ROOT } from './project.mjs';

/**
 * A Vite plugin that makes one mutant's change while the file is loaded; the file itself stays as it is.
 *
 * @param {string} name
 * @returns {import('vite').Plugin}
 */
export function mutate(name) {
  const mutant = MUTANTS.find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`there is no mutant "${name}"`);
  const path = join(ROOT, 'src/node/raft', mutant.file);
  return {
    name: 'mutate',
    enforce: 'pre',
    transform: (code, id) => {
      if (normalize(id) !== path) return null;
      if (code.split(mutant.from).length !== 2) {
        throw new Error(`${mutant.file} does not have "${mutant.from}" exactly once`);
      }
      return code.replace(mutant.from, () => mutant.to);
    },
  };
}
