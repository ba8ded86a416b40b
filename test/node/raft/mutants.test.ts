import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../../scripts/lib/project.mjs';
import { MUTANTS } from './mutants.mjs';

it.each(MUTANTS)('the source line for the mutant that $name occurs exactly once', ({ file, from }) => {
  expect(readFileSync(join(ROOT, 'src/node/raft', file), 'utf8').split(from)).toHaveLength(2);
});
