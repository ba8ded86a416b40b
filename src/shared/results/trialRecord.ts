import { z } from 'zod';
import type { trialRecordSchema } from './trialColumns';

/** What an experiment records. Words are those of docs/measuring.md. */

/** One row of trials.csv. */
export type TrialRecord = z.infer<typeof trialRecordSchema>;

export const failedTermClassSchema = z.enum(['split', 'preempted', 'refused', 'noQuorum', 'lost']);
/** Why a term that had a candidate got no leader. */
export type FailedTermClass = z.infer<typeof failedTermClassSchema>;

export const SPURIOUS_CAUSES = [
  'lateHeartbeat',
  'lostDatagrams',
  'stall',
  'paused',
  'asymmetricLink',
] as const;
/**
 * Why a server stood for election although its leader lived and reached a majority. The heartbeat was late or lost; the
 * leader stalled when it was due; one of the two was paused; or only the link from the leader is cut. If the leader had
 * stepped down (CheckQuorum), the same for a follower's answers.
 */
export type SpuriousCause = (typeof SPURIOUS_CAUSES)[number];

/** One trial in a chart of many. */
export type TrialPoint = Pick<TrialRecord, 'trial' | 'downtimeMs'>;

/** `unknown`: none of the others could be established. */
export const SPURIOUS_CAUSE_IN_WORDS: Readonly<Record<SpuriousCause | 'unknown', string>> = {
  lateHeartbeat: 'late heartbeat',
  lostDatagrams: 'lost messages',
  stall: 'stalled process',
  paused: 'paused process',
  asymmetricLink: 'one-way link',
  unknown: 'unknown',
};

/** The column that counts each cause. */
export const SPURIOUS_COLUMN = {
  lateHeartbeat: 'spuriousLateHeartbeat',
  lostDatagrams: 'spuriousLostDatagrams',
  stall: 'spuriousStall',
  paused: 'spuriousPaused',
  asymmetricLink: 'spuriousAsymmetricLink',
} as const satisfies Record<SpuriousCause, keyof TrialRecord>;

/** One row of terms.csv: a term that had a candidate. */
export interface TermRecord {
  readonly runId: string;
  readonly trial: number;
  readonly term: number;
  readonly candidates: readonly number[];
  readonly votes: readonly { readonly voter: number; readonly candidate: number }[];
  readonly leader: number | null;
  /** `won`, or why it failed. */
  readonly outcome: 'won' | FailedTermClass;
  readonly startedMs: number;
  readonly endedMs: number | null;
}
