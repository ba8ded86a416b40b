import { cached, LruCache } from '../../shared/basics/cache';
import type { Advice, AdviceRequest } from '../../shared/predict/advice';
import type { SystemAdvice } from '../../shared/predict/systemAdvice';
import type { TradeOff } from '../../shared/predict/tradeOff';
import { computeAdvice } from './computeAdvice';
import { findingFor, systemAdvice } from './systemAdvice';
import { rangeTradeOff, systemTradeOff } from './tradeOff';

interface Answer {
  readonly advice: Advice | SystemAdvice;
  readonly tradeOff: () => TradeOff;
}

/** The last answer, because its trade-off is requested right after it and builds on the same search. */
const answers = new LruCache<Answer>(1);

/** Returns a verdict for the request's system or, if it names none, a timeout range for a custom implementation. */
export function advise(request: AdviceRequest): Advice | SystemAdvice {
  return answerTo(request).advice;
}

/** Returns the figures of other timeouts around the advice, which take several times as long as the advice itself. */
export function adviseTradeOff(request: AdviceRequest): TradeOff {
  return answerTo(request).tradeOff();
}

function answerTo(request: AdviceRequest): Answer {
  return cached(answers, JSON.stringify(request), () => computeAnswer(request));
}

function computeAnswer(request: AdviceRequest): Answer {
  const { system } = request;
  if (system === undefined) {
    const advice = computeAdvice(request);
    return { advice, tradeOff: () => rangeTradeOff(advice) };
  }
  const finding = findingFor({ ...request, system });
  return { advice: systemAdvice({ ...request, system }, finding), tradeOff: () => systemTradeOff(finding) };
}
