import type { Advice, AdviceRequest } from '../../shared/predict/advice';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import { computeAdvice } from './computeAdvice';
import { systemAdvice } from './systemAdvice';
import type { VerifyBudget } from './verify';

/** A verdict for the request's system; without one, a range for an implementation that takes any. */
export function advise(request: AdviceRequest, budget: VerifyBudget): Advice | SystemAdvice {
  const { system } = request;
  return system === undefined ? computeAdvice(request, budget) : systemAdvice({ ...request, system });
}
