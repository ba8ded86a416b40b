import { LabError } from '../../shared/basics/errors';
import type { Alternative } from '../../shared/predict/advice';
import { goalsInForce, type AdviceRequest } from '../../shared/predict/adviceRequest';
import { ACCEPTED_RISKS, type AcceptedRisk } from '../../shared/predict/failureCase';
import type { JudgedSetting, SystemAdvice } from '../../shared/predict/systemAdvice';
import type { SystemId } from '../../shared/systems';
import type { SystemSetting } from '../../shared/systems/system';
import { cutToRunnable } from '../../shared/systems/timingLimits';
import { failoverRules } from './configuration/mixedSettings';
import { readConfiguration } from './configuration/readKeys';
import { bestSetting } from './bestSetting';
import { candidatesFor, DEFAULT_SHAPE } from './candidates';
import { changePlan } from './changePlan';
import { binding, otherGoals } from './goals';
import { guidanceOf } from './guidance';
import { leadersAdvice } from './leaders';
import { SystemJudge } from './systemJudge';
import { verdictOf } from './verdict';
import { checkInWords } from './verify';
import { givenUp, warningsOf, type Finding } from './warnings';
import { systemAssumptions } from './words';

export type SystemRequest = AdviceRequest & { readonly system: SystemId };

/** @throws LabError `bad-argument` if the configuration cannot be read */
export function systemAdvice(request: SystemRequest, finding = findingFor(request)): SystemAdvice {
  const { system, judge, present, advised, origin } = finding;
  const { name, place, rollout, notes, validation } = system;
  const simulated = (judged: JudgedSetting): Pick<SystemSetting, 'elections' | 'timing'> =>
    judged === present && finding.mixed
      ? { ...judged.setting, elections: failoverRules(finding.mixed, request.environment.nodes) }
      : judged.setting;
  const { elections, timing } = simulated(advised.point.feasible ? advised : present);
  const check = judge.check(simulated(advised));
  return {
    request,
    system: request.system,
    description: { name, place, rollout, notes, validation },
    ...verdictOf(finding),
    givenUp: givenUp(finding),
    warnings: warningsOf(finding),
    guidance: guidanceOf(finding),
    binds: binding(judge.goal, advised.point),
    present,
    origin,
    advised,
    check,
    change: advised.point.feasible ? changePlan(system, present.setting, advised.setting, judge) : [],
    // The built-in nodes give only the commit latency here, which the longest wait does not change.
    leaders: leadersAdvice(request, cutToRunnable(timing), (crash) => {
      const { p50DowntimeMs, p99DowntimeMs, splitVotes } = judge.crash(elections, crash);
      return { p50DowntimeMs, p99DowntimeMs: p99DowntimeMs.value, splitVotes: splitVotes.value ?? 0 };
    }),
    assumptions: [
      ...systemAssumptions(request, system, elections),
      checkInWords(check, advised.verified, request.seed),
    ],
  };
}

/** Recomputes the recommended setting once per variant of the goals, each with one goal changed. */
export function systemAlternatives(request: SystemRequest): readonly Alternative[] {
  return otherGoals(goalsInForce(request)).map(([instead, goal]) => {
    const { point } = findingFor({ ...request, goal }).advised;
    return { instead, point: point.feasible ? point : null };
  });
}

type FindingWithOrigin = Finding & Pick<SystemAdvice, 'origin'>;

/** Finds the setting to advise. It gives up the bad day, and then a lost site, only if that meets the goals. */
export function findingFor(request: SystemRequest): FindingWithOrigin {
  const strict = findingWith('nothing', request);
  if (strict.advised.point.feasible) return strict;
  const { system, present, judge } = strict;
  const inTheWay = [present.setting, ...candidatesFor(system, present.setting, DEFAULT_SHAPE)]
    .filter((setting) => judge.isUsuallyStable(setting))
    .flatMap((setting) => judge.instabilitiesOf(setting)[0]?.kind ?? []);
  for (const acceptedRisk of ACCEPTED_RISKS.filter((one) => inTheWay.some((kind) => kind === one))) {
    const finding = findingWith(acceptedRisk, request);
    if (finding.advised.point.feasible) return finding;
  }
  return strict;
}

function findingWith(acceptedRisk: AcceptedRisk, request: SystemRequest): FindingWithOrigin {
  const configuration = readConfiguration(request.system, request.present ?? '');
  if ('problem' in configuration) throw new LabError('bad-argument', configuration.problem);
  const { system, setting, isAssumed, origin, mixed, unused, isDefaultInDoubt, unsetVariables } =
    configuration;
  const judge = new SystemJudge(request, mixed?.weakest ?? setting, acceptedRisk);
  const present = mixed ? judge.judgeMixed(mixed) : judge.judge(setting);
  const best = bestSetting(system, setting, judge.byHeartbeats);
  // The shortest setting on every server is a change only if that mends a goal which the mix misses.
  const isKept = best === setting && (present.point.feasible || !judge.judge(best).point.feasible);
  return {
    system,
    origin,
    isAssumed,
    judge,
    present,
    mixed,
    unused,
    isDefaultInDoubt,
    unsetVariables,
    advised: isKept ? present : judge.judge(best),
  };
}
