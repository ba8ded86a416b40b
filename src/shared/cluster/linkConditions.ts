import { delayInWords } from '../delays/delayWords';
import type { Distribution } from '../delays/distribution';
import { percentTick } from '../basics/format';

/** The conditions of one directed link. Absent fields are the cluster's. */
export interface LinkConditions {
  /** 0 to 1. */
  readonly loss?: number;
  readonly delay?: Distribution;
  /** The share that arrives twice, 0 to 1. */
  readonly duplicate?: number;
}

/** "loss 10%, latency 40 ms, duplicates 5%". @param delayWord "delay" in CSV and JSON, which were released with it */
export function conditionsInWords(own: LinkConditions, delayWord = 'latency'): string {
  const parts: string[] = [];
  if (own.loss !== undefined) parts.push(`loss ${percentTick(own.loss)}`);
  if (own.delay) parts.push(`${delayWord} ${delayInWords(own.delay)}`);
  if (own.duplicate !== undefined) parts.push(`duplicates ${percentTick(own.duplicate)}`);
  return parts.join(', ');
}
