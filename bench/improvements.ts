import { againstBaseline, type Times } from './againstBaseline';
import { usageOf } from './commandCost';
import type { Figure } from './figure';
import { delay } from './lab';
import { enter, onLive, timeMs, untilText } from './onLive';

/** This file measures what trying other changes than the timeouts costs, against a version that tried none. */

/** Version 0.8.0. */
const BASELINE = '4bff18c9';
const ROUNDS = 5;
const COMMANDS = [
  'predict --nodes 5 --latency 15',
  'predict --nodes 3 --latency 0.3 --persist lognormal:5:0.7',
  'predict --nodes 4 --latency 15',
  'predict --nodes 4 --latency 1 --persist lognormal:12:0.8',
  'advise --nodes 4 --latency 15',
  'advise --nodes 4 --no-pre-vote --persist lognormal:12:0.8 --goal-p99 1500',
];
/** Time for the previous predictions to end, ms. */
const SETTLE_MS = 4000;
/** Two runs of one version differ by up to a tenth. */
const NO_LATER = 1.1;

export function improvements(): Promise<Figure[]> {
  return againstBaseline({ commit: BASELINE, rounds: ROUNDS, limit: 1.5 }, commandTimes);
}

export function improvementsOnLive(): Promise<Figure[]> {
  return againstBaseline({ commit: BASELINE, rounds: ROUNDS, limit: NO_LATER }, rangeTimes);
}

async function commandTimes(root: string): Promise<Times> {
  const times: Record<string, number> = {};
  for (const command of COMMANDS) times[command] = await timeMs(() => usageOf(root, command.split(' ')));
  return times;
}

/** The second edit follows the first one's range at once, and so arrives while the changes are tried. */
function rangeTimes(root: string): Promise<Times> {
  return onLive(root, {}, async (page) => {
    const untilRange = (latencyMs: number): Promise<number> =>
      timeMs(async () => {
        await enter(page, /^Latency/, latencyMs);
        await untilText(page, '.verdict', 'Looking for the best range');
        await untilText(page, '.verdict', 'Recommended');
      });
    await enter(page, /^Nodes/, 4);
    await delay(SETTLE_MS);
    return {
      'the range after an edit': await untilRange(14),
      'the range after an edit during the extra work': await untilRange(16),
    };
  });
}
