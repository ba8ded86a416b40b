/** What a timeout range withstands while its leader is alive. No leader crash can show this, so it is calculated. */
export interface Stability {
  /** The longest pause of the leader that causes no election. */
  readonly survivesPauseMs: number;
  /**
   * Why the lab would not recommend the range: it is predicted to depose healthy leaders, or it is shorter than the
   * advisor accepts for another system without evidence from production. Null if neither holds.
   */
  readonly risk: 'unstable' | 'unproven' | null;
}
