/** A timeout range's stability under a live leader. It is calculated, because leader crashes cannot show it. */
export interface Stability {
  /** The longest pause of the leader that causes no election. */
  readonly survivesPauseMs: number;
  /**
   * Why the lab would not recommend the range: it is predicted to depose healthy leaders, or it is shorter than the
   * advisor accepts for another system without evidence from production. Null if neither holds.
   */
  readonly risk: 'unstable' | 'unproven' | null;
}
