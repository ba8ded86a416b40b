const { RAFT_LAB_SEEDS, RAFT_LAB_FIRST_SEED } = process.env;

/** Whether `RAFT_LAB_SEEDS` replaces the usual number of random cases. */
export const IS_COUNT_GIVEN = RAFT_LAB_SEEDS !== undefined;

/** The number of random cases that a test tries: `RAFT_LAB_SEEDS`, or the usual number. */
export function caseCount(usual: number): number {
  return Number(RAFT_LAB_SEEDS ?? usual);
}

/** The seed of a test's random cases: `RAFT_LAB_FIRST_SEED`, or the usual seed. */
export function firstSeed(usual = 1): number {
  return Number(RAFT_LAB_FIRST_SEED ?? usual);
}

/** Consecutive seeds, one per case. A test that uses them names the seed, or the case itself, in its failure. */
export function seeds(usualCount: number, usualFirst?: number): number[] {
  return Array.from({ length: caseCount(usualCount) }, (_, at) => firstSeed(usualFirst) + at);
}
