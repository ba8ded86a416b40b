import {
  GOAL_NAMES,
  meets,
  type AdvicePoint,
  type AdviceRequest,
  type GoalName,
  type GoalVerdict,
  type Verification,
} from '../../shared/predict/advice';
import { MAX_SEED } from '../../shared/experiment/experiment';
import { choose } from './chooseSetting';
import { SettingJudge } from './settingJudge';
import { verify, type VerifyBudget } from './verify';

/** How many settings are checked before giving up. */
const MOST_CHECKS = 4;
/** How many times as many crashes are simulated after the first check that fails. */
const THOROUGH = 4;

export interface Recommendation {
  /** Feasible where all goals are met, as calculated and as checked; else the nearest there is. */
  readonly recommended: AdvicePoint;
  readonly verified: Verification;
  /** With what the checks have taught. */
  readonly judge: SettingJudge;
}

/**
 * Chooses a setting and checks it. If the check disagrees about the goals, there were too few crashes to choose by.
 * Then all widths are simulated again with more crashes, those of the check are added, and the choice is repeated.
 *
 * @param elections simulated for each width of the range
 */
export function recommend(request: AdviceRequest, elections: number, budget: VerifyBudget): Recommendation {
  let judge = SettingJudge.of(request, elections);
  for (let checks = 1; ; checks += 1) {
    const recommended = choose(judge.map(), judge);
    const seed = (request.seed + checks) % (MAX_SEED + 1);
    const { verified, crashes } = verify(request, recommended, budget, seed);
    const feasible = isMet(request, recommended, verified);
    if (feasible === recommended.feasible) return { recommended, verified, judge };
    if (checks === 1) judge = SettingJudge.of({ ...request, seed }, THOROUGH * elections);
    judge = judge.with(crashes);
    if (checks === MOST_CHECKS) {
      const { minMs, maxMs, heartbeatMs } = recommended;
      const known = judge.point(minMs, maxMs - minMs, heartbeatMs);
      return { recommended: { ...known, feasible }, verified, judge };
    }
  }
}

/** Are all goals met? Where the check is sure, its verdict counts. */
function isMet({ goal }: AdviceRequest, { outlook }: AdvicePoint, { verdicts }: Verification): boolean {
  const checked: Partial<Record<GoalName, GoalVerdict>> = verdicts;
  return GOAL_NAMES.every((name) => {
    const verdict = checked[name] ?? 'unclear';
    return verdict === 'unclear' ? meets(goal, name, outlook) : verdict === 'holds';
  });
}
