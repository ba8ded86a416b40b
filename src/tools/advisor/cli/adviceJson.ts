import type { Advice, AdviceBase, Alternative } from '../../../shared/predict/advice';
import { firstFixInWords } from '../../../shared/predict/firstFix';
import { improvementsAsJson } from '../../../shared/predict/improvement';
import type { JudgedSetting, SystemAdvice } from '../../../shared/predict/systemAdvice';

const HOURS_A_DAY = 24;

export function adviceAsJson(advice: Advice, systems: readonly SystemAdvice[]): string {
  const { current, forSplitLimit, firstFix, trade, warnings, why } = advice;
  const keys = keysOf(
    {
      ...advice,
      why: [...(firstFix === null ? [] : [`${firstFixInWords(firstFix)}.`]), ...warnings, trade, ...why],
    },
    systems,
  );
  const improvements = improvementsAsJson(advice.improvements, advice.recommended);
  return JSON.stringify(
    { ...keys, current, forSplitLimit, firstFix, ...advice.caveats, improvements },
    null,
    2,
  );
}

/** Formats a system's advice as JSON with the keys of `adviceAsJson`, using only values that the system accepts. */
export function systemAdviceAsJson(advice: SystemAdvice, alternatives: readonly Alternative[]): string {
  const { point: recommended, setting } = advice.advised;
  const verified = advice.check;
  const keys = keysOf({ ...advice, recommended, timing: setting.timing, verified, alternatives }, [advice]);
  return JSON.stringify({ verdict: advice.verdict, ...keys }, null, 2);
}

function keysOf(
  advice: AdviceBase & Pick<Advice, 'recommended' | 'timing' | 'alternatives' | 'verified'>,
  systems: readonly SystemAdvice[],
) {
  const { request, recommended, timing, binds, why, alternatives, verified, leaders, assumptions } = advice;
  const { goal, statedGoals, environment, evidence, seed } = request;
  return {
    goal,
    statedGoals,
    environment,
    evidence,
    seed,
    feasible: recommended.feasible,
    timing,
    predicted: recommended.outlook,
    binds,
    why,
    verified,
    alternatives,
    leaders,
    systems: Object.fromEntries(systems.map((one) => [one.system, systemKeys(one)])),
    assumptions,
  };
}

export function systemKeys({
  description,
  verdict,
  headline,
  why,
  guidance,
  warnings,
  advised,
  present,
  origin,
  change,
}: SystemAdvice) {
  const { place, notes, rollout, validation } = description;
  return {
    verdict,
    headline,
    why,
    warnings,
    guidance,
    place,
    text: advised.setting.text,
    notes,
    validation,
    ...settingKeys(advised),
    present: { ...settingKeys(present), origin },
    change: {
      rollout,
      steps: change.map(({ setting, spurious }) => ({
        text: setting.text,
        spuriousPerHour: spurious.perDay / HOURS_A_DAY,
      })),
    },
  };
}

function settingKeys({ setting, point }: JudgedSetting) {
  return {
    keys: setting.inShort,
    timing: setting.timing,
    predicted: point.outlook,
    feasible: point.feasible,
  };
}
