import { meets } from '../../shared/predict/advice';
import { waitQuantile } from '../../shared/systems/elections';
import type { RaftSystem, SystemSetting } from '../../shared/systems/system';
import { candidatesFor, DEFAULT_SHAPE, OTHER_SHAPES, timeoutOf } from './candidates';
import type { SystemJudge } from './systemJudge';

/** The stability model is trusted to within this factor. */
const MODEL_ERROR = 2;
/** The next stall may be longer than any that was measured. */
export const HEADROOM = 1.2;
/** No supported system has a shorter default. */
const SHORTEST_USUAL_TIMEOUT_MS = 1000;

/**
 * The present setting if it meets the goals. Otherwise the shortest that is stable with headroom and not below the
 * default or the present timeout; a shorter one only as far as a stated downtime goal requires. If no setting meets the
 * goals, the longest that the downtime goal allows, or the present one.
 */
export function bestSetting(system: RaftSystem, present: SystemSetting, judge: SystemJudge): SystemSetting {
  const candidates = candidatesFor(system, present, DEFAULT_SHAPE);
  const floorMs = Math.max(timeoutOf(present), timeoutOf(system.installed));
  if (judge.judge(present).point.feasible) {
    if (!isUnproven(present, judge)) return present;
    const usual = candidates.find((setting) => timeoutOf(setting) >= floorMs);
    return usual !== undefined && judge.screen(usual).feasible ? usual : present;
  }
  const { p99DowntimeMs, splitVotes, heartbeatsPerSecond } = judge.goal;
  const hasOtherGoals = [p99DowntimeMs, splitVotes, heartbeatsPerSecond].some(Number.isFinite);
  const needsHeadroom = !judge.isStable(present);
  for (const shape of [DEFAULT_SHAPE, ...(hasOtherGoals ? OTHER_SHAPES : [])]) {
    const shaped = candidatesFor(system, present, shape);
    const targetMs = needsHeadroom
      ? Math.max(floorMs, stableWithHeadroomMs(shaped, floorMs, judge))
      : floorMs;
    const found = nearestFeasible(shaped, targetMs, floorMs, judge);
    if (found !== null) return found;
  }
  if (!needsHeadroom) return present;
  const longer = candidates.filter((setting) => timeoutOf(setting) > timeoutOf(present));
  return longer.findLast((setting) => isFastEnough(setting, judge)) ?? present;
}

/** A timeout under a second looks stable under assumed stalls alone: only an observation shows that it is. */
export function isUnproven(setting: SystemSetting, { observed, goal }: SystemJudge): boolean {
  return timeoutOf(setting) < SHORTEST_USUAL_TIMEOUT_MS && (observed?.most ?? Infinity) > goal.spuriousPerDay;
}

/** Infinity if no candidate is. */
function stableWithHeadroomMs(
  candidates: readonly SystemSetting[],
  floorMs: number,
  judge: SystemJudge,
): number {
  const stable = candidates.find(
    (setting) =>
      HEADROOM * timeoutOf(setting) >= floorMs / HEADROOM &&
      judge.survivesPause(setting) &&
      MODEL_ERROR * judge.initialPerDay(setting.elections) <= judge.goal.spuriousPerDay,
  );
  return stable === undefined ? Infinity : HEADROOM * timeoutOf(stable);
}

/** Upward from the target, then downward. */
function nearestFeasible(
  candidates: readonly SystemSetting[],
  targetMs: number,
  floorMs: number,
  judge: SystemJudge,
): SystemSetting | null {
  const isFeasible = (setting: SystemSetting): boolean =>
    !startsTooLate(setting, judge) &&
    judge.heartbeatsPerSecond(setting.elections) <= (judge.goal.heartbeatsPerSecond ?? Infinity) &&
    judge.isStable(setting) &&
    judge.screen(setting).feasible;
  const above = candidates.find((setting) => timeoutOf(setting) >= targetMs && isFeasible(setting));
  if (above !== undefined) return above;
  const atFloor = candidates.find((setting) => timeoutOf(setting) >= floorMs);
  const mustLower =
    judge.goal.p99DowntimeMs < Infinity && (atFloor === undefined || !isFastEnough(atFloor, judge));
  for (const setting of candidates.filter((each) => timeoutOf(each) < targetMs).reverse()) {
    if (timeoutOf(setting) < floorMs && !(mustLower && judge.isStable(setting))) break;
    if (isFeasible(setting)) return setting;
  }
  return null;
}

function isFastEnough(setting: SystemSetting, judge: SystemJudge): boolean {
  if (startsTooLate(setting, judge)) return false;
  // Screening may also stop for split votes, which leaves the downtime undecided.
  const { outlook } = judge.goal.splitVotes === Infinity ? judge.screen(setting) : judge.judge(setting).point;
  return meets(judge.goal, 'p99DowntimeMs', outlook);
}

/** In more than 1 of 100 crashes no follower has even timed out within the goal, so no simulation is needed. */
function startsTooLate(
  { elections: { follower, heartbeatMs } }: SystemSetting,
  { goal, request }: SystemJudge,
): boolean {
  const followers = request.environment.nodes - 1;
  return waitQuantile(follower, 1 - 0.01 ** (1 / followers)) - heartbeatMs > goal.p99DowntimeMs;
}
