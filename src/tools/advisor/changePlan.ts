import type { SpuriousRate } from '../../shared/predict/advice';
import type { ChangeStep } from '../../shared/predict/systemAdvice';
import { waitQuantile, type ElectionRules } from '../../shared/systems/elections';
import type { RaftSystem, SystemSetting } from '../../shared/systems/system';
import { timeoutOf, wantedFor } from './candidates';
import type { SystemJudge } from './systemJudge';

/** Maximum number of steps in a gradual configuration change. */
const MOST_STEPS = 8;
/** Factor by which a cluster with mixed old and new settings may be less stable than with either alone. */
const TOLERANCE = 2;

/**
 * Plans a rolling change from one setting to another, adding intermediate steps where mixed timings are unsafe. A
 * leader whose heartbeat interval exceeds the followers' timeout is deposed repeatedly, and a leader whose read lease
 * outlasts that timeout may serve stale reads.
 */
export function changePlan(
  system: RaftSystem,
  from: SystemSetting,
  to: SystemSetting,
  judge: SystemJudge,
): readonly ChangeStep[] {
  if (from.text === to.text) return [];
  if (system.maxGrowth !== undefined) {
    return growingSteps(system, from, to, system.maxGrowth).map((setting) => ({
      setting,
      spurious: judge.spurious(setting.elections),
    }));
  }
  const { byHeartbeats } = judge;
  const ends = [from.elections, to.elections];
  const tolerablePerDay = Math.max(
    judge.goal.spuriousPerDay,
    ...ends.map((rules) => TOLERANCE * byHeartbeats.spurious(rules).perDay),
  );
  const leastPauseMs = Math.min(...ends.map((rules) => byHeartbeats.survivesPauseMs(rules))) / TOLERANCE;
  const ways = waysBetween(system, from, to).map((between) =>
    [from, ...between, to].filter(({ text }, i, all) => text !== all[i - 1]?.text),
  );
  const safe = ways.filter((each) => everyMix(each, keepsReadLease));
  const patient = safe.filter((each) =>
    everyMix(each, (a, b) => byHeartbeats.survivesPauseMs(mixed(a, b)) >= leastPauseMs),
  );
  const quiet = patient.find((each) =>
    everyMix(each, (a, b) => byHeartbeats.spurious(mixed(a, b)).perDay <= tolerablePerDay),
  );
  const way = quiet ?? patient[0] ?? safe.at(-1) ?? ways[1] ?? [from, to];
  return way.slice(1).map((setting, i) => ({
    setting,
    spurious: mixedRate((way[i] ?? from).elections, setting.elections, judge),
  }));
}

/** Returns the steps to `to` for a system that limits timeout growth to `factor` per cluster-wide change. */
function growingSteps(
  system: RaftSystem,
  from: SystemSetting,
  to: SystemSetting,
  factor: number,
): readonly SystemSetting[] {
  const steps: SystemSetting[] = [];
  for (let timeoutMs = factor * timeoutOf(from); timeoutMs < timeoutOf(to); timeoutMs *= factor) {
    steps.push(system.nearest({ ...wantedFor(to), timeoutMs }));
  }
  return [...steps, to];
}

/** Whether `holds` is true for every pair of consecutive settings, with either one on the leader. */
function everyMix(
  way: readonly SystemSetting[],
  holds: (leader: ElectionRules, followers: ElectionRules) => boolean,
): boolean {
  return way.every(({ elections }, i) => {
    const before = way[i - 1]?.elections;
    return before === undefined || (holds(before, elections) && holds(elections, before));
  });
}

/**
 * Returns candidate lists of intermediate settings, in order of preference: none; one setting with the longer timeout
 * and the shorter heartbeat interval; then increasing numbers of geometrically spaced settings.
 */
function waysBetween(
  system: RaftSystem,
  from: SystemSetting,
  to: SystemSetting,
): readonly (readonly SystemSetting[])[] {
  const [a, b] = [wantedFor(from), wantedFor(to)];
  const patient = {
    timeoutMs: Math.max(a.timeoutMs, b.timeoutMs),
    widthMs: Math.max(a.widthMs, b.widthMs),
    heartbeatMs: Math.min(a.heartbeatMs, b.heartbeatMs),
    readLeaseMs: Math.min(a.readLeaseMs ?? Infinity, b.readLeaseMs ?? Infinity),
  };
  // A tick-based system with a shorter heartbeat interval needs a smaller configured timeout for the same wait. Keep
  // the larger configured timeout, so that it changes only once.
  const missingMs = Math.max(timeoutOf(from), timeoutOf(to)) - timeoutOf(system.nearest(patient));
  const between = system.nearest({ ...patient, timeoutMs: patient.timeoutMs + Math.max(0, missingMs) });
  const even = Array.from({ length: MOST_STEPS - 1 }, (_, i) => {
    const steps = i + 2;
    return Array.from({ length: steps - 1 }, (__, j) => {
      const share = (j + 1) / steps;
      const mean = (x: number, y: number): number => x * (y / x) ** share;
      return system.nearest({
        timeoutMs: mean(a.timeoutMs, b.timeoutMs),
        widthMs: mean(a.widthMs, b.widthMs),
        heartbeatMs: mean(a.heartbeatMs, b.heartbeatMs),
      });
    });
  });
  return [[], [between], ...even];
}

function mixed({ heartbeatMs, appends, stepsDown }: ElectionRules, followers: ElectionRules): ElectionRules {
  return { ...followers, heartbeatMs, appends, stepsDown };
}

/** Spurious elections in a cluster that mixes rules `a` and `b`, with the worse choice of leader. */
function mixedRate(a: ElectionRules, b: ElectionRules, judge: SystemJudge): SpuriousRate {
  const [first, second] = [judge.spurious(mixed(a, b)), judge.spurious(mixed(b, a))];
  return second.perDay > first.perDay ? second : first;
}

/** Whether the leader's read lease expires before any follower can start an election. */
function keepsReadLease({ readLeaseMs = 0 }: ElectionRules, { follower }: ElectionRules): boolean {
  return readLeaseMs <= waitQuantile(follower, 0);
}
