import { MS_PER_DAY } from '../../shared/basics/quantity';
import type { SpuriousRate } from '../../shared/predict/advice';
import type { Observation } from '../../shared/predict/evidence';
import { poissonInterval } from '../../lab/statistics/poisson';

/** Assumed factor by which observed elections become rarer for each extra multiple of the current timeout. */
export const RARER_PER_TIMEOUT = 10;

/** Range of elections per day that is consistent with the user's observation of the current setting. */
export interface ObservedRange {
  readonly least: number;
  /** Upper bound of the 95% confidence interval, in elections per day. */
  readonly most: number;
}

export function observedRange({ perDay, forMs }: Observation, nodes: number): ObservedRange {
  if (forMs === undefined) return { least: perDay, most: perDay };
  const days = forMs / MS_PER_DAY;
  const elections = Math.round(perDay * days);
  // One rolling restart causes up to one election per node, so do not extrapolate so few to a daily rate.
  const least = days < 1 && elections <= nodes ? 0 : perDay;
  return { least, most: poissonInterval(elections).high / days };
}

/**
 * Bounds the modeled rate of spurious elections by an observed rate. The model is not rescaled to fit, because a worse
 * disk would then explain more of the observed elections and could lead to a shorter timeout.
 *
 * @param patience the leader pause that this setting survives, divided by that of the observed setting
 */
export function withObservation(
  modeled: SpuriousRate,
  { least, most }: ObservedRange,
  patience: number,
): SpuriousRate {
  if (patience >= 1 && modeled.perDay > most) {
    const scale = most / modeled.perDay;
    const { network, stalls, disk } = modeled;
    return {
      perDay: most,
      network: scale * network,
      stalls: scale * stalls,
      disk: scale * disk,
      isBound: true,
    };
  }
  const perDay = least * RARER_PER_TIMEOUT ** (1 - patience);
  return perDay > modeled.perDay ? { ...modeled, perDay, unexplained: perDay - modeled.perDay } : modeled;
}
