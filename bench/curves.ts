import { againstBaseline, type Times } from './againstBaseline';
import type { Figure } from './figure';
import { delay } from './lab';
import { enter, onLive, timeMs, untilText } from './onLive';

/** Version 0.7.0. */
const BASELINE = '8b60fd7f';
const ROUNDS = 3;
/** Time for the previous predictions to end, ms. */
const SETTLE_MS = 7000;

/** Compares the time until Live shows its curves with that of version 0.7.0, in alternating starts. */
export function curves(): Promise<Figure[]> {
  return againstBaseline({ commit: BASELINE, rounds: ROUNDS, limit: 0.5 }, timesOf);
}

function timesOf(root: string): Promise<Times> {
  return onLive(root, {}, async (page) => {
    const untilDrawn = () => untilText(page, '.curve', 'Predicting…', false);
    const afterEdit = async (name: RegExp, value: number, until: () => Promise<void>): Promise<number> => {
      await delay(SETTLE_MS);
      await enter(page, name, value);
      return timeMs(until);
    };
    return {
      'curves after the first leader': await timeMs(untilDrawn),
      'curves after a new minimum': await afterEdit(/^from/, 170, () =>
        untilText(page, '.curve', 'a minimum of 170 ms'),
      ),
      'curves after a new latency': await afterEdit(/^Latency/, 12, untilDrawn),
    };
  });
}
