import { expect, it, vi } from 'vitest';
import { runStep } from '../../scripts/lib/steps.mjs';

async function step(words: string[]) {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const tally = await runStep('lint', words);
  return { tally, shown: write.mock.calls.map(([text]) => String(text)).join('') };
}

it('a step that passes counts as one test, and its output is not shown', async () => {
  expect(await step(['-e', 'console.log("noise")'])).toEqual({
    tally: { passed: 1, failures: [] },
    shown: 'lint: passed\n',
  });
});

it('a step that fails without any output is a failure', async () => {
  const { tally } = await step(['-e', 'process.exit(3)']);
  expect(tally).toEqual({ passed: 0, failures: ['lint (its output is above)'] });
});

it('an npm command that fails is a failure, and its output is shown', async () => {
  const { tally, shown } = await step(['npm', 'run', 'no-such-script', '--loglevel=error']);
  expect(tally.failures).toHaveLength(1);
  expect(shown).toMatch(/Missing script: "no-such-script"[^]*lint: failed\n$/);
});
