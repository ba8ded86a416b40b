import { againstBaseline, type Times } from './againstBaseline';
import type { Figure } from './figure';
import { onLive, timeMs } from './onLive';

/** Version 0.9.0, which compared only two ranges. */
const BASELINE = '9c2cbc8b';
/** Chance decides how many trials a verdict takes, so single times differ by a factor of two. */
const ROUNDS = 7;
const LONGEST_MS = 180_000;

/** Compares the time from a click on Compare to the verdict, for Live's first cluster, with that of version 0.9.0. */
export function comparison(): Promise<Figure[]> {
  return againstBaseline({ commit: BASELINE, rounds: ROUNDS, limit: 1.2 }, verdictTime);
}

function verdictTime(root: string): Promise<Times> {
  return onLive(root, {}, async (page) => {
    const compare = page.getByRole('button', { name: /^Compare with/ });
    const stop = page.getByRole('banner').getByRole('button', { name: /Stop/ });
    await compare.waitFor();
    const ms = await timeMs(async () => {
      await compare.click();
      await stop.waitFor();
      await stop.waitFor({ state: 'hidden', timeout: LONGEST_MS });
    });
    return { 'the verdict after Compare': ms };
  });
}
