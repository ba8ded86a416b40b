import { LabError } from '../../shared/basics/errors';
import { percentTick } from '../../shared/basics/format';
import {
  DEFAULT_TIMEOUTS,
  GOAL_NAMES,
  goalsInForce,
  MAX_LOSS,
  meets,
  type AdvicePoint,
  type AdviceRequest,
  type Recommendation,
} from '../../shared/predict/advice';
import { FEWER_SPLITS, KEPT_P99, NEGLIGIBLE_SPLITS, SAME_P99 } from '../../shared/results/rangeRule';
import { FINE, RangeModel, type RangeEnvironment } from './rangeModel';
import { RangeSearch, type Choice } from './rangeSearch';
import { recommendationInWords } from './rangeWords';

export interface RangeQuestion extends Pick<AdviceRequest, 'goal' | 'statedGoals' | 'current'> {
  readonly environment: RangeEnvironment;
}

/** Maximum samples in the cached model, which bounds its memory to a few tens of MB. */
const MOST_SAMPLES = 600;

let remembered: { readonly key: string; readonly model: RangeModel } | null = null;

/** Caches the last environment's model, as most requests only try another range in the same environment. */
export function rangeModel(environment: RangeEnvironment): RangeModel {
  const key = JSON.stringify(environment);
  if (remembered?.key !== key || remembered.model.samples > MOST_SAMPLES)
    remembered = { key, model: new RangeModel(environment) };
  return remembered.model;
}

/**
 * Recommends an election timeout range for plain Raft. Used by the Live screen, `predict` and the advisor.
 *
 * @throws LabError `bad-argument` for a loss above `MAX_LOSS`
 */
export function recommendRange(question: RangeQuestion): Recommendation {
  const { environment, current: timeouts = DEFAULT_TIMEOUTS } = question;
  if (environment.loss > MAX_LOSS) {
    const reason = `timeouts do not compensate for more than ${percentTick(MAX_LOSS)} loss`;
    throw new LabError('bad-argument', noRange(reason));
  }
  const goal = goalsInForce(question);
  const model = rangeModel(environment);
  const search = new RangeSearch(model, goal, timeouts);
  const choice = search.best();
  const current = search.point(timeouts, FINE);
  if (choice === null) {
    const trade = noRange('at every width, more than 1% of simulated crashes elect no leader');
    const recommended = { ...current, feasible: false };
    return {
      current,
      recommended,
      forSplitLimit: null,
      trade,
      warnings: ['No setting meets all goals here.'],
      why: [],
    };
  }
  const isAllowed =
    current.minMs >= model.shortestMinMs &&
    GOAL_NAMES.every(
      (name) => meets(goal, name, current.outlook) || !meets(goal, name, choice.point.outlook),
    );
  const recommended = isAllowed && isAsGood(current, choice) ? current : choice.point;
  const found = { current, recommended, forSplitLimit: choice.forSplitLimit };
  return {
    ...found,
    ...recommendationInWords({ ...choice, ...found, goal, shortestMinMs: model.shortestMinMs }),
  };
}

function isAsGood({ outlook }: AdvicePoint, { point, preferred, lowestP99Ms }: Choice): boolean {
  const isWidened = point.maxMs > preferred.maxMs;
  const chosenMs = point.outlook.p99DowntimeMs ?? Infinity;
  const referenceMs = isWidened ? chosenMs : Math.max(lowestP99Ms, chosenMs / SAME_P99);
  const splitsLess =
    outlook.splitVotes >= NEGLIGIBLE_SPLITS && point.outlook.splitVotes <= FEWER_SPLITS * outlook.splitVotes;
  return !splitsLess && (outlook.p99DowntimeMs ?? Infinity) <= KEPT_P99 * referenceMs;
}

function noRange(reason: string): string {
  return `No range is recommended: ${reason}. Fix the network first.`;
}
