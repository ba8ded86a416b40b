import { FAILOVER_GOALS, HEADROOM } from '../../shared/predict/adviceRequest';
import {
  scaledWaits,
  SHORTEST_USUAL_TIMEOUT_MS,
  waitQuantile,
  type ElectionRules,
} from '../../shared/systems/elections';
import type { RaftSystem, SystemSetting } from '../../shared/systems/system';
import { excessPerDay } from '../../lab/predict/spurious/demands';
import {
  candidatesFor,
  DEFAULT_SHAPE,
  leaseOf,
  longerLeases,
  OTHER_SHAPES,
  scaledSetting,
  timeoutOf,
} from './candidates';
import type { SystemJudge } from './systemJudge';

/** Factor by which the model may misestimate the rate of spurious elections. */
const MODEL_ERROR = 2;

/**
 * Chooses the setting to recommend. Keeps the current setting unless it fails a goal, or its timeout is under a second
 * and unproven. Raises only the leader's lease if that suffices, as it costs no downtime after a crash. Otherwise
 * returns the shortest timeout that is stable with headroom and not below the current one, nor below the default if the
 * current one is under a second. It goes lower only as far as a stated downtime goal requires.
 * A new setting with an unclear goal is taken only if none is confirmed. If all fail, returns the longest timeout that
 * the downtime goal allows, or the current setting.
 */
export function bestSetting(system: RaftSystem, present: SystemSetting, judge: SystemJudge): SystemSetting {
  const candidates = candidatesFor(system, present, DEFAULT_SHAPE);
  const isShort = timeoutOf(present) < SHORTEST_USUAL_TIMEOUT_MS;
  const floorMs = Math.max(timeoutOf(present), isShort ? timeoutOf(system.installed) : 0);
  if (judge.judge(present).point.feasible) {
    if (!isUnproven(present, judge)) return present;
    const usual = candidates.find((setting) => timeoutOf(setting) >= floorMs);
    return usual !== undefined && isConfirmed(usual, judge) ? usual : present;
  }
  const { p99DowntimeMs, splitVotes, heartbeatsPerSecond } = judge.goal;
  const hasOtherGoals = [p99DowntimeMs, splitVotes, heartbeatsPerSecond].some(Number.isFinite);
  const needsHeadroom = !judge.isStable(present);
  const withLease = needsHeadroom && !isShort ? sufficientLease(system, present, judge) : undefined;
  if (withLease !== undefined) return withLease;
  let unconfirmed: SystemSetting | undefined;
  for (const shape of [DEFAULT_SHAPE, ...(hasOtherGoals ? OTHER_SHAPES : [])]) {
    const shaped = candidatesFor(system, present, shape);
    const stableMs = needsHeadroom
      ? Math.min(stableWithHeadroomMs(shaped, floorMs, judge), sufficientStepMs(shaped, floorMs, judge))
      : 0;
    const targetMs = Math.max(floorMs, stableMs);
    for (const setting of feasibleNear(shaped, targetMs, floorMs, judge)) {
      if (isConfirmed(setting, judge)) return setting;
      if (unconfirmed === undefined && isClearlyBetter(setting, present, judge)) unconfirmed = setting;
    }
  }
  if (unconfirmed !== undefined) return unconfirmed;
  if (!needsHeadroom) return present;
  const longer = candidates.filter((setting) => timeoutOf(setting) > timeoutOf(present));
  return longer.findLast((setting) => isFastEnough(setting, judge)) ?? present;
}

/**
 * Returns the shortest longer setting that has only the elections which no setting prevents. Undefined if the present
 * one has no others, or if some setting is stable.
 */
export function partialRemedy(
  system: RaftSystem,
  present: SystemSetting,
  judge: SystemJudge,
): SystemSetting | undefined {
  const longer = candidatesFor(system, present, DEFAULT_SHAPE).filter(
    (setting) => timeoutOf(setting) > timeoutOf(present),
  );
  const calmest = longer.at(-1);
  if (calmest === undefined || judge.isUsuallyStable(calmest)) return undefined;
  const model = { rate: (rules: ElectionRules) => judge.spurious(rules, Infinity) };
  const isCalm = ({ elections: rules }: SystemSetting, margin: number): boolean =>
    excessPerDay(
      model,
      { traits: [], rules, calmest: calmest.elections },
      judge.goal.spuriousPerDay,
      margin,
    ) === null;
  return isCalm(present, 1) ? undefined : longer.find((setting) => isCalm(setting, 1 / MODEL_ERROR));
}

/** Whether the confidence intervals show that a setting meets every goal, or no simulation could show more. */
function isConfirmed(setting: SystemSetting, judge: SystemJudge): boolean {
  const judged = judge.screen(setting);
  const { feasible, outlook } = judged.point;
  return (
    feasible &&
    judge.goalsWith('unclear', judged).every((name) => name === 'splitVotes' && outlook.splitVotes === 0)
  );
}

/** Whether a setting's interval lies below the current one's, for each of its unclear goals that the current one fails. */
function isClearlyBetter(setting: SystemSetting, present: SystemSetting, judge: SystemJudge): boolean {
  const [before, after] = [judge.judge(present).verified, judge.judge(setting).verified];
  return FAILOVER_GOALS.every(
    (name) =>
      after.verdicts[name] !== 'unclear' ||
      before.verdicts[name] !== 'fails' ||
      (after[name].high ?? Infinity) < (before[name].low ?? Infinity),
  );
}

/** Whether the timeout is under a second and no observed election rate confirms that it is stable. */
export function isUnproven(setting: SystemSetting, { observed, goal }: SystemJudge): boolean {
  return timeoutOf(setting) < SHORTEST_USUAL_TIMEOUT_MS && (observed?.most ?? Infinity) > goal.spuriousPerDay;
}

/**
 * Returns `HEADROOM` times the shortest safely stable timeout near or above `floorMs`, or Infinity if there is none.
 */
function stableWithHeadroomMs(
  candidates: readonly SystemSetting[],
  floorMs: number,
  judge: SystemJudge,
): number {
  const stable = candidates.find(
    (setting) => HEADROOM * timeoutOf(setting) >= floorMs / HEADROOM && isSafelyStable(setting, judge),
  );
  return stable === undefined ? Infinity : HEADROOM * timeoutOf(stable);
}

/** Returns the present setting with `HEADROOM` times the shortest safely stable lease, if that meets every goal. */
function sufficientLease(
  system: RaftSystem,
  present: SystemSetting,
  judge: SystemJudge,
): SystemSetting | undefined {
  const leases = longerLeases(system, present);
  const stable = leases.find((setting) => isSafelyStable(setting, judge));
  if (stable === undefined) return undefined;
  // The system's usual share of the timeout also covers the longest of its random heartbeat intervals.
  const leastMs = Math.max(HEADROOM * leaseOf(stable), leaseOf(scaledSetting(system, present, 1)));
  const chosen = leases.find((setting) => leaseOf(setting) >= leastMs);
  return chosen && isConfirmed(chosen, judge) ? chosen : undefined;
}

function isSafelyStable(setting: SystemSetting, judge: SystemJudge): boolean {
  return (
    judge.survivesPause(setting) &&
    MODEL_ERROR * judge.initialPerDay(setting.elections) <= judge.goal.spuriousPerDay &&
    judge.survivesFailureCases(setting)
  );
}

/**
 * Returns the shortest stable timeout from `floorMs` of a system with steps beyond `HEADROOM`, such as whole seconds, or
 * else Infinity. It needs headroom only for pauses: the model of the network is an upper estimate already.
 */
function sufficientStepMs(candidates: readonly SystemSetting[], floorMs: number, judge: SystemJudge): number {
  const usualMs = candidates.map(timeoutOf).filter((ms) => ms >= SHORTEST_USUAL_TIMEOUT_MS);
  const isCoarse = usualMs.some((ms, at) => (usualMs[at + 1] ?? ms) > HEADROOM * ms);
  const sufficient = (isCoarse ? candidates : []).find((setting) => {
    if (timeoutOf(setting) < floorMs || !judge.isStable(setting)) return false;
    const elections = scaledWaits(setting.elections, 1 / HEADROOM);
    const { perDay, network } = judge.spurious(elections, Infinity);
    return (
      judge.survivesPause({ ...setting, elections }) &&
      MODEL_ERROR * (perDay - network) <= judge.goal.spuriousPerDay
    );
  });
  return sufficient === undefined ? Infinity : timeoutOf(sufficient);
}

/** Yields the candidates that fail no goal, searching up from `targetMs` and then down. */
function* feasibleNear(
  candidates: readonly SystemSetting[],
  targetMs: number,
  floorMs: number,
  judge: SystemJudge,
): Generator<SystemSetting> {
  const isFeasible = (setting: SystemSetting): boolean =>
    !startsTooLate(setting, judge) &&
    judge.heartbeatsPerSecond(setting.elections) <= (judge.goal.heartbeatsPerSecond ?? Infinity) &&
    judge.mayAdvise(setting) &&
    judge.screen(setting).point.feasible;
  for (const setting of candidates) if (timeoutOf(setting) >= targetMs && isFeasible(setting)) yield setting;
  const atFloor = candidates.find((setting) => timeoutOf(setting) >= floorMs);
  const mustLower =
    judge.goal.p99DowntimeMs < Infinity && (atFloor === undefined || !isFastEnough(atFloor, judge));
  for (const setting of candidates.filter((each) => timeoutOf(each) < targetMs).reverse()) {
    if (timeoutOf(setting) < floorMs && !(mustLower && judge.isStable(setting))) break;
    if (isFeasible(setting)) yield setting;
  }
}

function isFastEnough(setting: SystemSetting, judge: SystemJudge): boolean {
  if (startsTooLate(setting, judge)) return false;
  // With a split-vote goal, screening may stop before the downtime is known, so run the full simulation.
  const judged = judge.goal.splitVotes === Infinity ? judge.screen(setting) : judge.judge(setting);
  return !judge.goalsWith('fails', judged).includes('p99DowntimeMs');
}

/** Whether, in over 1% of crashes, no follower even times out within the downtime goal. Needs no simulation. */
function startsTooLate(
  { elections: { follower, heartbeatMs } }: SystemSetting,
  { goal, request }: SystemJudge,
): boolean {
  const followers = request.environment.nodes - 1;
  return waitQuantile(follower, 1 - 0.01 ** (1 / followers)) - heartbeatMs > goal.p99DowntimeMs;
}
