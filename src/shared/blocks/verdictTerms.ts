import { percent } from '../basics/format';
import { FRAGILE_SPLITS } from '../results/rangeRule';

export type Term = readonly [word: string, meaning: string];

/** The terms by which a verdict rules out a range. A meaning uses only terms that follow it. */
export const VERDICT_TERMS: readonly Term[] = [
  [
    'unstable',
    'a range that is predicted to depose healthy leaders too often (by default, more than daily) or to time out before votes return, on a usual day, on a bad day, or without one node or site, and with either value of an unstated trait',
  ],
  [
    'fragile',
    `a range that ends below twice its minimum, and splits more than ${percent(FRAGILE_SPLITS)} of elections on a bad day`,
  ],
  [
    'unproven',
    'a timeout under a second in etcd or another system, which only an election count from production can show to be stable',
  ],
  [
    'bad day',
    'a simulation in which messages and disk writes take twice as long, and a typical write at least 10 ms',
  ],
  ['trait', 'whether an implementation uses TCP, or whether its heartbeats wait for its writes'],
];
