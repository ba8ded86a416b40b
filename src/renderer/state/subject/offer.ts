import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { RangeComparison } from '../../../shared/contract/calls';
import { canContinue } from '../../../shared/pools/pool';
import { sameTimeouts } from '../../../shared/pools/setup';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/advice';
import { comparedTrials } from '../../../shared/results/timeLimits';
import { modeOf, type MeasurementOptions } from '../measurement/options';
import { poolAt, type Evidence, type Judgement } from './verdict';

/** The action of the `U` key, which concerns the cluster without faults. */
export type Offer =
  /** `rival` is null while the recommendation is pending. */
  | { readonly kind: 'compare'; readonly rival: ClusterSettings | null }
  /** Compares two ranges again after a tie. */
  | { readonly kind: 'more'; readonly rival: ClusterSettings }
  /** `id` names the range's trials, and is null for a range that is only predicted. */
  | { readonly kind: 'use'; readonly settings: ClusterSettings; readonly id: string | null }
  | { readonly kind: 'measure' }
  /** Measures one range until its result is conclusive. Null `settings` keep the tuning panel's. */
  | { readonly kind: 'settle'; readonly settings: ClusterSettings | null };

export function offerOf({ current, recommendation }: Evidence, { step, verdict, advised }: Judgement): Offer {
  const other = (...all: readonly (ClusterSettings | null | undefined)[]) =>
    all.find((settings) => settings && !sameTimeouts(settings, current)) ?? null;
  const tied = verdict?.best.map(({ timeouts }) => withTimeouts(current, timeouts)) ?? [];
  const rival = other(advised, ...tied);
  if (step === 'compare') return { kind: 'compare', rival: other(recommendation?.settings) };
  if (step === 'decideTarget') return { kind: 'settle', settings: other(recommendation?.settings) };
  if (step === 'measure') return { kind: 'measure' };
  if (step === 'use' && rival !== null && verdict === null)
    return { kind: 'use', settings: withTimeouts(current, timeoutsOf(rival)), id: null };
  if (rival === null || verdict === null) return { kind: 'settle', settings: null };
  return step === 'use' ? { kind: 'use', settings: rival, id: verdict.chosen.id } : { kind: 'more', rival };
}

/**
 * Builds the request to compare the current range with a rival, in which earlier trials count.
 *
 * @param options from `asMeasured`
 */
export function comparisonOf(
  { current, pools, isOwn, target }: Evidence,
  rival: ClusterSettings,
  options: MeasurementOptions,
): RangeComparison {
  const sides = [current, rival].map((settings) => {
    const pool = poolAt(settings, pools.filter(isOwn).filter(canContinue));
    return {
      timeouts: timeoutsOf(settings),
      earlier: pool?.independent.map(({ of }) => of) ?? [],
      trials: pool?.summary.trials ?? 0,
    };
  });
  const fewest = Math.min(...sides.map(({ trials }) => trials));
  const enough = comparedTrials(options.fast);
  // If both ranges have their trials and still tie, only more trials of both can help.
  const ranges = sides.map(({ trials, ...side }) => ({
    ...side,
    isMeasured: trials >= enough && fewest < enough,
  }));
  return { ranges, crash: options.crash, ...modeOf(options), target };
}
