import { main } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { runVitest, tallyLines } from './lib/tally.mjs';

const LEFT_OUT = [
  'type, lint and format checks',
  'tests of Vue components (test/renderer), real processes (test/processes) and the browser (test/e2e)',
];

await main(async () => {
  await setUp({ build: false });
  const tally = await runVitest(['--project=unit', '--project=mocks', ...process.argv.slice(2)], {
    quick: true,
  });
  for (const what of LEFT_OUT) process.stdout.write(`not run: ${what}; \`npm test\` runs them\n`);
  process.stdout.write(tallyLines(tally));
  if (tally.failures.length > 0) process.exitCode = 1;
});
