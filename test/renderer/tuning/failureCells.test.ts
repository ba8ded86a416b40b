import { expect, it } from 'vitest';
import { briefOutcome } from '../../../src/renderer/widgets/tuning/failureCells';

const summaryOf = (outcome, trials) => ({
  availability: {
    outcome,
    shareWithoutCommits: 0.62,
    trials: { unaffected: 0, recovers: 0, repeats: 0, stuck: 0, ...trials },
  },
  clients: { downtimeMs: { p50: 186 } },
});

it.each([
  ['recovers', { recovers: 20 }, '186 ms', '', /^Recovers in 186 ms\./],
  ['repeats', { repeats: 20 }, 'repeats', '', /^Repeats, out 62(\.0)?% of the time\./],
  [
    'unaffected',
    { unaffected: 18, stuck: 2 },
    'unaffected',
    '*',
    /Some trials were worse: stuck in 2 of 20\.$/,
  ],
])('a cell that %s is brief, and its tip has the rest', (outcome, trials, text, detail, tip) => {
  expect(briefOutcome(summaryOf(outcome, trials))).toMatchObject({
    text,
    detail,
    tip: expect.stringMatching(tip),
  });
});
