import { cached } from '../../shared/basics/cache';
import { unreachable } from '../../shared/basics/errors';
import { NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { withLinkDelays } from '../../shared/delays/places';
import { scaledDelay } from '../../shared/delays/scaledDelay';
import { DEFAULT_GOAL } from '../../shared/predict/adviceRequest';
import { CAUSES, mainCauses, type CauseName } from '../../shared/predict/causes';
import type { ClusterDescription } from '../../shared/predict/description';
import type { ElectionRules } from '../../shared/systems/elections';
import { stabilityRules } from './electionRules';
import { modelOf } from './clusterModel';

/** This file finds causes by predicting a cluster again without one of its inputs. */

/**
 * Scales by which the inputs are ranked. A timeout that a round trip and a write exceed only together is cured by
 * removing either, and the one that matters is the one of which a little less already helps.
 */
const RANKING_SCALES = [0.9, 0.5];

function withLess(cluster: ClusterDescription, input: CauseName, scale: number): ClusterDescription {
  const less = (delay: Distribution): Distribution => (scale === 0 ? NO_DELAY : scaledDelay(delay, scale));
  const { loss, persist, stalls } = cluster;
  switch (input) {
    case 'network':
      return { ...withLinkDelays(cluster, less), loss: scale * loss };
    case 'disk':
      return { ...cluster, persist: less(persist) };
    case 'stalls':
      return { ...cluster, stalls: { perDay: scale * stalls.perDay, duration: less(stalls.duration) } };
    default:
      return unreachable(input);
  }
}

/** Returns the inputs that cause a harm, the most important first. See `mainCauses`. */
export function causesOf(
  cluster: ClusterDescription,
  harmOf: (varied: ClusterDescription) => number,
  candidates: readonly CauseName[] = CAUSES,
): readonly CauseName[] {
  const harms = new Map<string, number>();
  const harmWithout = (removed: readonly CauseName[]): number =>
    cached(harms, removed.join(), () =>
      harmOf(removed.reduce((left, one) => withLess(left, one, 0), cluster)),
    );
  const sufficient = candidates.filter((input) => mainCauses(harmWithout, [input]).length > 0);
  const harmLeft = (input: CauseName): number =>
    sufficient.length > 1
      ? RANKING_SCALES.reduce((sum, scale) => sum + harmOf(withLess(cluster, input, scale)), 0)
      : harmWithout([input]);
  const ranked = (sufficient.length > 0 ? sufficient : candidates)
    .map((input) => ({ input, left: harmLeft(input) }))
    .sort((a, b) => a.left - b.left);
  return mainCauses(
    harmWithout,
    ranked.map(({ input }) => input),
  );
}

/**
 * Returns the causes of a cluster's spurious elections. Empty if the settings have too many without any of them.
 *
 * @param rules default to those of the built-in nodes
 */
export function causesOfElections(
  cluster: ClusterDescription,
  rules: ElectionRules = stabilityRules(cluster),
): readonly CauseName[] {
  const perDay = (varied: ClusterDescription): number => modelOf(varied).spurious().rate(rules).perDay;
  const ideal = CAUSES.reduce((left, cause) => withLess(left, cause, 0), cluster);
  return perDay(ideal) > DEFAULT_GOAL.spuriousPerDay ? [] : causesOf(cluster, perDay);
}
