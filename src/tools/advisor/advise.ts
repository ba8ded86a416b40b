import { cached, LruCache } from '../../shared/basics/cache';
import { LabError } from '../../shared/basics/errors';
import { canonical } from '../../shared/basics/same';
import type { Advice } from '../../shared/predict/advice';
import type { AdviceRequest } from '../../shared/predict/adviceRequest';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import type { TradeOff } from '../../shared/predict/tradeOff';
import { computeAdvice } from './computeAdvice';
import { findingFor, systemAdvice, type SystemRequest } from './systemAdvice';
import { systemTradeOff } from './tradeOff';

/** The last finding, because its trade-off is requested right after its advice and builds on the same search. */
const findings = new LruCache<ReturnType<typeof findingFor>>(1);

const findingOf = (request: SystemRequest) => cached(findings, canonical(request), () => findingFor(request));

/** Returns a verdict for the request's system or, if it names none, a timeout range for a custom implementation. */
export function advise(request: AdviceRequest): Advice | SystemAdvice {
  const { system } = request;
  if (system === undefined) return computeAdvice(request);
  return systemAdvice({ ...request, system }, findingOf({ ...request, system }));
}

/** Returns the figures of other timeouts around a system's advice, which take several times as long as the advice. */
export function adviseTradeOff(request: AdviceRequest): TradeOff {
  const { system } = request;
  if (system === undefined) throw new LabError('bad-argument', 'This trade-off needs a system.');
  return systemTradeOff(findingOf({ ...request, system }));
}
