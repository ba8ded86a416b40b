import type { Timing } from '../cluster/settings';
import type { AdvicePoint } from './advice';
import type { FailureCase } from './failureCase';

export interface TradePoint extends AdvicePoint, Pick<Timing, 'preVote' | 'checkQuorum'> {
  /** The election timeout as a system's configuration states it, or the minimum of a generic range. */
  readonly timeoutMs: number;
  /** The setting in one line, such as "election-timeout 1000 ms, heartbeat-interval 100 ms". */
  readonly words: string;
}

/** Spurious elections and downtime over a series of timeouts, around the current and the advised setting. */
export interface TradeOff {
  /**
   * The advised setting, or else the current one, scaled as a whole, by ascending timeout. Empty for a system without
   * timeout settings.
   */
  readonly line: readonly TradePoint[];
  /** The current range of the built-in nodes, scaled likewise. Empty if it lies on `line`. */
  readonly currentLine?: readonly TradePoint[];
  /** Whether the settings on the line have PreVote and the current one does not. */
  readonly addsPreVote: boolean;
  readonly current: TradePoint;
  /** Whether `current` is a default, because the user gave no timeouts. */
  readonly isCurrentAssumed: boolean;
  /** Null if no change is advised. */
  readonly advised: TradePoint | null;
  /** The timeout below which the advisor does not trust a predicted stability; 0 if there is none. */
  readonly unprovenBelowMs: number;
  /** The timeout up to which settings on the line are unstable, with the case in which the last of them is. */
  readonly unstable?: { readonly hardship: FailureCase; readonly untilMs: number } | undefined;
}
