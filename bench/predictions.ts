import { againstBaseline, type Times } from './againstBaseline';
import { usageOf } from './commandCost';
import { atMost, type Figure } from './figure';
import { ROOT } from './lab';
import { timeMs } from './onLive';

/** This file times the answers of `predict` and `advise`. */

/** Version 0.10.0. */
export const BASELINE = 'd0d9ac09';
const ROUNDS = 3;
/** Shares of the baseline's time: 1.5 times as fast for any question, and 2.5 times in their geometric mean. */
const LIMITS = { limit: 0.666, meanLimit: 0.4 };
const QUESTIONS = [
  'predict --nodes 5 --latency 15',
  'predict --nodes 4 --latency 1 --persist lognormal:12:0.8',
  'predict --nodes 9 --latency 15 --jitter 3 --loss 1%',
  'predict --nodes 25 --latency 15',
  'predict --places us-east+london+singapore --nodes 5 --pre-vote --check-quorum',
  'advise --loss 1% --persist lognormal:5:0.9 --write-rate 200 --round-trip 1 --pre-vote --check-quorum',
  'advise --nodes 5 --latency 2 --election-timeout 1000-2000 --goal-p99 600 --pre-vote --check-quorum',
];
const HARDEST = 'predict --nodes 25 --latency 15 --loss 30% --transport tcp --blocking-writes';
const MOST_SECONDS = 5;

export async function predictions(): Promise<Figure[]> {
  const plan = { commit: BASELINE, rounds: ROUNDS, ...LIMITS };
  const compared = await againstBaseline(plan, questionTimes);
  const { cpuUs } = await usageOf(ROOT, HARDEST.split(' '));
  return [...compared, atMost(`${HARDEST}, processor time`, cpuUs / 1e6, MOST_SECONDS, 's')];
}

async function questionTimes(root: string): Promise<Times> {
  const times: Record<string, number> = {};
  for (const question of QUESTIONS) times[question] = await timeMs(() => usageOf(root, question.split(' ')));
  return times;
}
