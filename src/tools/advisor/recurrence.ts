import type { SystemAdvice } from '../../shared/predict/systemAdvice';

/** Factor by which a single stall may raise the cost of a crash before finding the stall becomes the first step. */
const MOST_COST_FOR_ONE_STALL = 3;

/** Whether longer timeouts rest on one logged stall, and cost so much that they are advised only if stalls recur. */
export function isOnlyIfStallsRecur({
  request: { evidence, goal },
  present,
  advised,
}: Pick<SystemAdvice, 'request' | 'present' | 'advised'>): boolean {
  const [from, to] = [present.point.outlook, advised.point.outlook];
  return (
    evidence?.loggedPauses?.stalls === 1 &&
    from.spurious.perDay <= goal.spuriousPerDay &&
    (to.p50DowntimeMs ?? 0) > MOST_COST_FOR_ONE_STALL * (from.p50DowntimeMs ?? Infinity)
  );
}
