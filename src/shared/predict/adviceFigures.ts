import {
  duration,
  percent,
  perDay,
  predictedPerDay,
  rangeInWords,
  threeDigits,
  UNKNOWN,
} from '../basics/format';
import { SYSTEMS } from '../systems';
import { diskCanDepose } from '../systems/elections';
import { timedFailureOf } from '../systems/system';
import {
  GOAL_NAMES,
  meets,
  valueOf,
  type AdvicePoint,
  type GoalDowntime,
  type GoalName,
  type SpuriousRate,
  type GoalVerdict,
} from './advice';
import { goalsInForce, type AdviceGoal, type AdviceRequest } from './adviceRequest';
import { DEFAULT_TIMEOUTS, type Timeouts } from './timeouts';
import { usesWriteRate } from '../cluster/settings';
import { stating } from '../cluster/traits';
import { unstatedTraits } from './unstatedTraits';
import { describeAdvised } from './adviceEnvironment';
import type { ClusterDescription } from './description';
import {
  ENVIRONMENT_INPUTS,
  FAILOVER_INPUTS,
  sourceOf,
  STABILITY_INPUTS,
  type Observation,
} from './evidence';
import { areAssumed, basisOf } from './inputSources';
import { predictedPercent, splitVotesInWords } from './predictedRate';
import { verdictOn, type JudgedSetting, type SystemAdvice } from './systemAdvice';

export interface AdviceFigure {
  readonly name: GoalName | 'pause';
  readonly label: string;
  readonly value: string;
  /** The formatted limit and whether it is met. Null if no goal applies to this metric. */
  readonly goal: { readonly limit: string; readonly verdict: GoalVerdict } | null;
  /** Text stating which of the metric's inputs were measured, entered or assumed. */
  readonly basis: string;
}

const LABELS: Readonly<Record<GoalName, string>> = {
  p99DowntimeMs: 'Downtime p99',
  spuriousPerDay: 'Spurious elections',
  splitVotes: 'Split votes',
  heartbeatsPerSecond: 'Heartbeats',
};
/** The condition on every statement that a leader survives a pause. */
export const NO_LOST_HEARTBEAT = 'if no heartbeat is lost';

export function settingInWords(point: Timeouts): string {
  return `${rangeInWords(point)}, heartbeat ${point.heartbeatMs} ms`;
}

/** Formats the rate of writes, such as "10 writes per second (assumed)". */
export function writeRateInWords({ writesPerSecond: rate, assumed }: ClusterDescription): string {
  return `${writesInWords(rate)}${assumed.writesPerSecond ? ' (assumed)' : ''}`;
}

/** Formats the leader whose downtime decides a goal, as an adverbial. */
export function leaderInWords({ writesPerSecond }: GoalDowntime): string {
  return writesPerSecond === 0 ? 'with an idle leader' : `at ${writesInWords(writesPerSecond)}`;
}

export function onlyFragileInWords(setting: string, splitVotes: string): string {
  return `Only a fragile range meets your downtime goal: on a bad day, ${setting} splits ${splitVotes} of elections.`;
}

function writesInWords(perSecond: number): string {
  return `${threeDigits(perSecond)} ${perSecond === 1 ? 'write' : 'writes'} per second`;
}

/** Whether a heartbeat interval is the current one of a generic implementation, and nobody entered it. */
export function isAssumedHeartbeat(
  { system, current = DEFAULT_TIMEOUTS, evidence }: AdviceRequest,
  heartbeatMs: number,
): boolean {
  return (
    system === undefined &&
    heartbeatMs === current.heartbeatMs &&
    sourceOf(evidence, 'heartbeat') === 'assumed'
  );
}

/** Formats a goal, such as "p99 downtime up to 500 ms". */
export function goalInWords(name: GoalName, goal: AdviceGoal): string {
  switch (name) {
    case 'p99DowntimeMs':
      return `p99 downtime up to ${threeDigits(goal.p99DowntimeMs)} ms`;
    case 'spuriousPerDay':
      return `up to ${threeDigits(goal.spuriousPerDay)} spurious ${goal.spuriousPerDay === 1 ? 'election' : 'elections'} per day`;
    case 'splitVotes':
      return `up to ${threeDigits(100 * goal.splitVotes)}% split votes`;
    case 'heartbeatsPerSecond':
      return `up to ${threeDigits(goal.heartbeatsPerSecond ?? Infinity)} heartbeats per second in total`;
  }
}

export function inUnit(name: GoalName, value: number | null): string {
  if (value === null) return UNKNOWN;
  switch (name) {
    case 'p99DowntimeMs':
      return duration(value);
    case 'spuriousPerDay':
      return predictedPerDay(value);
    case 'splitVotes':
      return predictedPercent(value);
    case 'heartbeatsPerSecond':
      return `${threeDigits(value)} /s`;
  }
}

export function adviceFigures(
  request: AdviceRequest,
  { outlook, heartbeatMs }: AdvicePoint,
): readonly AdviceFigure[] {
  const settings = isAssumedHeartbeat(request, heartbeatMs)
    ? 'from the assumed heartbeat'
    : 'from the settings';
  const goal = goalsInForce(request);
  const cluster = describeAdvised(request);
  const failover = basisOf(request, FAILOVER_INPUTS);
  const bases: Record<GoalName, string> = {
    p99DowntimeMs:
      outlook.forGoal === undefined
        ? failover
        : `${leaderInWords(outlook.forGoal)} · ${basisOf(request, [...FAILOVER_INPUTS, 'writeRate'])}`,
    spuriousPerDay: basisOf(
      request,
      usesWriteRate({ ...cluster, ...stating(unstatedTraits(cluster), false) })
        ? ENVIRONMENT_INPUTS
        : STABILITY_INPUTS,
    ),
    splitVotes: failover,
    heartbeatsPerSecond: `${settings}, summed over all followers`,
  };
  const figures = GOAL_NAMES.flatMap((name): AdviceFigure[] => {
    const most = goal[name];
    if (most === null) return [];
    const limit =
      name === 'spuriousPerDay'
        ? `${threeDigits(most)} per day`
        : name === 'splitVotes'
          ? percent(most)
          : inUnit(name, most);
    return [
      {
        name,
        label: LABELS[name],
        value: name === 'splitVotes' ? splitVotesInWords(outlook) : inUnit(name, valueOf(outlook, name)),
        goal: most === Infinity ? null : { limit, verdict: meets(goal, name, outlook) ? 'holds' : 'fails' },
        basis: bases[name],
      },
    ];
  });
  const value = `up to ${duration(outlook.survivesPauseMs)}`;
  return [
    {
      name: 'pause',
      label: 'Leader pause survived',
      value,
      goal: null,
      basis: `${settings}, ${NO_LOST_HEARTBEAT}`,
    },
    ...figures,
  ];
}

/** Like `adviceFigures`, for a specific system, whose stability also depends on the disk and on observed elections. */
export function systemFigures(
  { request, system, present }: Pick<SystemAdvice, 'request' | 'system' | 'present'>,
  { setting, point, verified }: JudgedSetting,
): readonly AdviceFigure[] {
  const { outlook } = point;
  const observed = request.evidence?.observed;
  const inputs = basisOf(request, diskCanDepose(setting.elections) ? ENVIRONMENT_INPUTS : STABILITY_INPUTS);
  const judged = ({ name, goal }: AdviceFigure): AdviceFigure['goal'] =>
    goal && name !== 'pause'
      ? { ...goal, verdict: verdictOn(goalsInForce(request), name, outlook, verified) }
      : null;
  return adviceFigures(request, point).map((unjudged) => {
    const figure = { ...unjudged, goal: judged(unjudged) };
    if (figure.name === 'splitVotes' && outlook.splitVotes === 0) {
      return { ...figure, value: `< ${percent(verified.splitVotes.high)}` };
    }
    if (figure.name === 'p99DowntimeMs' && SYSTEMS[system].noticesCrash) {
      return { ...figure, basis: `after a ${timedFailureOf(SYSTEMS[system])} · ${figure.basis}` };
    }
    if (figure.name !== 'spuriousPerDay') return figure;
    if (setting.text === present.setting.text && outlook.spurious.perDay === observed?.perDay) {
      return { ...figure, value: perDay(observed.perDay), basis: `observed${periodOf(observed)}` };
    }
    if (observed && outlook.spurious.isBound) {
      return { ...figure, value: upTo(outlook.spurious), basis: boundOf(observed) };
    }
    const isExtrapolated = (outlook.spurious.unexplained ?? 0) > 0;
    const assumed = areAssumed(request, 'stalls') ? 'stall length' : 'fall with the timeout';
    return { ...figure, basis: isExtrapolated ? `observed elections; assumed ${assumed}` : inputs };
  });
}

/** Formats a system's rate of spurious elections with its source: the user's observation, or the model. */
export function spuriousWithSource(rate: SpuriousRate, observed?: Observation): string {
  if (observed?.perDay === rate.perDay) return `${perDay(rate.perDay)} observed${periodOf(observed)}`;
  if (observed && rate.isBound) return `${upTo(rate)}, ${boundOf(observed)}`;
  const source =
    (rate.unexplained ?? 0) > 0 ? ', extrapolated from the observed rate' : ' according to the model';
  return predictedPerDay(rate.perDay) + source;
}

function upTo(rate: SpuriousRate): string {
  return rate.perDay === 0 ? perDay(0) : `up to ${perDay(rate.perDay)}`;
}

function boundOf(observed: Observation): string {
  if (observed.forMs === undefined) return 'the observed rate';
  const seen = observed.perDay === 0 ? 'no election' : `the ${perDay(observed.perDay)}`;
  return `the 95% upper bound of ${seen} observed${periodOf(observed)}`;
}

/** Formats an observation's period as " over 10 min", or returns '' if the period is unknown. */
export function periodOf({ forMs }: Observation): string {
  return forMs === undefined ? '' : ` over ${duration(forMs, 'coarse')}`;
}
