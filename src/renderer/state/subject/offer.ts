import type { ClusterSettings } from '../../../shared/cluster/settings';
import { MOST_DESIGNS, type RangeComparison } from '../../../shared/contract/calls';
import { sameDesign } from '../../../shared/pools/design';
import { canContinue } from '../../../shared/pools/pool';
import { comparedTrials } from '../../../shared/results/timeLimits';
import { modeOf, type MeasurementOptions } from '../measurement/options';
import { poolOf, tiedWith, type Evidence, type Judgement } from './verdict';

/** The action of the `U` key, which concerns the cluster without faults. */
export type Offer =
  /** `rivals` is empty while the recommendation is pending. */
  | { readonly kind: 'compare'; readonly rivals: readonly ClusterSettings[] }
  /** Compares designs again after a tie. */
  | { readonly kind: 'more'; readonly rivals: readonly ClusterSettings[] }
  /** `id` names the design's trials, and is null for a design that is only predicted. */
  | { readonly kind: 'use'; readonly settings: ClusterSettings; readonly id: string | null }
  | { readonly kind: 'measure' }
  /** Measures one range until its result is conclusive. Null `settings` keep the tuning panel's. */
  | { readonly kind: 'settle'; readonly settings: ClusterSettings | null };

/** Returns the designs to compare with the current one: the recommended range and the offered changes. */
export function rivalsOf({ current, recommendation, offered }: Evidence): ClusterSettings[] {
  if (recommendation === null) return [];
  return [recommendation.settings, ...offered].filter((design) => !sameDesign(design, current));
}

export function offerOf(evidence: Evidence, { step, verdict, advised }: Judgement): Offer {
  const other = (design: ClusterSettings | null | undefined) =>
    design && !sameDesign(design, evidence.current) ? design : null;
  if (step === 'compare') return { kind: 'compare', rivals: rivalsOf(evidence) };
  if (step === 'decideTarget') return { kind: 'settle', settings: other(evidence.recommendation?.settings) };
  if (step === 'measure') return { kind: 'measure' };
  const better = other(advised);
  if (step === 'use' && better !== null)
    return { kind: 'use', settings: better, id: verdict?.winner?.id ?? null };
  const tied = tiedWith(evidence, verdict);
  const rivals = [
    ...tied.filter((design) => design === better),
    ...tied.filter((design) => design !== better),
  ];
  return rivals.length === 0
    ? { kind: 'settle', settings: null }
    : { kind: 'more', rivals: rivals.slice(0, MOST_DESIGNS - 1) };
}

/**
 * Builds the request to compare the current design with its rivals, in which earlier trials count.
 *
 * @param options from `asMeasured`
 */
export function comparisonOf(
  { current, pools, isOwn, goals }: Evidence,
  rivals: readonly ClusterSettings[],
  options: MeasurementOptions,
): RangeComparison {
  const sides = [current, ...rivals].map((settings) => {
    const pool = poolOf(settings, pools.filter(isOwn).filter(canContinue));
    return {
      settings,
      earlier: pool?.independent.map(({ of }) => of) ?? [],
      trials: pool?.summary.trials ?? 0,
    };
  });
  const fewest = Math.min(...sides.map(({ trials }) => trials));
  const enough = comparedTrials(options.fast);
  // If all designs have their trials and still tie, only more trials of each can help.
  const ranges = sides.map(({ trials, ...side }) => ({
    ...side,
    isMeasured: trials >= enough && fewest < enough,
  }));
  return { ranges, crash: options.crash, ...modeOf(options), goals };
}
