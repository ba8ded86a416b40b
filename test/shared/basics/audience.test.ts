import { afterEach, expect, it } from 'vitest';
import { setAudience } from '../../../src/shared/basics/audience';
import { readDelayFile } from '../../../src/shared/delays/delayFile';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { whyCapIsTooShort } from '../../../src/shared/experiment/trialCap';
import { howNotToFlush } from '../../../src/shared/predict/addedDelay';
import { caveatsInWords } from '../../../src/shared/predict/caveatWords';
import { ruledOutInWords } from '../../../src/shared/predict/unstatedTraits';
import { unknownOutcomesInWords } from '../../../src/shared/results/unknownOutcomes';
import { wilson } from '../../../src/shared/basics/proportion';
import { unwatchedMembersInWords } from '../../../src/tools/watch/watchWords';

afterEach(() => {
  setAudience('terminal');
});

function refusalOf(text: string): string {
  try {
    readDelayFile(text, 'write');
    return 'accepted';
  } catch (error) {
    return String(error);
  }
}

const RANGE = { minMs: 150, maxMs: 300 };
const MESSAGES = {
  jitter: () =>
    caveatsInWords({ withJitter: { jitterMs: 3, splitVotes: wilson(5, 100) } as never }, RANGE)[0],
  ticks: () => caveatsInWords({ onOwnTicks: null }, RANGE)[0],
  traits: () => ruledOutInWords(['transport', 'blockingWrites']),
  flushes: howNotToFlush,
  cap: () => whyCapIsTooShort(experimentSchema.parse({ trialCapMs: 100 })),
  capped: () => unknownOutcomesInWords({ ...wilson(5, 100), unknown: 3 }),
  columns: () => refusalOf('first_ms,second_ms\n1,2\n3,1\n2,5\n'),
  watch: unwatchedMembersInWords,
};

it.each(Object.entries(MESSAGES))('the message on %s names a flag only in a terminal', (_, message) => {
  const flag = /--[a-z]|empirical:FILE/;
  expect(message()).toMatch(flag);
  setAudience('window');
  expect(message()).not.toMatch(flag);
});
