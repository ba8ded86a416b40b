import type { GoalVerdict } from '../predict/advice';
import type { AdviceFigure } from '../predict/adviceFigures';
import type { Cell, Value } from './blocks';

const VERDICTS: Readonly<Record<GoalVerdict, Value>> = {
  holds: { text: 'met', tone: 'good' },
  fails: { text: 'missed', tone: 'bad' },
  unclear: { text: 'unclear', tone: 'warn', tip: 'The limit is within the confidence interval.' },
};

const ABOUT: Readonly<Record<AdviceFigure['name'], string>> = {
  pause: 'No follower starts an election while the leader is silent for this long.',
  p99DowntimeMs: '1% of leader crashes leave the cluster without a leader for longer than this.',
  spuriousPerDay:
    'Elections started while the leader is alive and connected. Calculated, because they are too rare to count.',
  splitVotes: 'The fraction of leader crashes followed by a split vote, where a term has no winner.',
  heartbeatsPerSecond: 'Total heartbeats the leader sends to all followers. Each one gets a reply.',
};

export function figureRow({ name, label, value, goal, basis }: AdviceFigure): [Cell, Cell] {
  const judged = goal && {
    verdict: VERDICTS[goal.verdict],
    detail: `limit ${goal.limit} · ${basis}`,
  };
  return [
    { text: label, tip: ABOUT[name] },
    { text: value, tone: 'strong', detail: basis, ...judged },
  ];
}
