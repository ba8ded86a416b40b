import type { TraitKey } from '../cluster/traits';
import type { GoalDowntime } from './advice';
import type { MinAndHeartbeat } from './timeouts';
import { failureCasesInWords, type FailureCase } from './failureCase';

/** A timeout range's tolerance of pauses and slow writes. It is calculated, because leader crashes cannot show it. */
export interface Stability {
  /** The longest pause of the leader that causes no election. */
  readonly survivesPauseMs: number;
  /**
   * Why the lab would not recommend the range: it is predicted to depose healthy leaders or to time out before votes
   * return, or it is shorter than the advisor accepts for another system without evidence from production.
   */
  readonly risk: 'unstable' | 'unproven' | null;
  /** The first failure case in which the range is unstable. Undefined if it is stable, or unstable on a usual day. */
  readonly hardship?: FailureCase | undefined;
  /** Set if the range is unstable only with traits that the user has not stated. */
  readonly traits?: readonly TraitKey[] | undefined;
  /** The nearest minimum and heartbeat that are stable. Set only for an unstable range of the built-in nodes. */
  readonly remedy?: MinAndHeartbeat | undefined;
  /** See `FRAGILE_SPLITS`. Never true for another system, whose width is not a setting. */
  readonly isFragile: boolean;
}

/** The calculated properties of a range that decide and explain a verdict on measured ranges. */
export interface Risks extends Omit<Stability, 'survivesPauseMs'> {
  /** The predicted p99 downtime, which a few hundred trials give only roughly. Null or undefined if there is none. */
  readonly predictedP99Ms?: number | null | undefined;
  /** Undefined without a downtime goal, or without a prediction. */
  readonly forGoal?: GoalDowntime | undefined;
}

/** Returns ranges as they would be judged if the user ruled out the unstated traits. */
export function withTraitsRuledOut<Range extends Risks>(ranges: readonly Range[]): Range[] {
  return ranges.map((range) => (range.traits === undefined ? range : { ...range, risk: null }));
}

/** Formats the fault of unstable ranges as a predicate: "is predicted not to keep a stable leader without london". */
export function instabilityInWords(ranges: readonly Pick<Stability, 'hardship'>[]): string {
  const failureCases = ranges.flatMap(({ hardship }) => hardship ?? []);
  return `is predicted not to keep a stable leader ${failureCasesInWords(failureCases)}`.trimEnd();
}

/** Formats why a range is not recommended, whatever its figures, as a predicate. */
export function whyUnfit(fault: NonNullable<Risks['risk']> | 'fragile', range: Risks): string {
  switch (fault) {
    case 'fragile':
      return 'is fragile: it ends below twice its minimum, and splits too many votes on a bad day';
    case 'unproven':
      return 'is under a second, which crashes cannot show to be stable';
    case 'unstable':
      return instabilityInWords([range]);
  }
}

/**
 * Explains why no range is recommended if all are unstable, and what to try instead. Null if there is a stable one.
 *
 * @returns sentences, of which the first begins in lower case
 */
export function whyAllUnstable(ranges: readonly Risks[]): string | null {
  // The hardest remedy also suits the other ranges, and their clusters if those differ.
  const [worst] = ranges.toSorted(
    ({ remedy: a }, { remedy: b }) =>
      (b?.minMs ?? 0) - (a?.minMs ?? 0) || (a?.heartbeatMs ?? 0) - (b?.heartbeatMs ?? 0),
  );
  if (worst === undefined || ranges.some(({ risk }) => risk !== 'unstable')) return null;
  const { remedy } = worst;
  const advice =
    remedy === undefined
      ? 'a longer minimum or a shorter heartbeat'
      : `a minimum of ${remedy.minMs} ms with a heartbeat of ${remedy.heartbeatMs} ms`;
  return `every range ${instabilityInWords(ranges)}. Try ${advice}.`;
}
