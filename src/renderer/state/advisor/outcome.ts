import {
  GOAL_NAMES,
  valueOf,
  type AdviceGoal,
  type AdvicePoint,
  type AdviceRequest,
  type GoalName,
  type GoalVerdict,
  type Outlook,
  type Verification,
} from '../../../shared/predict/advice';
import { adviceFigures } from '../../../shared/predict/adviceFigures';
import type { Miss } from '../../../shared/figures/adviceFigure';
import { duration, interval, percent, threeDigits, UNKNOWN } from '../../basics/format';

/** One goal beside what is predicted for it, and what the check found. */
export interface GoalRow {
  readonly name: GoalName;
  readonly label: string;
  readonly about: string;
  readonly predicted: string;
  readonly limit: string;
  readonly met: boolean;
  readonly basis: string;
  /** Empty where nothing was checked. */
  readonly checked: string;
  readonly verdict: GoalVerdict | null;
}

export const LABELS: Readonly<Record<GoalName, string>> = {
  p99DowntimeMs: 'p99 downtime',
  spuriousPerDay: 'spurious elections',
  splitVotes: 'split votes',
  heartbeatsPerSecond: 'heartbeats',
};

const ABOUT: Readonly<Record<GoalName, string>> = {
  p99DowntimeMs: '1% of leader crashes leave the cluster without a leader for longer than this.',
  spuriousPerDay:
    'Elections started while the leader is alive and connected. Calculated, because they are too rare to count.',
  splitVotes: 'The fraction of leader crashes followed by a split vote, where a term has no winner.',
  heartbeatsPerSecond: 'Total heartbeats the leader sends to all followers. Each one gets a reply.',
};

export function goalRows(
  request: AdviceRequest,
  { outlook }: AdvicePoint,
  verified: Verification,
): readonly GoalRow[] {
  return adviceFigures(request, outlook).flatMap(({ name, value, goal, basis }) =>
    name === 'pause' || goal === null
      ? []
      : [
          {
            name,
            label: LABELS[name],
            about: ABOUT[name],
            predicted: value,
            limit: `≤ ${goal.limit}`,
            met: goal.met,
            basis,
            ...checkOf(name, verified),
          },
        ],
  );
}

function checkOf(
  name: GoalName,
  { p99DowntimeMs: p99, splitVotes, verdicts }: Verification,
): Pick<GoalRow, 'checked' | 'verdict'> {
  switch (name) {
    case 'p99DowntimeMs':
      return {
        checked: `${duration(p99.value)} (${p99.low === null ? UNKNOWN : Math.round(p99.low)}–${p99.high === null ? UNKNOWN : Math.round(p99.high)})`,
        verdict: verdicts.p99DowntimeMs,
      };
    case 'splitVotes':
      return {
        checked: `${percent(splitVotes.value)} (${interval(splitVotes)})`,
        verdict: verdicts.splitVotes,
      };
    case 'spuriousPerDay':
    case 'heartbeatsPerSecond':
      return { checked: '', verdict: null };
  }
}

/** Why a setting is out of the question, null where it is not. */
export function missOf(goal: AdviceGoal, { feasible, outlook }: AdvicePoint): Miss | null {
  return feasible ? null : (worstMiss(goal, outlook) ?? 'time');
}

/** Of the goals that a setting misses the one it misses most; null when it misses none. */
export function worstMiss(goal: AdviceGoal, outlook: Outlook): GoalName | null {
  let worst: GoalName | null = null;
  let excess = 1;
  for (const name of GOAL_NAMES) {
    const limit = goal[name];
    const value = valueOf(outlook, name);
    const ratio = limit === null ? 0 : value === null ? Infinity : value / limit;
    if (ratio > excess) {
      excess = ratio;
      worst = name;
    }
  }
  return worst;
}

/** "250–450 ms". */
export function rangeInWords({ minMs, maxMs }: Pick<AdvicePoint, 'minMs' | 'maxMs'>): string {
  return `${threeDigits(minMs)}–${threeDigits(maxMs)} ms`;
}
