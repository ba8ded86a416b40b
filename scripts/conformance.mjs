import { main } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';
import { skipsInWords, tallyLines } from './lib/tally.mjs';
import { runVitest } from './lib/vitest.mjs';

await main(async () => {
  await setUp({ build: false });
  const tally = await runVitest(['--project', 'unit', 'test/conformance']);
  for (const phrase of skipsInWords(tally.skips ?? [])) process.stdout.write(`not run: ${phrase}\n`);
  process.stdout.write(tallyLines(tally));
  if (tally.failures.length > 0) process.exitCode = 1;
});
