import { MS_PER_DAY } from '../../shared/basics/quantity';
import type { SpuriousRate } from '../../shared/predict/advice';
import type { Observation } from '../../shared/predict/evidence';
import { poissonInterval } from '../../lab/statistics/poisson';

/** An assumption: adding the current timeout once more makes observed elections this many times rarer. */
export const RARER_PER_TIMEOUT = 10;

/** The elections per day that an observation leaves possible for the current setting. */
export interface ObservedRange {
  readonly least: number;
  /** The upper end of the 95% confidence interval. */
  readonly most: number;
}

export function observedRange({ perDay, forMs }: Observation, nodes: number): ObservedRange {
  if (forMs === undefined) return { least: perDay, most: perDay };
  const days = forMs / MS_PER_DAY;
  const elections = Math.round(perDay * days);
  // One rolling restart causes up to one election per node: so few are not scaled up to a whole day.
  const least = days < 1 && elections <= nodes ? 0 : perDay;
  return { least, most: poissonInterval(elections).high / days };
}

/**
 * The model's rate, overridden by an observation. It is bounded rather than rescaled: with a fitted scale, a worse disk
 * would explain more of the observed elections and could lead to a shorter timeout.
 *
 * @param patience the pause that this setting survives ÷ the pause that the observed setting survives
 */
export function withObservation(
  modeled: SpuriousRate,
  { least, most }: ObservedRange,
  patience: number,
): SpuriousRate {
  if (patience >= 1 && modeled.perDay > most) {
    const scale = most / modeled.perDay;
    const { network, stalls, disk } = modeled;
    return { perDay: most, network: scale * network, stalls: scale * stalls, disk: scale * disk };
  }
  const perDay = least * RARER_PER_TIMEOUT ** (1 - patience);
  return perDay > modeled.perDay ? { ...modeled, perDay, unexplained: perDay - modeled.perDay } : modeled;
}
