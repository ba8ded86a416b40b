import { delayInWords } from '../delays/delayWords';
import type { Distribution } from '../delays/distribution';
import { percentTick } from '../basics/format';

/** Overrides for one directed link. Omitted fields use the cluster's settings. */
export interface LinkConditions {
  /** Probability that a message is lost, 0 to 1. */
  readonly loss?: number;
  readonly delay?: Distribution;
  /** Probability that a message arrives twice, 0 to 1. */
  readonly duplicate?: number;
}

/** Formats link conditions: "loss 10%, latency 40 ms, duplicates 5%". */
export function conditionsInWords(own: LinkConditions): string {
  const parts: string[] = [];
  if (own.loss !== undefined) parts.push(`loss ${percentTick(own.loss)}`);
  if (own.delay) parts.push(`latency ${delayInWords(own.delay)}`);
  if (own.duplicate !== undefined) parts.push(`duplicates ${percentTick(own.duplicate)}`);
  return parts.join(', ');
}
