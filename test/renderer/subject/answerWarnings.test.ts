import { expect, it } from 'vitest';
import { answerWarnings } from '../../../src/renderer/widgets/tuning/answerWords';

it.each([
  [900, 5, /^Late or lost heartbeats/],
  [5, 900, /on this machine/],
])(
  '%i elections by the network and %i by stalls are blamed on their main cause',
  (network, stalls, words) => {
    const rate = { perDay: network + stalls, network, stalls, disk: 0 };
    expect(answerWarnings(null, { rate, basis: [] })).toMatchObject([{ text: expect.stringMatching(words) }]);
  },
);
