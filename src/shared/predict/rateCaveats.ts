import type { FailureCase } from './failureCase';

export interface OtherRate {
  readonly splitVotes: number;
  readonly crashes: number;
}

/** The split-vote rate without an assumption that real clusters do not meet, where that assumption matters. */
export interface RateCaveats {
  /** The rate with `USUAL_JITTER` on constant links. `jitterMs` is that jitter, or null if the links differ. */
  readonly withJitter?: OtherRate & { readonly jitterMs: number | null };
  /** The rate if each server ticks on its own. Null if the servers tick together and the model cannot tell. */
  readonly onOwnTicks?: OtherRate | null;
}

/** The caveats on a run, with two calculated figures if it states stalls or a write rate. */
export interface RunCaveats extends RateCaveats {
  readonly keepsLeader?: boolean;
  /** See `Stability`. */
  readonly hardship?: FailureCase | undefined;
  readonly calculatedSpuriousPerDay?: number | null;
}
