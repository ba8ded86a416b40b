import { main } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { runVitest, tallyLines } from './lib/tally.mjs';

const LEFT_OUT = 'test/renderer, test/processes, test/realtime and test/e2e';

await main(async () => {
  await setUp({ build: false });
  const tally = await runVitest(['--project=unit', '--project=mocks', ...process.argv.slice(2)], {
    quick: true,
  });
  process.stdout.write(`not run: ${LEFT_OUT}; \`npm test\` runs them\n`);
  process.stdout.write(tallyLines(tally));
  if (tally.failures.length > 0) process.exitCode = 1;
});
