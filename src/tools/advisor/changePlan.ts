import type { ChangeStep } from '../../shared/predict/systemAdvice';
import { waitQuantile, type ElectionRules } from '../../shared/systems/elections';
import type { RaftSystem, SystemSetting } from '../../shared/systems/system';
import { survivesPauseMs } from '../../lab/predict/stallModel';
import { timeoutOf, wantedFor } from './candidates';
import type { SystemJudge } from './systemJudge';

const HOURS_A_DAY = 24;
/** The most steps between, if one is not enough. */
const MOST_STEPS = 8;
/** A mixed cluster may be this much less stable than one with either setting. */
const TOLERANCE = 2;

/**
 * From the keys that a system has to others. Servers get them one after the other, so for a while old and new timings
 * mix: a leader whose heartbeats are further apart than others wait deposes itself again and again, and one that answers
 * reads alone for longer than others wait may answer them wrongly. Where that could happen, there are steps between.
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
      spuriousPerHour: judge.spurious(setting.elections).perDay / HOURS_A_DAY,
    }));
  }
  const ends = [from.elections, to.elections];
  const tolerablePerDay = Math.max(
    judge.goal.spuriousPerDay,
    ...ends.map((rules) => TOLERANCE * judge.spurious(rules).perDay),
  );
  const leastPauseMs = Math.min(...ends.map(survivesPauseMs)) / TOLERANCE;
  const ways = waysBetween(system, from, to).map((between) =>
    [from, ...between, to].filter(({ text }, i, all) => text !== all[i - 1]?.text),
  );
  const safe = ways.filter((each) => everyMix(each, keepsReadLease));
  const patient = safe.filter((each) =>
    everyMix(each, (a, b) => survivesPauseMs(mixed(a, b)) >= leastPauseMs),
  );
  const quiet = patient.find((each) =>
    everyMix(each, (a, b) => judge.spurious(mixed(a, b)).perDay <= tolerablePerDay),
  );
  const way = quiet ?? patient[0] ?? safe.at(-1) ?? ways[1] ?? [from, to];
  return way.slice(1).map((setting, i) => ({
    setting,
    spuriousPerHour: mixedPerDay((way[i] ?? from).elections, setting.elections, judge) / HOURS_A_DAY,
  }));
}

/** For a system whose leader changes all servers at once, by at most a factor per step. */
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

/** Does this hold for all consecutive settings, whichever of the two the leader has? */
function everyMix(
  way: readonly SystemSetting[],
  holds: (leader: ElectionRules, followers: ElectionRules) => boolean,
): boolean {
  return way.every(({ elections }, i) => {
    const before = way[i - 1]?.elections;
    return before === undefined || (holds(before, elections) && holds(elections, before));
  });
}

/** Steps between: none; one that is as patient as either and beats as often; then more and more even ones. */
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
  // With shorter ticks the same wait needs a smaller value. Keep the configured one, so that it changes only once.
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

function mixed({ heartbeatMs, stepsDown }: ElectionRules, followers: ElectionRules): ElectionRules {
  return { ...followers, heartbeatMs, stepsDown };
}

/** Spurious elections a day while servers with these rules and with those are in one cluster: the worse of both ways. */
function mixedPerDay(a: ElectionRules, b: ElectionRules, judge: SystemJudge): number {
  return Math.max(judge.spurious(mixed(a, b)).perDay, judge.spurious(mixed(b, a)).perDay);
}

/** May a leader of these rules answer reads alone, while servers of those may elect another? */
function keepsReadLease({ readLeaseMs = 0 }: ElectionRules, { follower }: ElectionRules): boolean {
  return readLeaseMs <= waitQuantile(follower, 0);
}
