/** This file holds the rule by which an answer may name a cause: the harm must mostly vanish without it. */

export const CAUSES = ['network', 'disk', 'stalls'] as const;
export type CauseName = (typeof CAUSES)[number];

/** The share of the harm that may be left without its main causes. */
const MOST_LEFT = 0.5;

/**
 * Returns the fewest inputs without which a harm mostly vanishes. Empty if there is no harm, or if it stays without all
 * of them, because the settings themselves cause it.
 *
 * @param harmWithout returns the harm, such as elections per day, once the given inputs are removed
 * @param candidates the inputs to try, in order of preference
 */
export function mainCauses(
  harmWithout: (removed: readonly CauseName[]) => number,
  candidates: readonly CauseName[] = CAUSES,
): readonly CauseName[] {
  const harm = harmWithout([]);
  const sets = [
    ...candidates.map((one) => [one]),
    ...candidates.flatMap((one, at) => candidates.slice(at + 1).map((other) => [one, other])),
    ...(candidates.length > 2 ? [candidates] : []),
  ];
  return sets.find((removed) => harmWithout(removed) < MOST_LEFT * harm) ?? [];
}
