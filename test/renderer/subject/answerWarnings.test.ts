import { expect, it } from 'vitest';
import { NOTHING_PREDICTED } from '../../../src/renderer/state/subject/predicted';
import { answerWarnings } from '../../../src/renderer/widgets/tuning/answerWords';

it.each([
  [{ network: 900 }, false, /^Late or lost heartbeats/],
  [{ disk: 900 }, false, /^Slow disk writes/],
  [{ stalls: 900 }, false, /on this machine/],
  [{ stalls: 900 }, true, /^Stalls are/],
])(
  'elections mostly by %j, with stalls stated: %s, are blamed on their main cause',
  (main, areStallsStated, words) => {
    const rate = { perDay: 910, network: 5, stalls: 5, disk: 5, ...main };
    expect(answerWarnings(null, NOTHING_PREDICTED, { rate, basis: [] }, areStallsStated)).toMatchObject([
      { text: expect.stringMatching(words) },
    ]);
  },
);
