import { sumSimple as sum } from 'simple-statistics';
import type { TraitKey } from '../../../shared/cluster/traits';
import { DEFAULT_GOAL } from '../../../shared/predict/adviceRequest';
import { CAUSES } from '../../../shared/predict/causes';
import type { ClusterDescription } from '../../../shared/predict/description';
import { unstatedTraits } from '../../../shared/predict/unstatedTraits';
import type { ElectionRules } from '../../../shared/systems/elections';
import { rulesWith } from '../electionRules';
import type { SpuriousModel } from './spuriousModel';

/** This file defines for which nodes a setting must keep a leader, and how many spurious elections it may have. */

/** A cause that no setting removes counts only beyond this multiple of its rate at the calmest setting. */
const NEAR_CALMEST = 2;

export interface Demands {
  readonly limitPerDay: number;
  /** The traits for both values of which the setting must hold. */
  readonly unstated: readonly TraitKey[];
  /** The rules of the calmest setting, if even that has elections which count against the limit. */
  readonly calmest?: ElectionRules | undefined;
}

export function usualDemands(cluster: ClusterDescription): Demands {
  return { limitPerDay: DEFAULT_GOAL.spuriousPerDay, unstated: unstatedTraits(cluster) };
}

/** A setting in an implementation that has some of the unstated traits. */
export interface Variant extends Pick<Demands, 'calmest'> {
  readonly traits: readonly TraitKey[];
  readonly rules: ElectionRules;
}

/** Returns a variant for each combination of the unstated traits. Each comes after those that have a part of its traits. */
export function variantsOf(rules: ElectionRules, cluster: ClusterDescription, demands: Demands): Variant[] {
  return demands.unstated
    .reduce<TraitKey[][]>((found, trait) => [...found, ...found.map((traits) => [...traits, trait])], [[]])
    .map((traits) => ({
      traits,
      rules: rulesWith(traits, rules, cluster),
      calmest: demands.calmest && rulesWith(traits, demands.calmest, cluster),
    }));
}

/** Returns the variants that suffice to show stability. Blocking writes only add elections, but TCP can prevent some. */
export function harshestVariants(
  rules: ElectionRules,
  cluster: ClusterDescription,
  demands: Demands,
): Variant[] {
  const mayBlock = demands.unstated.includes('blockingWrites');
  return variantsOf(rules, cluster, demands).filter(
    ({ traits }) => !mayBlock || traits.includes('blockingWrites'),
  );
}

/**
 * Returns a variant's spurious elections per day if they are too many, or else null. If even the calmest setting misses
 * the limit, only the elections count that a setting can prevent.
 *
 * @param margin the share that the variant may use of the room between the calmest setting and the limit
 */
export function excessPerDay(
  model: Pick<SpuriousModel, 'rate'>,
  { rules, calmest }: Variant,
  limitPerDay: number,
  margin = 1,
): number | null {
  const rate = model.rate(rules);
  if (rate.perDay <= margin * limitPerDay) return null;
  if (calmest === undefined) return rate.perDay;
  const least = model.rate(calmest);
  const isCalm =
    least.perDay < limitPerDay
      ? rate.perDay - least.perDay <= margin * (limitPerDay - least.perDay)
      : rate.perDay - sum(CAUSES.map((cause) => Math.min(rate[cause], NEAR_CALMEST * least[cause]))) <=
        margin * limitPerDay;
  return isCalm ? null : rate.perDay;
}
