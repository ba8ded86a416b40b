import { delayInWords } from '../../../shared/delays/delayWords';
import { ASSUMED_WRITE } from '../../../shared/experiment/chargedWrites';
import { DEFAULT_GOAL, FAILOVER_GOALS, type AdviceRequest } from '../../../shared/predict/adviceRequest';
import { ASSUMED_CONDITIONS } from '../../../shared/predict/adviceInputs';
import { PREDICTED_ELECTIONS } from '../../../shared/predict/prediction';
import {
  describeDefault,
  grouped,
  integer,
  milliseconds,
  number,
  share,
  withDefault,
  type Values,
} from '../../../terminal/commandLine/flag';
import { CLUSTER_FLAGS } from '../../../terminal/flags/cluster';
import { CELL_FLAGS, seed } from '../../../terminal/flags/experiment';
import { json } from '../../../terminal/flags/output';
import type { SettingFlag } from '../../../terminal/flags/settings';
import { ROUND_TRIP_FLAGS } from './linkFlags';

/** This file defines the flags that `predict` and `advise` share: a cluster, its goals and the sample. */

const MOST_ELECTIONS = 100_000;

const { timerNoise, timerQuantum, timerPhase, candidateTimeout, leader, down } = CELL_FLAGS;
const { stall, stallsPerDay, writeRate } = CELL_FLAGS;
const persist = describeDefault(`${ASSUMED_WRITE.ms} with durability fsync, else 0`, CELL_FLAGS.persist);
/** `--node-timeout`, whose values are read from the typed text once the system is known. */
const nodeTimeout: SettingFlag = { ...CELL_FLAGS.nodeTimeout, read: () => undefined };

/** The flags that are settings of an experiment, but not of its cluster. */
export const SIMULATED_FLAGS = {
  persist,
  timerNoise,
  timerQuantum,
  timerPhase,
  ...grouped('Cluster', { nodeTimeout, candidateTimeout, leader, down }),
  writeRate,
  stall,
  stallsPerDay,
};

export const GOAL_FLAGS = grouped('Goal', {
  goalP99: describeDefault(
    'no limit',
    milliseconds(
      { min: 5, max: 120_000 },
      'Maximum p99 downtime after the crash of an idle or a busy leader, ms',
    ),
  ),
  maxSpuriousPerDay: withDefault(
    number('elections', { min: 1e-9, max: 100_000 }, 'Maximum elections per day against a healthy leader'),
    DEFAULT_GOAL.spuriousPerDay,
  ),
  maxSplit: describeDefault(
    'no limit',
    share({ min: 1e-6, max: 1 }, 'Maximum fraction of crashes with a split vote'),
  ),
  maxHeartbeats: describeDefault(
    'no limit',
    number(
      'heartbeats per second',
      { min: 0.1, max: 100_000 },
      'Maximum heartbeats per second from the leader, in total to all followers: 5 nodes with a heartbeat of 100 ms need 40',
    ),
  ),
});

export const QUESTION_FLAGS = {
  ...GOAL_FLAGS,
  ...CLUSTER_FLAGS,
  ...ROUND_TRIP_FLAGS,
  ...SIMULATED_FLAGS,
  ...grouped('Run', {
    trials: withDefault(
      integer(
        { min: 0, max: MOST_ELECTIONS },
        'Number of simulated elections (0: theory only, and no recommendation)',
      ),
      PREDICTED_ELECTIONS,
    ),
    seed: withDefault(seed, 1),
  }),
  ...grouped('Output', { json }),
};
export type QuestionFlags = Values<typeof QUESTION_FLAGS>;

/** The defaults that another system has in both commands, in words. */
export const ASSUMED_FOR_SYSTEMS = {
  latency: `a LAN: ${delayInWords(ASSUMED_CONDITIONS.latency)}`,
  persist: delayInWords(ASSUMED_CONDITIONS.persist),
};

/** The flags as typed, by key. */
export type Texts = ReadonlyMap<string, readonly string[]>;

export function goalsOf(flags: QuestionFlags): Pick<AdviceRequest, 'goal' | 'statedGoals'> {
  const stated = { p99DowntimeMs: flags.goalP99, splitVotes: flags.maxSplit };
  return {
    goal: {
      p99DowntimeMs: stated.p99DowntimeMs ?? DEFAULT_GOAL.p99DowntimeMs,
      spuriousPerDay: flags.maxSpuriousPerDay,
      splitVotes: stated.splitVotes ?? DEFAULT_GOAL.splitVotes,
      heartbeatsPerSecond: flags.maxHeartbeats ?? null,
    },
    statedGoals: FAILOVER_GOALS.filter((name) => stated[name] !== undefined),
  };
}

/** Returns the key of the first goal that was typed, if any. */
export function typedGoal(texts: Texts): string | undefined {
  return [...texts.keys()].find((key) => key in GOAL_FLAGS);
}
