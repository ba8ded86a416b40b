import { main } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { COMPUTING_FLAGS, runStep } from './lib/steps.mjs';
import { sum, tallyLines } from './lib/tally.mjs';

/** Each check uses one processor, so they run in parallel. Their priority is low, because other work may have time limits. */
const CHECKS = {
  lint: ['scripts/lint.mjs'],
  types: ['node_modules/vue-tsc/bin/vue-tsc.js'],
  format: ['node_modules/oxfmt/bin/oxfmt', '--check'],
};

// Oxlint's typed rules run in Go. A larger heap makes Go collect garbage less often.
process.env['GOGC'] ??= '400';

await main(async () => {
  await setUp({ build: false });
  const steps = Object.entries(CHECKS).map(([name, words]) =>
    runStep(name, [...COMPUTING_FLAGS, ...words], { lowPriority: true }),
  );
  const total = sum(await Promise.all(steps));
  process.stdout.write(tallyLines(total));
  if (total.failures.length > 0) process.exitCode = 1;
});
