import { againstBaseline, type Times } from './againstBaseline';
import { usageOf } from './commandCost';
import type { Figure } from './figure';
import { timeMs } from './onLive';

/** This file measures what it costs to hold a recommendation for unstated traits, against a version without them. */

/** Version 0.9.0. */
const BASELINE = '9c2cbc8b';
const ROUNDS = 7;
const DEFAULT_CLUSTER = ['predict', 'predict --latency 15'];
const LOSSY_AND_SLOW = [
  'predict --nodes 3 --latency 15 --loss 1% --persist lognormal:12:0.8',
  'predict --latency lognormal:15:0.3 --loss 1% --persist lognormal:5:0.9 --pre-vote --check-quorum',
  'advise --loss 1% --persist lognormal:5:0.9 --write-rate 200',
];

export async function unstatedTraits(): Promise<Figure[]> {
  const compared = (commands: readonly string[], limit: number): Promise<Figure[]> =>
    againstBaseline({ commit: BASELINE, rounds: ROUNDS, limit }, async (root): Promise<Times> => {
      const times: Record<string, number> = {};
      for (const command of commands) times[command] = await timeMs(() => usageOf(root, command.split(' ')));
      return times;
    });
  return [...(await compared(DEFAULT_CLUSTER, 1.1)), ...(await compared(LOSSY_AND_SLOW, 1.5))];
}
