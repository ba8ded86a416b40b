import type { AdviceRequest, MappedAdvice } from '../../shared/predict/advice';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import { computeAdvice } from './computeAdvice';
import { settingsMap } from './settingsMap';
import { systemAdvice } from './systemAdvice';
import type { VerifyBudget } from './verify';

/** A verdict for the request's system; without one, a range for an implementation that takes any. */
export function advise(request: AdviceRequest, budget: VerifyBudget): MappedAdvice | SystemAdvice {
  const { system } = request;
  if (system !== undefined) return systemAdvice({ ...request, system });
  const advice = computeAdvice(request, budget);
  return { ...advice, map: settingsMap(advice) };
}
